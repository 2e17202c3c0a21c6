import { unmarked } from '../../../model/bots.js';
import type { Bot, Hook } from '../../../model/bots.js';
import { decodeKey } from '../../../storage/kv/key-codec.js';
import type { Entry, Store } from '../../../storage/kv/store.js';
import { foldUsername } from '../../../chat/people/username.js';
import { tables } from '../../../chat/tables/tables.js';
import { readAll } from '../../../chat/store-access/read-all.js';
import { botTables } from '../tables.js';
import type { HookRecord } from '../tables.js';
import { tokensIn } from './bot-tokens.js';

export type StoredHook = {
  readonly groupId: string;
  readonly id: string;
  readonly record: HookRecord;
  readonly revision: number;
};

export function storedHook({ key, value, revision }: Entry): StoredHook {
  const [groupId = '', id = ''] = decodeKey(key).slice(3).map(String);
  return { groupId, id, record: botTables.hook.decode(value), revision };
}

export function hookView({ id, record }: Pick<StoredHook, 'id' | 'record'>): Hook {
  const { url, events, command, withBots, createTime, lastNumber, problem, stopped } = record;
  return { id, url, events, command, withBots, createTime, lastNumber, problem, stopped };
}

/** The bots that are in a group, as its owners see them. */
export async function groupBots(store: Pick<Store, 'read'>, groupId: string): Promise<readonly Bot[]> {
  const [rows = [], hookRows = []] = (
    await store.read([tables.bot.range(groupId), botTables.hook.range(groupId)])
  ).results;
  const bots = rows.map(({ value }) => tables.bot.decode(value));
  const allHooks = hookRows
    .map(storedHook)
    .sort((one, other) => one.record.createTime - other.record.createTime);
  const more = await readAll(
    store,
    bots.flatMap(({ accountId, username }) => [
      { key: tables.member.key(groupId, foldUsername(username)) },
      tables.session.range(accountId),
      { key: tables.account.key(foldUsername(username)) },
    ]),
  );
  return bots.flatMap(({ accountId, username, createTime, available, external }, i): Bot[] => {
    const row = more[3 * i]?.[0];
    const member = row && tables.member.decode(row.value);
    if (member?.accountId !== accountId || member.state !== 'in') return [];
    const account = more[3 * i + 2]?.[0];
    const displayName = account ? unmarked(tables.account.decode(account.value).displayName).trim() : '';
    const bot = { accountId, username, createTime, ...(displayName !== '' && { displayName }) };
    // Its home group can give it a token that reads at any time.
    if (external) return [{ ...bot, external, commands: [], reads: true, tokens: [], hooks: [] }];
    const tokens = tokensIn(more[3 * i + 1]);
    const hooks = allHooks.filter(({ record }) => record.accountId === accountId).map(hookView);
    const commands = hooks.map(({ command }) => command).filter((command) => command !== '');
    const reads = hasReadingToken({ tokens }) || hooks.some(({ events }) => events.length > 0);
    return [{ ...bot, ...(available && { available }), commands, reads, tokens, hooks }];
  });
}

export function hasReadingToken({ tokens }: Pick<Bot, 'tokens'>): boolean {
  return tokens.some(({ scope }) => scope !== 'post');
}
