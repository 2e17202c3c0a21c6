import type { Command } from 'commander';
import { urgentSummary } from '../../../client-node/urgent-text.js';
import type { ChatClient } from '../../../client/chat-client.js';
import { printable } from '../../../client/display-text/printable.js';
import {
  UrgentClient,
  type AlertStatistics,
  type Urgent,
  type UrgentAlert,
} from '../../../client/rpc/urgent-client.js';
import { partOf, withListOptions, type ListOptions } from '../../arguments/list-options.js';
import { collect } from '../../arguments/pages.js';
import { bound } from '../../arguments/period-bound.js';
import { conversationOf, whoHelp } from '../../arguments/target.js';
import { CliError, exitStatus } from '../../errors/cli-error.js';
import { messageJson } from '../../json/chat-json.js';
import { snakeCase } from '../../json/content-json.js';
import { namesOf } from '../../output/conversation-names.js';
import { localTime, shortened, table } from '../../output/lines.js';
import { act, examples } from '../../session/command.js';
import type { CliSession } from '../../session/session.js';

type HistoryOptions = ListOptions & {
  readonly since?: number;
  readonly until?: number;
  readonly summary?: boolean;
};

export async function listUnresolved(session: CliSession): Promise<void> {
  const { client } = await session.loggedIn();
  const { alerts, incomplete } = await UrgentClient.of(client).listUnresolved();
  await printAlerts(session, client, alerts, unresolvedState);
  if (alerts.some(({ message: { content } }) => content?.type === 'urgent' && content.state === 'cancelled'))
    session.output.note('To remove a stopped alert from this list, run "holdfast urgent resolve".');
  if (incomplete)
    session.output.note('Some alerts are not shown. To see more, run "holdfast urgent history".');
  else if (alerts.length === 0) session.output.note('No unresolved alerts.');
}

/** A stopped alert is unresolved only while its tool reports it. */
function unresolvedState(urgent: Urgent): string {
  return urgent.state === 'cancelled' ? 'stopped, still firing' : urgentSummary(urgent);
}

export function addHistoryCommand(urgent: Command): void {
  withListOptions(urgent.command('history'), 50)
    .argument('[who]', `${whoHelp} (default: all your channels)`)
    .option(
      '--since <time>',
      'the start time, such as yesterday or 2027-01-04; 30d means 30 days ago',
      bound('since'),
    )
    .option('--until <time>', 'the end time; a date includes that whole day', bound('until'))
    .option('--summary', 'show only the number of alerts and the median times')
    .description('list past alerts with the time to acknowledge and to resolve, newest first')
    .addHelpText(
      'after',
      examples('holdfast urgent history', "holdfast urgent history '#ops' --since 30d --summary"),
    )
    .action(
      act<HistoryOptions>(async (session, [who], options) => {
        const { since, until, summary = false } = options;
        if ((since ?? 0) >= (until ?? Infinity))
          throw new CliError(exitStatus.usage, '--since must be earlier than --until');
        const { client } = await session.loggedIn();
        const filter = { conversationId: who ? await conversationOf(client, who) : '', since, until };
        const figures: AlertStatistics[] = [];
        const { items, nextPageToken } = await collect(
          summary ? { limit: 1 } : partOf(options),
          async (request) => {
            const page = await UrgentClient.of(client).listHistory({ ...filter, ...request });
            if (page.statistics) figures.push(page.statistics);
            return page;
          },
        );
        const [statistics] = figures;
        if (summary && statistics) {
          session.output.print(statisticsLine(statistics), statisticsJson(statistics));
          return;
        }
        await printAlerts(session, client, items);
        if (statistics) session.output.note(statisticsLine(statistics));
        // A page token is valid only for the same period, and "30d" means another time on the next run.
        if ((since ?? until) === undefined)
          session.output.more(
            `urgent history${who ? ` id:${filter.conversationId}` : ''} --limit ${options.limit}`,
            nextPageToken,
          );
        else if (nextPageToken !== '') session.output.note('To see more, add --all.');
      }),
    );
}

async function printAlerts(
  { output, options }: CliSession,
  client: ChatClient,
  alerts: readonly UrgentAlert[],
  stateText: (urgent: Urgent) => string = urgentSummary,
): Promise<void> {
  if (options.json) for (const alert of alerts) output.print('', alertJson(alert));
  if (options.json || alerts.length === 0) return;
  const names = await namesOf(
    client,
    alerts.map(({ message }) => message),
  );
  const rows = alerts.map(({ message, holder = '-', secondsToAcknowledge, secondsToResolve }, i) => [
    printable(names[i] ?? ''),
    String(message.seq),
    localTime(message.createTime),
    message.content?.type === 'urgent' ? stateText(message.content) : '',
    printable(holder),
    elapsed(secondsToAcknowledge),
    elapsed(secondsToResolve),
    shortened(printable(message.text.replace(/\s+/g, ' ')), 60),
  ]);
  output.print(
    table([['WHERE', 'NUMBER', 'SENT', 'STATE', 'WHO', 'TO ACK', 'TO RESOLVE', 'TEXT'], ...rows]),
    {},
  );
}

function elapsed(seconds: number | undefined): string {
  if (seconds === undefined) return '-';
  if (seconds < 60) return `${seconds}s`;
  const minutes = Math.floor(seconds / 60);
  return minutes < 60 ? `${minutes}m ${seconds % 60}s` : `${Math.floor(minutes / 60)}h ${minutes % 60}m`;
}

function statisticsLine({ count, truncated, ...medians }: AlertStatistics): string {
  const alerts = `${truncated ? 'The latest ' : ''}${count} ${count === 1 ? 'alert' : 'alerts'}`;
  return `${alerts}. Median time to acknowledge: ${elapsed(medians.medianSecondsToAcknowledge)}, to resolve: ${elapsed(medians.medianSecondsToResolve)}`;
}

function statisticsJson(statistics: AlertStatistics) {
  return {
    count: statistics.count,
    acknowledged_count: statistics.acknowledgedCount,
    resolved_count: statistics.resolvedCount,
    median_seconds_to_acknowledge: statistics.medianSecondsToAcknowledge ?? null,
    median_seconds_to_resolve: statistics.medianSecondsToResolve ?? null,
    truncated: statistics.truncated,
  };
}

function alertJson(alert: UrgentAlert) {
  return {
    message: messageJson(alert.message),
    holder: alert.holder ?? null,
    waiting_for: alert.waitingFor,
    waiting_count: alert.waitingCount,
    seconds_to_acknowledge: alert.secondsToAcknowledge ?? null,
    seconds_to_resolve: alert.secondsToResolve ?? null,
    actions: alert.actions.map(snakeCase),
  };
}
