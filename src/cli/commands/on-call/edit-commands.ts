import { isDeepStrictEqual } from 'node:util';
import type { Command } from 'commander';
import { printable } from '../../../client/display-text/printable.js';
import type { Time } from '../../../client/types.js';
import type {
  EditTiming,
  Layer,
  Schedule,
  SchedulePreview,
  ScheduleSettings,
  WeeklyWindow,
} from '../../../model/content/on-call.js';
import { zonedText } from '../../../platform/time/zoned-text.js';
import { zoneArgument } from '../../arguments/doubts.js';
import { usernamesIn } from '../../arguments/typed-people.js';
import { countFrom1 } from '../../arguments/whole-number.js';
import { CliError, exitStatus } from '../../errors/cli-error.js';
import { iso } from '../../json/iso-time.js';
import { confirm, isAttended } from '../../session/confirmation.js';
import { restrictions, turnHours } from './layer-options.js';
import { scheduleCommand, timesIn, withOnCall, type OnCallRequest } from './on-call-command.js';
import { calendarJson, calendarText, onCallText } from './schedule-output.js';

type EditOptions = {
  readonly every?: number;
  readonly start?: string;
  readonly only?: readonly WeeklyWindow[];
  readonly begin?: string;
  readonly end?: string;
  readonly alongside?: boolean;
  readonly skipUncovered?: boolean;
  readonly from?: string;
  readonly replacePlanned?: boolean;
  readonly zone?: string;
  readonly owners?: string;
  readonly layer?: number;
  readonly dryRun?: boolean;
  readonly yes?: boolean;
};
type EditRequest = OnCallRequest<EditOptions>;

const defaultTurnHours = 168;
const peopleHelp = 'usernames or teams, in the order of their turns';
const dryRunHelp = 'show the resulting shifts without saving';

function withTiming(command: Command): Command {
  return command
    .option('--from <time>', 'when the edit takes effect: a time, or next-handoff (default: now)')
    .option('--replace-planned', "discard the schedule's planned change")
    .option('--yes', "don't ask before changing who is on call right now");
}

