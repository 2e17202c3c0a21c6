import { printable } from '../../../client/display-text/printable.js';
import { shortTokenId, type Bot, type BotToken, type Hook } from '../../../client/rpc/bot-client.js';
import { localTime, table } from '../../output/lines.js';

// Bots for people and for programs.

/** Short, and without a hyphen that would make it an option. */
export function shortId({ id }: Pick<BotToken, 'id'>): string {
  return shortTokenId(id);
}

export function botLines({
  username,
  displayName,
  available,
  external,
  reads,
  commands,
  tokens,
  hooks,
}: Bot): string {
  const about = [
    reads ? 'reads the channel' : 'does not read the channel',
    ...commands.map((one) => `/${one}`),
  ];
  if (available) about.push('available');
  if (external) about.push('managed by another channel');
  if (displayName) about.unshift(displayName);
  const rows = [
    ...tokens.map((one) => [
      '  token',
      shortId(one),
      [
        one.scope,
        one.urgent ? 'urgent' : one.urgentAlerts && 'urgent alerts',
        one.reach === 'all' && 'reach all',
        one.creatorGone && "can't read",
      ]
        .filter(Boolean)
        .join(', '),
      `since ${localTime(one.createTime)}`,
      one.label,
    ]),
    ...hooks.map((one) => ['  hook', one.id, eventsText(one), one.url, stateText(one)]),
  ];
  const below = rows.length === 0 ? '' : `\n${table(rows.map((row) => row.map((cell) => printable(cell))))}`;
  const advice = [...tokens, ...hooks].some(({ creatorGone }) => creatorGone)
    ? `\n  A creator no longer has access. To read again, create a new token or hook and revoke the old one.`
    : '';
  return `${printable(`${username}  ${about.join(', ')}`)}${below}${advice}`;
}

function eventsText({ command, events, withBots }: Hook): string {
  if (command !== '') return 'command';
  return `${events.join(', ')}${withBots ? ' (including from bots)' : ''}`;
}

function stateText({ stopped, problem, lastNumber, events, creatorGone }: Hook): string {
  if (creatorGone) return "can't read";
  // Escalations are not counted.
  if (problem === '' && events.join() === 'escalations') return 'no known problems';
  return stopped ? `stopped: ${problem}` : problem === '' ? `${lastNumber} sent` : `failing: ${problem}`;
}

export function botJson({
  accountId,
  displayName,
  available,
  external,
  username,
  createTime,
  reads,
  commands,
  tokens,
  hooks,
}: Bot): object {
  const lists = { commands, tokens: tokens.map(tokenJson), hooks: hooks.map(hookJson) };
  return {
    account_id: accountId,
    username,
    create_time: new Date(createTime).toISOString(),
    reads,
    ...lists,
    ...(displayName ? { display_name: displayName } : {}),
    ...(available && { available }),
    ...(external && { external }),
  };
}

export function tokenJson({
  id,
  scope,
  label,
  createTime,
  urgentAlerts,
  urgent,
  reach,
  creatorGone,
}: BotToken): object {
  return {
    id,
    scope,
    label,
    create_time: new Date(createTime).toISOString(),
    ...(reach === 'all' && { reach }),
    ...(urgentAlerts && { urgent_alerts: true }),
    ...(urgent && { urgent }),
    ...(creatorGone && { creator_gone: true }),
  };
}

export function hookJson({
  id,
  url,
  events,
  command,
  withBots,
  createTime,
  lastNumber,
  problem,
  stopped,
  creatorGone,
}: Hook): object {
  const state = { last_number: lastNumber, problem, stopped };
  return {
    id,
    url,
    events,
    command,
    with_bots: withBots,
    create_time: new Date(createTime).toISOString(),
    ...state,
    ...(creatorGone && { creator_gone: true }),
  };
}
