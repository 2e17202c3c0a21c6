import type { ChatContext } from '../../../chat/context/chat-context.js';
import { isSystemGroup, systemAccountId } from '../../../chat/context/system-ids.js';
import type { Time } from '../../../chat/context/types.js';
import { read } from '../../../chat/store-access/read-rows.js';
import { unmarked, type Bot } from '../../../model/bots.js';
import type { PathSource } from '../../../model/content/escalation-paths.js';
import { alertSeverities, type AlertRule, type AlertRules } from '../../../model/content/integrations.js';
import { botCaller } from '../../integrations/bots/accounts/bot-caller.js';
import { groupBots } from '../../integrations/bots/accounts/group-bots.js';
import { judge } from '../../integrations/webhooks/rules.js';
import { integrationTables } from '../../integrations/webhooks/tables.js';
import { settingsOf } from '../../integrations/webhooks/token-settings.js';
import { alertTables, type WindowRecord } from '../alerts/tables.js';
import { coveredUntil } from '../alerts/window-cover.js';
import type { StoredMonitor } from '../monitors/heartbeats.js';

type Context = Pick<ChatContext, 'store' | 'now'>;
type State = Pick<PathSource, 'problem' | 'until'>;

/** A channel with its own monitors and maintenance windows. */
type Channel = {
  readonly id: string;
  readonly monitors: readonly StoredMonitor[];
  readonly windows: readonly WindowRecord[];
};

const { integration: integrations, request: requests } = integrationTables;

/** What can raise an alert in a channel, each with the reason why it wouldn't page now. Checks no permission. */
export async function readSources(context: Context, channel: Channel): Promise<readonly PathSource[]> {
  const { id, monitors, windows } = channel;
  const sources: PathSource[] = isSystemGroup(id) ? [{ kind: 'system', name: '', integrationId: '' }] : [];
  const working = new Set<string>();
  for (const bot of await groupBots(context.store, id)) {
    if (bot.external || bot.accountId === systemAccountId) continue;
    const caller = await botCaller(context.store, bot.accountId);
    if (caller && !caller.silenced) {
      working.add(bot.accountId);
      sources.push(...(await tokensOf(context, bot, windows)));
    } else if (!monitors.some(({ botId }) => botId === bot.accountId))
      sources.push({ kind: 'webhook', name: unmarked(bot.username), integrationId: '', problem: 'disabled' });
  }
  for (const { id: monitorId, botId, name, state } of monitors) {
    const problem = working.has(botId) ? (state === 'paused' ? 'paused' : undefined) : 'disabled';
    const until = coveredUntil(windows, { botId, monitorId }, context.now());
    sources.push({ kind: 'heartbeat', name, integrationId: '', ...(problem ? { problem } : heldBy(until)) });
  }
  return sources;
}

async function tokensOf(
  { store, now }: Context,
  { accountId: botId, username, tokens: all }: Bot,
  windows: readonly WindowRecord[],
): Promise<readonly PathSource[]> {
  const tokens = all.filter(({ scope }) => scope !== 'read');
  const rows = await read(
    store,
    tokens.map(({ id }) => integrations.at(botId, id)),
  );
  const settings = tokens.map((token, i) => ({ token, ...settingsOf(token, rows[i]?.record) }));
  const logs = await read(
    store,
    settings.map(({ keyScope }) =>
      (['accepted', 'refused', 'sns'] as const).map((slot) => requests.at(botId, keyScope, slot)),
    ),
  );
  const name = unmarked(username);
  // Versions before 0.6.0 have logged no requests. If no token pages by its settings, a page came from an event.
  const isUnlogged = settings.every(({ paging }, i) => paging === 'events' && !rows[i] && !logs[i]?.[0]);
  const [alerts] = isUnlogged ? await read(store, [alertTables.post.range(botId).first(20)]) : [[]];
  const paged = alerts.filter(({ record }) => record.urgentSeq > 0 && record.groupId === '');
  return settings.flatMap(({ token, paging, rules }, i): PathSource | [] => {
    const [accepted, refused, sns] = (logs[i] ?? []).map((row) => row?.record);
    const hasEvents = paged.some(({ record }) => record.time >= token.createTime);
    if (paging === 'events' && !rows[i] && !accepted && !refused && !hasEvents)
      return token.scope === 'post' ? { kind: 'webhook', name, integrationId: '', problem: 'postsOnly' } : [];
    const pages =
      paging !== 'events' || hasEvents || ['PagerDuty', 'Opsgenie'].includes(accepted?.format ?? '');
    const time = now();
    const pageTime = earliestPage(rules, time, pages);
    const stateOf = (): State => {
      if (pageTime === Infinity) return { problem: pages ? 'rulesNeverPage' : 'notUrgent' };
      if (sns?.note) return { problem: 'unconfirmed' };
      const until = coveredUntil(windows, { botId }, time);
      if (pageTime > (until ?? time)) return { problem: 'rulesWait', until: pageTime };
      // Last, because the next request may still page.
      const isRefused = refused !== undefined && refused.time >= (accepted?.time ?? 0);
      return isRefused && until === undefined ? { problem: 'refused' } : heldBy(until);
    };
    return { kind: 'integration', name, integrationId: token.id, ...stateOf() };
  });
}

function heldBy(until: Time | undefined): State {
  return until === undefined ? {} : { problem: 'maintenance', until };
}

/**
 * When the luckiest alert that fires now would page. Labels can be anything, so a rule with conditions on them may let
 * an alert page, but never holds back all alerts.
 */
function earliestPage(all: AlertRules, now: Time, pagesByDefault: boolean): Time {
  const alerts = [undefined, ...alertSeverities].map((severity) => ({
    title: '',
    severity,
    labels: [],
    links: [],
  }));
  const timeIfMatching = (matching?: AlertRule): Time => {
    const rules = all.rules
      .filter((one) => one === matching || one.labels.length === 0)
      .map((one) => ({ ...one, labels: [] }));
    return judge({ ...all, rules }, alerts, now, pagesByDefault).pageTime;
  };
  return Math.min(
    timeIfMatching(),
    ...all.rules.filter(({ labels }) => labels.length > 0).map(timeIfMatching),
  );
}
