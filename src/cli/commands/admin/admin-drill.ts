import type { Command } from 'commander';
import { printable } from '../../../client/display-text/printable.js';
import { deliveryText } from '../../../client/display-text/timeline-text.js';
import { DrillClient, secondsToAnswer, type DrillSchedule } from '../../../client/rpc/drill-client.js';
import { serverClock } from '../../../client/transport/server-clock.js';
import { day } from '../../../platform/time/durations.js';
import { duration } from '../../arguments/duration.js';
import { CliError, exitStatus } from '../../errors/cli-error.js';
import { snakeCase } from '../../json/content-json.js';
import { iso } from '../../json/iso-time.js';
import { localTime, table } from '../../output/lines.js';
import { administrate, commandsOf } from '../../session/admin-session.js';
import { examples } from '../../session/command.js';
import { sendTimeOf } from '../../arguments/send-time.js';

type ScheduleOptions = {
  readonly to?: readonly string[];
  readonly at?: string;
  readonly every?: number;
  readonly email?: boolean;
  readonly off?: boolean;
};

const toHelp = 'the people and teams to test (default: everyone)';
const emailHelp = 'also send an email';

/** Adds `drill` to `admin`. */
export function addDrillCommands(admin: Command): void {
  const command = commandsOf(
    admin
      .command('drill')
      .description('run drills to test whether pages reach people')
      .addHelpText('after', examples('holdfast admin drill send')),
  );
  command('send', 'send a drill now', 'drill send', 'drill send --to oncall ann')
    .option('--to <names...>', toHelp)
    .option('--email', emailHelp)
    .action(
      administrate<Pick<ScheduleOptions, 'to' | 'email'>>(
        async ({ client, session }, _, { to = [], email = false }) => {
          const id = await DrillClient.of(client).start(to, { email });
          session.output.print(`Drill ${id} has started.`, { id });
        },
      ),
    );
  command(
    'schedule',
    'show, set or remove the drill schedule',
    "drill schedule --at 'tomorrow 10:00' --every 4w",
  )
    .option('--to <names...>', toHelp)
    .option('--at <time>', 'when to send the first drill (default: after the "--every" interval)')
    .option(
      '--every <interval>',
      "how often to repeat the drill, in days or weeks, such as 30d or 4w (default: don't repeat)",
      duration,
    )
    .option('--email', emailHelp)
    .option('--off', 'remove the schedule')
    .action(
      administrate<ScheduleOptions>(async ({ client, session }, _, options) => {
        const calls = DrillClient.of(client);
        const wanted = scheduleOf(options);
        if (wanted || options.off) await calls.setSchedule(wanted);
        const { schedule } = await calls.list();
        session.output.print(schedule ? scheduleText(schedule) : 'No drill is scheduled.', {
          schedule: schedule
            ? {
                to: schedule.to,
                next_time: iso(schedule.nextTime),
                interval_days: schedule.intervalDays,
                email: schedule.email === true,
              }
            : null,
        });
      }),
    );
  command('list', 'list past drills, newest first', 'drill list').action(
    administrate(async ({ client, session }) => {
      const { drills } = await DrillClient.of(client).list();
      const rows = drills.map(({ id, createTime }) => [localTime(createTime), printable(id)]);
      session.output.print(rows.length > 0 ? table(rows) : 'No drills have been sent yet.', {
        drills: drills.map(({ id, createTime }) => ({ id, create_time: iso(createTime) })),
      });
    }),
  );
  command('report', 'show who responded to a drill, and the result of each notification', 'drill report')
    .option('--id <id>', 'the drill ID (default: the latest drill)')
    .action(
      administrate<{ readonly id?: string }>(async ({ client, session }, _, { id }) => {
        const calls = DrillClient.of(client);
        const drill = (await calls.list()).drills.find((one) => id === undefined || one.id === id);
        if (!drill) throw new CliError(exitStatus.refused, 'Drill not found.');
        const people = (await calls.results(drill.id)).map((one) => ({
          username: one.username,
          reach: one.reach,
          deliveries: one.deliveries,
          seconds: secondsToAnswer(drill, one),
          encryption: one.encryption,
        }));
        const rows = people.map(({ username, deliveries, seconds }) => [
          printable(username),
          seconds === null ? 'no answer' : `${seconds} s`,
          deliveries.map(deliveryText).join('; ') || 'sending',
        ]);
        const answered = people.filter(({ seconds }) => seconds !== null).length;
        session.output.print(
          [
            `${localTime(drill.createTime)}: ${answered} of ${people.length} answered.`,
            table(rows),
            ...keyLines(people),
          ].join('\n'),
          {
            id: drill.id,
            create_time: iso(drill.createTime),
            people: people.map((one) => ({
              ...one,
              reach: snakeCase(one.reach),
              encryption: one.encryption ? snakeCase(one.encryption) : null,
              deliveries: one.deliveries.map((delivery) => ({
                ...delivery,
                result: snakeCase(delivery.result),
              })),
            })),
          },
        );
      }),
    );
}

/** Names the people who couldn't read an encrypted message now. */
function keyLines(
  people: readonly { readonly username: string; readonly encryption: string | undefined }[],
): string[] {
  const labels = { notSetUp: 'Encryption not set up', noDevice: 'No approved device for encryption' };
  return Object.entries(labels).flatMap(([state, label]) => {
    const names = people.filter(({ encryption }) => encryption === state).map(({ username }) => username);
    return names.length > 0 ? `${label}: ${printable(names.join(', '))}` : [];
  });
}

function scheduleOf({ to, at, every, email, off }: ScheduleOptions): DrillSchedule | undefined {
  if ((to ?? at ?? every ?? email) === undefined) return undefined;
  if (off || (at ?? every) === undefined)
    throw new CliError(
      exitStatus.usage,
      'use --at or --every to set a schedule, or --off by itself to remove it',
    );
  const interval = every ?? 0;
  if (interval % day !== 0) throw new CliError(exitStatus.usage, '--every takes whole days, such as 30d');
  const now = serverClock.time();
  return {
    to: to ?? [],
    nextTime: at === undefined ? now + interval : sendTimeOf(at, now),
    intervalDays: interval / day,
    email,
  };
}

function scheduleText({ to, nextTime, intervalDays, email }: DrillSchedule): string {
  const repeat = intervalDays > 0 ? `, then every ${intervalDays}d` : '';
  return `Next drill for ${printable(to.join(', ')) || 'everybody'}: ${localTime(nextTime)}${repeat}${email ? ', also by email' : ''}.`;
}