export function addEditCommands(oncall: Command): void {
  const withLayerOptions = (command: Command, defaultStart?: string): Command =>
    command
      .option(
        '--every <duration>',
        `the length of a turn, such as 12h, 1d or 2w${defaultStart ? ' (default: 1w)' : ''}`,
        turnHours,
      )
      .option(
        '--start <time>',
        `the first handoff, in the schedule's time zone${defaultStart ? ` (default: ${defaultStart})` : ''}`,
      )
      .option(
        '--only <when>',
        "office-hours, weeknights, weekends, always, or a window such as 'mon-fri 18:00-08:00'; can be repeated",
        restrictions,
      )
      .option('--skip-uncovered', "don't use up a person for a turn with no time inside the restrictions")
      .option('--alongside', 'put its person on call in addition to those of the lower layers')
      .option('--begin <time>', 'when the layer begins to apply, or start; turns still count from --start')
      .option('--end <time>', 'when the layer stops applying, or never')
      .option('--dry-run', dryRunHelp);

  withLayerOptions(
    scheduleCommand(
      oncall,
      'create',
      'create a schedule',
      'primary ann ben cleo --every 1w --start 2027-01-04T09:00 --zone Europe/Berlin',
    ),
    'now',
  )
    .argument('<people...>', peopleHelp)
    .option(
      '--zone <name>',
      "the schedule's time zone, such as Europe/Berlin (default: this machine's)",
      zoneArgument,
    )
    .option('--owners <names>', 'who can edit the schedule besides you and admins, separated by commas')
    .action(
      withOnCall<EditOptions>(async (request) => {
        const { zone: timeZone = new Intl.DateTimeFormat().resolvedOptions().timeZone, owners = '' } =
          request.options;
        const layers = [await layerOf(request, timeZone, Date.now())];
        await save(request, { name: request.name, timeZone, layers, owners: usernamesIn([owners]) });
      }),
    );

  withLayerOptions(
    withTiming(
      scheduleCommand(
        oncall,
        'edit',
        "change a schedule's settings, or one of its layers",
        'primary ann ben cleo dan --from next-handoff --dry-run',
        'primary --layer 2 --only weekends',
      ),
    ),
  )
    .argument('[people...]', peopleHelp)
    .option('--no-skip-uncovered', 'count every turn')
    .option('--no-alongside', 'replace the people of the lower layers')
    .option('--layer <number>', 'the layer to change, if there are several', countFrom1)
    .option('--zone <name>', "the schedule's time zone, such as Europe/Berlin", zoneArgument)
    .option('--owners <names>', 'replace the owners, separated by commas')
    .action(
      editing(async (request, schedule, now) => {
        const { zone: timeZone = schedule.timeZone, owners, layer, every, start, only } = request.options;
        const { begin, end, alongside, skipUncovered } = request.options;
        const changesLayer = [request.rest[0], every, start, only, begin, end, alongside, skipUncovered].some(
          (one) => one !== undefined,
        );
        if (!changesLayer && (request.options.zone ?? owners) === undefined)
          throw new CliError(exitStatus.usage, 'Specify the people or an option to change.');
        const layers = [...schedule.layers];
        if (changesLayer) {
          const index = indexOfLayer(schedule, layer);
          layers[index] = await layerOf(request, timeZone, now, layers[index]);
        }
        return { timeZone, layers, ...(owners !== undefined && { owners: usernamesIn([owners]) }) };
      }),
    );

  withLayerOptions(
    withTiming(
      scheduleCommand(
        oncall,
        'add-layer',
        'add a rotation that takes precedence over the existing layers, or runs alongside them',
        "primary dan eve --only weekends --start 'friday 17:00'",
        'primary fay --alongside --end 2027-03-01',
      ),
    ),
    'in step with layer 1',
  )
    .argument('<people...>', peopleHelp)
    .action(
      editing(async (request, { layers, timeZone }, now, effectiveTime) => {
        const today = (await timesIn(timeZone, effectiveTime)).local('now');
        const { every = defaultTurnHours, start = latestHandoff(layers[0]?.start ?? today, every, today) } =
          request.options;
        const options = { ...request.options, start };
        return { layers: [...layers, await layerOf({ ...request, options }, timeZone, now)] };
      }),
    );

  withTiming(scheduleCommand(oncall, 'remove-layer', 'remove a layer from a schedule', 'primary 2'))
    .argument('<layer>', "the layer's number", countFrom1)
    .option('--dry-run', dryRunHelp)
    .action(
      editing(({ rest }, schedule) => ({
        layers: schedule.layers.toSpliced(indexOfLayer(schedule, Number(rest[0])), 1),
      })),
    );

  scheduleCommand(oncall, 'cancel-change', "cancel a schedule's planned change", 'primary')
    .option('--dry-run', dryRunHelp)
    .action(
      withOnCall<EditOptions>(async (request) => {
        const { schedule } = await request.client.get(request.name);
        if (!schedule.planned)
          throw new CliError(exitStatus.refused, `@${printable(schedule.name)} has no planned change.`);
        await save(request, schedule, schedule, { replacesPlanned: true });
      }),
    );

  scheduleCommand(oncall, 'delete', 'delete a schedule', 'primary')
    .option('--yes', 'skip the confirmation')
    .action(
      withOnCall<{ yes?: boolean }>(async ({ client, session, name, options: { yes = false } }) => {
        const shown = `@${printable(name)}`;
        const question = `Delete ${shown}? Escalation steps will no longer page anyone through it.`;
        await confirm(session, { question, effect: `This deletes ${shown}`, yes });
        await client.delete(name);
        session.output.print(`Deleted ${shown}.`, { deleted: name.toLowerCase() });
      }),
    );
}

function editing(
  change: (
    request: EditRequest,
    schedule: Schedule,
    now: Time,
    effectiveTime: Time,
  ) => Partial<ScheduleSettings> | Promise<Partial<ScheduleSettings>>,
): ReturnType<typeof withOnCall> {
  return withOnCall<EditOptions>(async (request) => {
    const { schedule, now } = await request.client.get(request.name);
    const { from, replacePlanned: replacesPlanned } = request.options;
    const effectiveTime = from === undefined ? undefined : await effectiveTimeOf(from, schedule, now);
    const settings = { ...schedule, ...(await change(request, schedule, now, effectiveTime ?? now)) };
    await save(request, settings, schedule, { effectiveTime, replacesPlanned });
  });
}

async function effectiveTimeOf(typed: string, schedule: Schedule, now: Time): Promise<Time> {
  const { timeZone } = schedule;
  const time =
    typed === 'next-handoff' ? schedule.nextHandoff : (await timesIn(timeZone, now)).instant(typed);
  if (time === undefined)
    throw new CliError(exitStatus.refused, 'No next handoff is known for this schedule.', {
      hint: 'Give --from a time, or leave it out.',
    });
  if (time < now)
    throw new CliError(
      exitStatus.usage,
      `An edit can't take effect in the past (${zonedText(time, timeZone)}).`,
    );
  return time;
}

