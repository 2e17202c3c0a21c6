import { foldUsername } from '../../../../chat/people/username.js';
import { read } from '../../../../chat/store-access/read-rows.js';
import { tables } from '../../../../chat/tables/tables.js';
import { unmarked, type Bot, type Hook } from '../../../../model/bots.js';
import type { Store } from '../../../../storage/kv/store.js';
import { botTables, type HookRecord } from '../tables.js';
import { tokensIn } from './bot-tokens.js';
import { isHookCreatorGone, tokenStanding } from './creator-standing.js';

export function hookView(id: string, record: HookRecord): Hook {
  const { url, events, command, withBots, createTime, lastNumber, problem, stopped } = record;
  return { id, url, events, command, withBots, createTime, lastNumber, problem, stopped };
}

/** The bots that are in a group, as its owners see them. */
export async function groupBots(store: Pick<Store, 'read'>, groupId: string): Promise<readonly Bot[]> {
  const [rows, hookRows] = await read(store, [tables.bot.range(groupId), botTables.hook.range(groupId)]);
  const bots = rows.map(({ record }) => record);
  const allHooks = hookRows.toSorted((one, other) => one.record.createTime - other.record.createTime);
  const details = await read(
    store,
    bots.map(({ accountId, username }) => {
      const folded = foldUsername(username);
      return [
        tables.member.at(groupId, folded),
        tables.session.range(accountId),
        tables.account.at(folded),
      ] as const;
    }),
  );
  return bots.flatMap(({ accountId, username, createTime, available, external }, i): Bot[] => {
    const [member, sessions = [], account] = details[i] ?? [];
    if (member?.record.accountId !== accountId || member.record.state !== 'in') return [];
    const displayName = unmarked(account?.record.displayName ?? '').trim();
    const bot = { accountId, username, createTime, ...(displayName !== '' && { displayName }) };
    // Its home group can give it a token that reads at any time.
    if (external) return [{ ...bot, external, commands: [], reads: true, tokens: [], hooks: [] }];
    const tokens = tokensIn(sessions);
    const hooks = allHooks
      .filter(({ record }) => record.accountId === accountId)
      .map(({ parts: [, id], record }) => hookView(id, record));
    const commands = hooks.map(({ command }) => command).filter((command) => command !== '');
    const reads = canRead({ tokens, hooks });
    return [{ ...bot, ...(available && { available }), commands, reads, tokens, hooks }];
  });
}

/** Marks the tokens and hooks whose creators are gone. `groupBots` leaves that out, because alerts use it. */
export async function withCreators(store: Pick<Store, 'read'>, groupId: string, bot: Bot): Promise<Bot> {
  if (bot.external) return bot;
  const { accountId } = bot;
  const [tokens, hooks] = await Promise.all([
    Promise.all(
      bot.tokens.map(async (token) =>
        (await tokenStanding(store, accountId, groupId, token)) === 'gone'
          ? { ...token, creatorGone: true }
          : token,
      ),
    ),
    Promise.all(
      bot.hooks.map(async (hook) =>
        (await isHookCreatorGone(store, { parts: [groupId, hook.id], record: { ...hook, accountId } }))
          ? { ...hook, creatorGone: true }
          : hook,
      ),
    ),
  ]);
  return { ...bot, tokens, hooks, reads: canRead({ tokens, hooks }) };
}

function canRead({ tokens, hooks }: Pick<Bot, 'tokens' | 'hooks'>): boolean {
  return (
    hasReadingToken({ tokens }) || hooks.some(({ events, creatorGone }) => events.length > 0 && !creatorGone)
  );
}

function hasReadingToken({ tokens }: Pick<Bot, 'tokens'>): boolean {
  return tokens.some(({ scope, creatorGone }) => scope !== 'post' && !creatorGone);
}
