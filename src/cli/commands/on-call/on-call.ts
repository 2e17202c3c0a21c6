import type { Command } from 'commander';
import { printable } from '../../../client/display-text/printable.js';
import type { Shift } from '../../../model/content/on-call.js';
import { zonedText } from '../../../platform/time/zoned-text.js';
import { usernamesIn, withoutAt } from '../../arguments/typed-people.js';
import { countFrom1 } from '../../arguments/whole-number.js';
import { CliError, exitStatus } from '../../errors/cli-error.js';
import { iso } from '../../json/iso-time.js';
import { table } from '../../output/lines.js';
import { withServerOptions } from '../../session/admin-session.js';
import { examples } from '../../session/command.js';
import { addEditCommands } from './edit-commands.js';
import { scheduleCommand, timesIn, withOnCall } from './on-call-command.js';
import { addPersonalOnCallCommands } from './personal-commands.js';
import { addReportCommand } from './report-command.js';
import {
  calendarJson,
  calendarText,
  overrideJson,
  overrideText,
  scheduleJson,
  shiftJson,
} from './schedule-output.js';

type PeriodOptions = { readonly from?: string; readonly until?: string };

const fromHelp = "the start, in the schedule's time zone unless it has an offset (default: now)";

export function addOnCallCommands(program: Command): Command {
  const oncall = program
    .command('oncall')
    .description('manage on-call schedules, which you can mention and page like teams')
    .addHelpText(
      'after',
      examples(
        'holdfast oncall create primary ann ben cleo --every 1w --start 2027-01-04T09:00 --zone Europe/Berlin',
        'holdfast oncall who primary',
      ),
    );
  addReadCommands(oncall);
  addEditCommands(oncall);
  addOverrideCommands(oncall);
  addPersonalOnCallCommands(oncall);
  addReportCommand(oncall);
  return oncall;
}

function addReadCommands(oncall: Command): void {
  withServerOptions(oncall.command('list'))
    .description('list all schedules, and who is on call')
    .addHelpText('after', examples('holdfast oncall list'))
    .action(
      withOnCall(async ({ client, session: { output, options } }) => {
        const { schedules } = await client.list();
        const rows = schedules.map(({ name, timeZone, currentShifts, next, warnings }) =>
          [
            `@${name}`,
            currentText(currentShifts, timeZone),
            next ? `next: ${next.username} from ${zonedText(next.start, timeZone)}` : '',
            timeZone,
            warnings.some((one) => one.type !== 'gap' || one.reason !== 'restricted') ? 'has warnings' : '',
          ].map((cell) => printable(cell)),
        );
        if (options.json) for (const one of schedules) output.print('', scheduleJson(one));
        else if (rows.length === 0) output.note('There are no on-call schedules.');
        else output.print(table(rows), {});
      }),
    );

  scheduleCommand(
    oncall,
    'show',
    "show a schedule's layers, upcoming shifts and warnings",
    'primary',
    'primary --until 8w',
  )
    .option('--from <time>', fromHelp)
    .option('--until <time>', 'the end, or a duration from the start (default: 2w)')
    .action(
      withOnCall<PeriodOptions>(
        async ({ client, session, name, options: { from = 'now', until = '2w' } }) => {
          const { timeZone, time } = await client.who(name);
          const { start, end } = (await timesIn(timeZone, time)).period(from, until);
          const calendar = await client.get(name, { startTime: start, endTime: end });
          session.output.print(calendarText(calendar), calendarJson(calendar));
        },
      ),
    );

  scheduleCommand(oncall, 'who', 'show who is on call', 'primary', 'primary --at 2027-01-11T09:00')
    .option('--at <time>', "the time, in the schedule's time zone unless it has an offset (default: now)")
    .action(
      withOnCall<{ at?: string }>(async ({ client, session, name, options: { at } }) => {
        const present = await client.who(name);
        const { timeZone } = present;
        const { time, shifts, shift, next } =
          at === undefined
            ? present
            : await client.who(name, (await timesIn(timeZone, present.time)).instant(at));
        const text = (one: number): string => zonedText(one, timeZone);
        const lines = shifts.map(
          (one) =>
            `${one.username} is on call for @${present.name} from ${text(one.start)} until ${text(one.end)}`,
        );
        const last = lines.pop() ?? `Nobody is on call for @${present.name} at ${text(time)}`;
        const then = next ? ` Next: ${next.username} from ${text(next.start)}.` : '';
        session.output.print(
          [...lines, `${last} (${timeZone}).${then}`].map((line) => printable(line)).join('\n'),
          {
            name: present.name,
            time_zone: timeZone,
            time: iso(time),
            username: shift?.username ?? null,
            shift: shiftJson(shift),
            next: shiftJson(next),
            usernames: shifts.map(({ username }) => username),
            shifts: shifts.map(shiftJson),
          },
        );
      }),
    );
}