/** Without `before`, it creates the schedule. */
async function save(
  { client, session, options }: EditRequest,
  settings: ScheduleSettings,
  before?: Schedule,
  timing: EditTiming = {},
): Promise<void> {
  const preview = await client.preview(settings, timing);
  if (!before && preview.schedule.version > 0)
    throw new CliError(exitStatus.refused, `The schedule @${preview.schedule.name} already exists.`, {
      hint: "Choose another name, or change it with 'oncall edit'.",
    });
  if (
    before?.planned &&
    !timing.replacesPlanned &&
    !isDeepStrictEqual(planOf(before), planOf(preview.schedule))
  )
    throw new CliError(
      exitStatus.refused,
      `This schedule has a planned change, from ${zonedText(before.planned.effectiveTime, before.timeZone)}.`,
      { hint: "See it with 'oncall show'. To discard it and make this edit instead, add --replace-planned." },
    );
  const [present, next] = [before && onCallText(before), onCallText(preview.schedule)];
  if (present !== undefined && present !== next && !options.dryRun && isAttended(session)) {
    const effect = printable(`This changes who is on call right now, from ${present} to ${next}`);
    const question = `${effect}. To wait for the next handoff, add --from next-handoff. Save anyway?`;
    await confirm(session, { question, effect, yes: options.yes });
  }
  const saving = async () =>
    before ? client.update(settings, before.version, timing) : client.create(settings);
  const calendar = options.dryRun ? preview : await saving();
  const whose = whoseShifts(preview);
  const outcome = options.dryRun
    ? `Nothing was saved. Saving would change ${whose}.`
    : before
      ? `Saved. This changes ${whose}.`
      : 'Created the schedule.';
  session.output.print(`${calendarText(calendar)}\n\n${outcome}`, {
    ...calendarJson(calendar),
    affected: preview.affected,
    changes: preview.changes.map(({ username, time }) => ({ username, time: iso(time) })),
    saved: !options.dryRun,
  });
}

/** Leaves out the owners, who aren't planned. */
function planOf({ planned }: Schedule): unknown {
  return planned && [planned.effectiveTime, planned.settings.timeZone, planned.settings.layers];
}

function whoseShifts({ changes, schedule, now }: SchedulePreview): string {
  if (changes.length === 0) return 'no shifts in the next 100 days';
  const names = changes.map(
    ({ username, time }) => `${username} (from ${time <= now ? 'now' : zonedText(time, schedule.timeZone)})`,
  );
  return `the shifts of ${printable(names.join(', '))}`;
}

/** What the options don't mention stays as in `before`. */
async function layerOf(
  { rest, options }: EditRequest,
  timeZone: string,
  now: Time,
  before?: Layer,
): Promise<Layer> {
  const times = await timesIn(timeZone, now);
  const edge = (typed: string | undefined, none: string, earlier: string | undefined): string | undefined =>
    typed === undefined ? earlier : typed === none ? undefined : times.local(typed);
  const [from, end] = [edge(options.begin, 'start', before?.from), edge(options.end, 'never', before?.end)];
  return {
    people: rest.length > 0 ? rest : (before?.people ?? []),
    start: before && options.start === undefined ? before.start : times.local(options.start ?? 'now'),
    turnHours: options.every ?? before?.turnHours ?? defaultTurnHours,
    restrictions: options.only ?? before?.restrictions ?? [],
    ...(from !== undefined && { from }),
    ...(end !== undefined && { end }),
    ...((options.alongside ?? before?.alongside) && { alongside: true }),
    ...((options.skipUncovered ?? before?.skipsUncovered) && { skipsUncovered: true }),
  };
}

/** In local time. A layer that started "now" would hand off in the middle of a night, at the minute of the command. */
function latestHandoff(anchor: string, hours: number, now: string): string {
  const [first, length] = [Date.parse(`${anchor}Z`), hours * 3_600_000];
  const turns = Math.floor((Date.parse(`${now}Z`) - first) / length);
  return new Date(first + turns * length).toISOString().slice(0, 16);
}

function indexOfLayer({ layers }: Schedule, number: number | undefined): number {
  if (number === undefined && layers.length > 1)
    throw new CliError(
      exitStatus.usage,
      `This schedule has ${layers.length} layers. Choose one with --layer.`,
    );
  if ((number ?? 1) > layers.length)
    throw new CliError(exitStatus.usage, `This schedule has no layer ${number ?? 1}.`);
  return (number ?? 1) - 1;
}
