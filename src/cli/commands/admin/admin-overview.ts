import type { Command } from 'commander';
import { ClientError } from '../../../client/client-error.js';
import {
  overviewChecks,
  stepManuals,
  verdictOf,
  type OverviewCheck,
} from '../../../client/display-text/overview-checks.js';
import { printable } from '../../../client/display-text/printable.js';
import { unless } from '../../../client/async/unless.js';
import { OverviewClient } from '../../../client/rpc/overview-client.js';
import { serverClock } from '../../../client/transport/server-clock.js';
import { t } from '../../../model/i18n/client-messages.js';
import { withManualPaths } from '../../errors/manual-paths.js';
import { localTime } from '../../output/lines.js';
import { administrate, commandsOf } from '../../session/admin-session.js';

/** Adds `overview` to `admin`. */
export function addOverviewCommand(admin: Command): void {
  commandsOf(admin)(
    'overview',
    'check fault tolerance, backups, drills and alerts, and show what to do next',
    'overview',
    'overview --json | jq .verdict',
  ).action(
    administrate(async ({ client, session }) => {
      const status = await client.status();
      // Without a majority, the operator's socket still serves the status.
      const overview = status.nodes.some(({ health }) => health === 'healthy')
        ? await unless(isUnavailable, OverviewClient.of(client).get())
        : undefined;
      const checks = overviewChecks(status, overview, { now: serverClock.time(), timeText: localTime });
      const { state, answer } = verdictOf(checks);
      const lines = [`${t('overview.question')} ${answer}`, '', ...checks.flatMap(linesOf)];
      session.output.print(lines.map((line) => printable(withManualPaths(line))).join('\n'), {
        verdict: state,
        checks: checks.map((check) => ({ id: check.id, state: check.state, text: check.text })),
        unreachable: overview?.unreachable.usernames ?? null,
      });
    }),
  );
}

function isUnavailable(error: unknown): boolean {
  return error instanceof ClientError && error.worthRepeating;
}

function linesOf({ id, state, text, step, conditions = [], people }: OverviewCheck): string[] {
  const names = people?.usernames.map((name, i) =>
    i < people.adminCount ? `${name} (${t('overview.admin')})` : name,
  );
  const more = people ? people.count - people.usernames.length : 0;
  const details = [
    ...conditions.map(({ message, remedy }) => `${message} ${remedy}`),
    ...(names ? [names.join(', ') + (more > 0 ? ` ${t('overview.morePeople', { count: more })}` : '')] : []),
    ...(step && state !== 'good' ? [`See ${stepManuals[step]}.`] : []),
  ];
  const width = 12;
  return [
    `${t(`overview.states.${state}`).padEnd(width)}${t(`overview.titles.${id}`)}: ${text}`,
    ...details.map((line) => ' '.repeat(width) + line),
  ];
}