/** For a table's cell. */
function currentText(shifts: readonly Shift[], timeZone: string): string {
  if (shifts.length === 0) return '(nobody)';
  const names = new Set(shifts.map(({ username, team }) => (team ? `@${team}` : username)));
  return `${[...names].join(', ')} until ${zonedText(Math.min(...shifts.map(({ end }) => end)), timeZone)}`;
}

function addOverrideCommands(oncall: Command): void {
  scheduleCommand(
    oncall,
    'override',
    'put someone on call for a while',
    'primary dan --from 2027-01-05T18:00 --until 2027-01-06T09:00',
    'primary dan --until 4h',
  )
    .argument('<username>', 'who takes over')
    .option('--from <time>', fromHelp)
    .requiredOption('--until <time>', 'the end, or a duration from the start')
    .option(
      '--replaces <username>',
      "take only this person's shifts (default: replace everyone who is on call)",
    )
    .action(
      withOnCall<PeriodOptions & { replaces?: string }>(
        async ({ client, session, name, rest: [username = ''], options }) => {
          const { timeZone, time } = await client.who(name);
          const { start, end } = (await timesIn(timeZone, time)).period(
            options.from ?? 'now',
            options.until ?? '',
          );
          const replaced = options.replaces !== undefined && { replaces: withoutAt(options.replaces) };
          const override = await client.override(name, { username, start, end, ...replaced });
          session.output.print(overrideText(override, timeZone), overrideJson(override));
        },
      ),
    );

  scheduleCommand(oncall, 'remove-override', 'remove an override, or end it now', 'primary 3')
    .argument('<id>', "the override's number, which 'oncall show' lists", countFrom1)
    .action(
      withOnCall(async ({ client, session, name, rest }) => {
        const id = Number(rest[0]);
        // The API's numbers have 32 bits, and no override has a larger one.
        await client.removeOverride(name, id < 2 ** 32 ? id : 0);
        session.output.print(`Removed override ${id}.`, { removed: id });
      }),
    );

  scheduleCommand(oncall, 'swap', 'exchange two shifts', 'primary 2027-01-05T12:00 2027-01-12T12:00')
    .argument('<first>', 'any time during the first shift')
    .argument('<second>', 'any time during the second shift')
    .option(
      '--people <names>',
      'whose shifts, if several people are on call: two usernames, in the same order',
    )
    .action(
      withOnCall<{ people?: string }>(
        async ({ client, session, name, rest: [first = '', second = ''], options }) => {
          const people = usernamesIn([options.people ?? '']);
          if (options.people !== undefined && people.length !== 2)
            throw new CliError(exitStatus.usage, 'Give --people two usernames, separated by a comma.');
          const { timeZone, time } = await client.who(name);
          const times = await timesIn(timeZone, time);
          const shiftAt = async (typed: string, person: string | undefined): Promise<Shift> => {
            const { shifts, time: at } = await client.who(name, times.instant(typed));
            const when = `at ${zonedText(at, timeZone)} (${timeZone})`;
            const [shift, another] = shifts.filter(
              ({ username }) => !person || username.toLowerCase() === person.toLowerCase(),
            );
            if (another)
              throw new CliError(exitStatus.usage, printable(`Several people are on call ${when}.`), {
                hint: "Say whose shifts to swap, as in '--people ann,ben'.",
              });
            if (shift) return shift;
            throw new CliError(
              exitStatus.refused,
              printable(`${person ? `${person} isn't` : 'Nobody is'} on call ${when}.`),
            );
          };
          const [one, other] = [await shiftAt(first, people[0]), await shiftAt(second, people[1])];
          if (one.accountId === other.accountId)
            throw new CliError(
              exitStatus.refused,
              `${printable(one.username)} is on call at both times, so there is nothing to swap.`,
            );
          for (const override of await client.swap(name, one, other))
            session.output.print(overrideText(override, timeZone), overrideJson(override));
        },
      ),
    );
}
