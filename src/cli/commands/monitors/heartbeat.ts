import { Option, type Command } from 'commander';
import { printable } from '../../../client/display-text/printable.js';
import {
  MonitorClient,
  type HeartbeatMonitor,
  type HeartbeatProblem,
} from '../../../client/rpc/monitor-client.js';
import { zoneArgument } from '../../arguments/doubts.js';
import { seconds } from '../../arguments/duration.js';
import { groupFrom, groupHelp } from '../../arguments/group-argument.js';
import { CliError, exitStatus } from '../../errors/cli-error.js';
import { iso } from '../../json/iso-time.js';
import { localTime, table } from '../../output/lines.js';
import { act, examples } from '../../session/command.js';
import { confirm } from '../../session/confirmation.js';
import type { CliSession } from '../../session/session.js';

type HeartbeatOptions = {
  readonly every?: number;
  readonly cron?: string;
  readonly timeZone?: string;
  readonly grace?: number;
  readonly name?: string;
  readonly yes?: boolean;
};
type Work = (
  monitors: MonitorClient,
  monitor: HeartbeatMonitor,
  session: CliSession,
  options: HeartbeatOptions,
) => Promise<void>;

const everyHelp = 'the time between two calls, such as 5m or 1d';
const graceHelp = 'how late a call may be, and how long a run may take';
const cronOption = (): Option =>
  new Option('--cron <line>', "the job's schedule, such as '30 2 * * *'").conflicts('every');
const problems: Readonly<Record<HeartbeatProblem, string>> = {
  archived: "can't page: the channel is archived",
  urgentOff: "can't page: the channel doesn't allow urgent messages",
  senderRemoved: "can't page: its bot was removed (resume the monitor to add it again)",
};

export function addHeartbeatCommands(program: Command): void {
  const heartbeat = program
    .command('heartbeat')
    .description('page a channel when a cron job or watchdog stops calling')
    .addHelpText('after', examples("holdfast heartbeat create '#ops' backup --every 1d --grace 1h"));
  const command = (name: string, description: string, example = ''): Command =>
    heartbeat
      .command(name)
      .description(description)
      .argument('<channel>', groupHelp)
      .argument('<name>', "the monitor's name")
      .addHelpText('after', examples(`holdfast heartbeat ${name} '#ops' backup ${example}`.trim()));

  command('create', 'create a monitor, and print its secret URL', '--every 1d --grace 1h')
    .option('--every <time>', everyHelp, period)
    .addOption(cronOption())
    .option(
      '--time-zone <zone>',
      'the time zone of the cron line, such as Europe/Berlin (default: UTC)',
      zoneArgument,
    )
    .option('--grace <time>', `${graceHelp} (default: 5m)`, period)
    .action(
      act<HeartbeatOptions>(
        async (session, [channel = '', name = ''], { every = 0, cron = '', timeZone, grace = 0 }) => {
          if (every === 0 && cron === '') throw new CliError(exitStatus.usage, 'Specify --every or --cron.');
          checkTimeZone(cron, timeZone);
          const { monitors, conversationId } = await monitorsIn(session, channel);
          const settings = { name, periodSeconds: every, graceSeconds: grace, cron, timeZone };
          const { monitor, urls } = await monitors.createHeartbeat(conversationId, settings);
          printUrl(session, monitor, urls);
          if (monitor.deadline)
            session.output.note(`Without a call, it pages at ${localTime(monitor.deadline)}.`);
          if (monitor.problem) session.output.note(`This monitor ${problems[monitor.problem]}.`);
        },
      ),
    );

  heartbeat
    .command('list')
    .description('list the monitors in your channels, with their state')
    .argument('[channel]', groupHelp)
    .addHelpText('after', examples('holdfast heartbeat list'))
    .action(
      act(async (session, [channel]) => {
        const { monitors, conversationId } = await monitorsIn(session, channel);
        const all = await monitors.listHeartbeats(conversationId);
        if (session.options.json) for (const one of all) print(session, one);
        else if (all.length === 0) session.output.note('There are no heartbeat monitors.');
        else session.output.print(table(all.map(columnsOf)), {});
      }),
    );

  command('set', "change a monitor's name or times", '--grace 2h')
    .option('--name <name>', 'a new name')
    .option('--every <time>', everyHelp, period)
    .addOption(cronOption())
    .option('--time-zone <zone>', 'the time zone of the cron line, such as Europe/Berlin', zoneArgument)
    .option('--grace <time>', graceHelp, period)
    .action(
      withMonitor(async (monitors, monitor, session, { name, every, cron: line, timeZone, grace }) => {
        if ((name ?? every ?? line ?? timeZone ?? grace) === undefined)
          throw new CliError(exitStatus.usage, 'Specify --name, --every, --cron, --time-zone or --grace.');
        const cron = every === undefined ? line : '';
        checkTimeZone(cron ?? monitor.cron ?? '', timeZone);
        const change = { name, periodSeconds: every, graceSeconds: grace, cron, timeZone };
        print(session, await monitors.updateHeartbeat(monitor, change));
      }),
    );

  for (const [name, description] of [
    ['pause', 'stop a monitor from paging until you resume it'],
    ['resume', 'make a paused monitor expect calls again'],
  ] as const)
    command(name, description).action(
      withMonitor(async (monitors, monitor, session) =>
        print(session, await monitors.updateHeartbeat(monitor, { paused: name === 'pause' })),
      ),
    );

  command('replace-url', 'give a monitor a new secret URL, and disable the old one').action(
    withMonitor(async (monitors, monitor, session) =>
      printUrl(session, monitor, await monitors.replaceHeartbeatUrl(monitor)),
    ),
  );

  command('delete', 'delete a monitor')
    .option('--yes', 'skip the confirmation')
    .action(
      withMonitor(async (monitors, monitor, session, { yes }) => {
        const shown = `the monitor ${printable(monitor.name)}`;
        await confirm(session, { question: `Delete ${shown}?`, effect: `This deletes ${shown}`, yes });
        await monitors.deleteHeartbeat(monitor);
        session.output.print(`Deleted ${shown}.`, { deleted: monitor.id });
      }),
    );
}

