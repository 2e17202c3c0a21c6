import { Option, type Command } from 'commander';
import { unmarked } from '../../../client/display-text/people-text.js';
import { printable } from '../../../client/display-text/printable.js';
import { typedDuration } from '../../../client/input/typed-duration.js';
import type { AlertSource, MaintenanceWindow } from '../../../client/rpc/monitor-client.js';
import type { Time } from '../../../client/types.js';
import { groupHelp } from '../../arguments/group-argument.js';
import { momentIn, periodIn } from '../../arguments/moment.js';
import { sendTimeOf } from '../../arguments/send-time.js';
import { CliError, exitStatus } from '../../errors/cli-error.js';
import { iso } from '../../json/iso-time.js';
import { localTime, table } from '../../output/lines.js';
import { act, examples } from '../../session/command.js';
import type { CliSession } from '../../session/session.js';
import { monitorsIn, period } from './heartbeat.js';

type StartOptions = {
  readonly for?: number;
  readonly from?: string;
  readonly until?: string;
  readonly bot?: string;
  readonly heartbeat?: string;
  readonly reason?: string;
};

export function addMaintenanceCommands(program: Command): void {
  const maintenance = program
    .command('maintenance')
    .description("keep a channel's alerts from paging during planned work")
    .addHelpText('after', examples("holdfast maintenance start '#ops' --for 2h"))
    .addHelpText('after', "\nFor work on Holdfast's own servers, use the command 'node maintenance'.");

  maintenance
    .command('start')
    .description('start or schedule a maintenance window')
    .argument('<channel>', groupHelp)
    .option('--for <time>', 'how long it lasts, such as 30m or 2h; at most 7d', period)
    .addOption(
      new Option('--until <time>', "when it ends, such as 6:00 or '2027-01-04 6:00'").conflicts('for'),
    )
    .option('--from <time>', 'when it starts (default: now)')
    .option('--bot <name>', 'only the alerts of this bot or webhook')
    .addOption(new Option('--heartbeat <name>', 'only this heartbeat monitor').conflicts('bot'))
    .option('--reason <text>', 'shown in the channel')
    .addHelpText(
      'after',
      examples(
        "holdfast maintenance start '#ops' --for 2h --reason 'Database upgrade'",
        "holdfast maintenance start '#ops' --bot alerts --from 'tomorrow 22:00' --for 4h",
      ),
    )
    .action(act<StartOptions>(async (session, [channel = ''], options) => start(session, channel, options)));

  maintenance
    .command('list')
    .description('list the current and upcoming windows in your channels')
    .argument('[channel]', groupHelp)
    .addHelpText('after', examples('holdfast maintenance list'))
    .action(
      act(async (session, [channel]) => {
        const { monitors, conversationId } = await monitorsIn(session, channel);
        const all = await monitors.listWindows(conversationId);
        if (session.options.json) for (const one of all) session.output.print('', windowJson(one));
        else if (all.length === 0) session.output.note('There are no maintenance windows.');
        else session.output.print(table(all.map(columnsOf)), {});
      }),
    );

  maintenance
    .command('end')
    .description('end a window early, or cancel an upcoming one')
    .argument('<channel>', groupHelp)
    .argument('[id]', "the window's ID (default: all of the channel's current windows)")
    .addHelpText('after', examples("holdfast maintenance end '#ops'"))
    .action(act(async (session, [channel = '', id]) => end(session, channel, id)));
}

async function start(session: CliSession, channel: string, options: StartOptions): Promise<void> {
  const { until, reason } = options;
  if ((options.for ?? until) === undefined)
    throw new CliError(exitStatus.usage, 'A maintenance window needs an end. Add --for 2h, or --until TIME.');
  const { startTime, endTime } = timesOf(options, Date.now());
  const { monitors, conversationId } = await monitorsIn(session, channel);
  const source = sourceIn((await monitors.listSources(conversationId)).sources, options);
  const times = { startTime, endTime, durationSeconds: options.for };
  const window = await monitors.startWindow({ conversationId, source, ...times, reason });
  session.output.print(table([columnsOf(window)]), windowJson(window));
  session.output.note(
    "During the window, these alerts don't page. Any that are still firing when it ends will page.",
  );
}

/** Without a start, the window begins when the server gets it. */
function timesOf(
  { from, until }: StartOptions,
  now: Time,
): { startTime: Time | undefined; endTime: Time | undefined } {
  const [startTime, endTime] = [from, until].map((typed) =>
    typed === undefined ? undefined : sendTimeOf(typed, now),
  );
  // Here, `--until 2h` counts from now, because `--for` gives a length.
  if (from === undefined || until === undefined || typedDuration(until) !== undefined)
    return { startTime, endTime };
  const { timeZone } = Intl.DateTimeFormat().resolvedOptions();
  const { start: first, end: last, hasBegun } = periodIn(momentIn(from), momentIn(until), now, timeZone);
  return { startTime: hasBegun ? undefined : first, endTime: last };
}

async function end(session: CliSession, channel: string, id: string | undefined): Promise<void> {
  const { monitors, conversationId } = await monitorsIn(session, channel);
  const all = await monitors.listWindows(conversationId);
  const chosen = all.filter((one) => (id === undefined ? one.active : one.id === id));
  if (chosen.length === 0 && id !== undefined)
    throw new CliError(
      exitStatus.refused,
      `This channel has no maintenance window with the ID ${printable(id)}.`,
    );
  for (const window of chosen) await monitors.endWindow(window);
  const lines = chosen.map(
    ({ active, source }) =>
      `${active ? 'Ended' : 'Canceled'} the maintenance window for ${sourceText(source)}.`,
  );
  session.output.print(lines.join('\n') || 'This channel has no current maintenance window.', {
    ended: chosen.map((one) => one.id),
  });
}

function sourceIn(sources: readonly AlertSource[], { bot, heartbeat }: StartOptions): AlertSource {
  const kind = bot !== undefined ? 'bot' : heartbeat !== undefined ? 'heartbeat' : 'channel';
  const name = bot ?? heartbeat ?? '';
  const ofKind = sources.filter((one) => one.kind === kind);
  const found = ofKind.find((one) => unmarked(one.name).toLowerCase() === unmarked(name).toLowerCase());
  if (found) return found;
  const message = `This channel has no ${kind === 'bot' ? 'bot' : 'monitor'} named ${printable(name)}. (ALERT_SOURCE_NOT_FOUND)`;
  const names = ofKind.map((one) => printable(unmarked(one.name))).join(', ');
  throw new CliError(exitStatus.refused, message, {
    reason: 'ALERT_SOURCE_NOT_FOUND',
    ...(names !== '' && { hint: `Choose from: ${names}` }),
  });
}

function sourceText({ kind, name }: AlertSource): string {
  if (kind === 'channel') return 'all alerts';
  return printable(
    kind === 'bot' ? name || 'a deleted bot' : name ? `heartbeat ${name}` : 'a deleted monitor',
  );
}

function columnsOf(window: MaintenanceWindow): string[] {
  const { id, channelTitle, source, active, startTime, endTime, creator, reason } = window;
  return [
    printable(id),
    printable(channelTitle),
    sourceText(source),
    `${active ? 'now' : localTime(startTime)} until ${localTime(endTime)}`,
    printable(`by ${creator || 'a deleted account'}${reason && `: ${reason}`}`),
  ];
}

function windowJson(window: MaintenanceWindow): object {
  const { id, conversationId, source, startTime, endTime, reason, creator, active } = window;
  const times = { start_time: iso(startTime), end_time: iso(endTime) };
  return { id, conversation_id: conversationId, source, ...times, active, reason, creator };
}