/** Without a channel, `conversationId` is empty. */
export async function monitorsIn(
  session: CliSession,
  channel: string | undefined,
): Promise<{ readonly monitors: MonitorClient; readonly conversationId: string }> {
  const { client } = await session.loggedIn();
  const conversationId = channel === undefined ? '' : (await groupFrom(client, channel)).id;
  return { monitors: MonitorClient.of(client), conversationId };
}

function checkTimeZone(cron: string, timeZone: string | undefined): void {
  if (cron === '' && timeZone !== undefined)
    throw new CliError(exitStatus.usage, '--time-zone applies only to a cron line. Add --cron.');
}

function withMonitor(work: Work) {
  return act<HeartbeatOptions>(async (session, [channel = '', name = ''], options) => {
    const { monitors, conversationId } = await monitorsIn(session, channel);
    const all = await monitors.listHeartbeats(conversationId);
    const monitor = all.find((one) => one.name.toLowerCase() === name.toLowerCase());
    if (!monitor) {
      const message = `This channel has no monitor named ${printable(name)}. (HEARTBEAT_NOT_FOUND)`;
      throw new CliError(exitStatus.refused, message, { reason: 'HEARTBEAT_NOT_FOUND' });
    }
    await work(monitors, monitor, session, options);
  });
}

/** Seconds that the API can carry, so that the server reports the limits. To the API, 0 would mean the default. */
export function period(text: string): number {
  return Math.min(Math.max(1, seconds(text)), 2 ** 32 - 1);
}

/** Only the secret goes to standard output, so that scripts can take it. */
function printUrl({ output }: CliSession, monitor: HeartbeatMonitor, urls: readonly string[]): void {
  output.print(printable(urls[0] ?? ''), { ...monitorJson(monitor), urls });
  output.note(
    "Call this URL after each successful run, or add /fail to page at once. Keep it secret. It won't be shown again.",
  );
}

function print({ output }: CliSession, monitor: HeartbeatMonitor): void {
  output.print(table([columnsOf(monitor)]), monitorJson(monitor));
}

function columnsOf(monitor: HeartbeatMonitor): string[] {
  const { lastCallTime, deadline, downTime, maintenanceEndTime, excusedCount, problem } = monitor;
  const { cron, timeZone = 'UTC', startTime, periodSeconds, graceSeconds } = monitor;
  const schedule = cron ? printable(`${cron} (${timeZone})`) : `every ${shortTime(periodSeconds)}`;
  const notes = [
    startTime && `running since ${localTime(startTime)}`,
    deadline && `deadline ${localTime(deadline)}`,
    downTime && `${monitor.failed ? 'failed at' : 'down since'} ${localTime(downTime)}`,
    deadline && excusedCount > 0 && 'extended because Holdfast was unavailable',
    maintenanceEndTime && `maintenance until ${localTime(maintenanceEndTime)}`,
    problem && problems[problem],
  ];
  return [
    ...[monitor.channelTitle, monitor.name].map((text) => printable(text)),
    monitor.state,
    `${schedule} + ${shortTime(graceSeconds)}`,
    lastCallTime ? `last call ${localTime(lastCallTime)}` : 'never called',
    notes.filter(Boolean).join(', '),
  ];
}

function shortTime(count: number): string {
  const [unit, size] = Object.entries({ d: 86_400, h: 3_600, m: 60 }).find(
    ([, one]) => count % one === 0,
  ) ?? ['s', 1];
  return `${count / size}${unit}`;
}

function monitorJson(monitor: HeartbeatMonitor): object {
  const timeOf = (time: number | undefined): string | null => (time === undefined ? null : iso(time));
  return {
    id: monitor.id,
    conversation_id: monitor.conversationId,
    name: monitor.name,
    state: monitor.state,
    period_seconds: monitor.periodSeconds,
    grace_seconds: monitor.graceSeconds,
    last_call_time: timeOf(monitor.lastCallTime),
    deadline: timeOf(monitor.deadline),
    down_time: timeOf(monitor.downTime),
    failed: monitor.failed,
    excused_count: monitor.excusedCount,
    problem: monitor.problem ?? null,
    maintenance_end_time: timeOf(monitor.maintenanceEndTime),
    cron: monitor.cron ?? null,
    time_zone: monitor.cron ? (monitor.timeZone ?? 'UTC') : null,
    start_time: timeOf(monitor.startTime),
  };
}
