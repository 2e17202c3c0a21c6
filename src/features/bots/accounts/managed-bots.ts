import type { BotCredential, BotMaker, ManagedBot } from '../../../model/managed-bots.js';
import { decodeKey } from '../../../storage/kv/key-codec.js';
import type { Store } from '../../../storage/kv/store.js';
import { readGroupName } from '../../admin/group-name.js';
import { foldUsername } from '../../../chat/people/username.js';
import type { BotRecord } from '../../../chat/tables/bot-tables.js';
import { tables } from '../../../chat/tables/tables.js';
import { readRecord, storedRecord } from '../../../chat/store-access/optimistic.js';
import { readRange, readAll } from '../../../chat/store-access/read-all.js';
import { botKeys } from '../bot-keys.js';
import { botTables } from '../tables.js';
import { tokenName, hookName } from './bot-audit-log.js';
import { tokensIn } from './bot-tokens.js';
import { storedHook } from './group-bots.js';
import type { StoredHook } from './group-bots.js';

/** `id`: of the token or the hook. */
export type StoredCredential = {
  readonly view: BotCredential;
  readonly id: string;
  readonly hook?: StoredHook;
};
export type StoredManagedBot = Omit<ManagedBot, 'credentials'> & {
  readonly accountId: string;
  readonly credentials: readonly StoredCredential[];
};

/** Number of bots that are read in parallel. */
const batchSize = 20;

/** All bots of the service, by name. */
export async function readManagedBots(store: Store): Promise<readonly StoredManagedBot[]> {
  const [rows, hookRows] = await Promise.all([
    readRange(store, tables.bot.range()),
    readRange(store, botTables.hook.range()),
  ]);
  const hooks = hookRows.map(storedHook);
  const bots = rows.map(({ value }) => tables.bot.decode(value)).filter((bot) => !bot.external);
  const found: (StoredManagedBot | undefined)[] = [];
  for (let i = 0; i < bots.length; i += batchSize)
    found.push(
      ...(await Promise.all(bots.slice(i, i + batchSize).map(async (bot) => readBot(store, bot, hooks)))),
    );
  return found.filter((bot) => bot !== undefined).sort((a, b) => a.username.localeCompare(b.username, 'en'));
}

export async function readMaker(store: Store, accountId: string): Promise<BotMaker> {
  const profile = await readRecord(store, tables.profile.key(accountId), tables.profile);
  return { accountId, username: profile?.record.username ?? '' };
}

async function readBot(
  store: Store,
  bot: BotRecord,
  hooks: readonly StoredHook[],
): Promise<StoredManagedBot | undefined> {
  const { accountId, username } = bot;
  const [[profiles, sessions, uses], groups] = await Promise.all([
    readAll(store, [
      { key: tables.profile.key(accountId) },
      tables.session.range(accountId),
      { key: botTables.lastUse.key(accountId) },
    ]),
    groupNames(store, bot),
  ]);
  if (!profiles?.[0]) return undefined;
  const makerOf = async (id: string, createTime: number): Promise<{ maker?: BotMaker }> => {
    const row = await readRecord(store, botKeys.maker(accountId, id, createTime), botTables.maker);
    return row ? { maker: await readMaker(store, row.record.makerId) } : {};
  };
  const [made, credentials] = await Promise.all([
    makerOf(accountId, bot.createTime),
    Promise.all([
      ...tokensIn(sessions).map(async (token): Promise<StoredCredential> => ({
        id: token.id,
        view: {
          bot: username,
          isHook: false,
          name: tokenName(token),
          ...(await makerOf(token.id, token.createTime)),
        },
      })),
      ...hooks
        .filter(({ record }) => record.accountId === accountId)
        .map(async (hook): Promise<StoredCredential> => ({
          id: hook.id,
          hook,
          view: {
            bot: username,
            isHook: true,
            name: hookName(hook.record),
            ...(await makerOf(hook.id, hook.record.createTime)),
          },
        })),
    ]),
  ]);
  const useTime = storedRecord(uses?.[0], botTables.lastUse)?.record.time ?? null;
  return { accountId, username, ...made, groups, useTime, credentials };
}

async function groupNames(store: Store, { accountId, username }: BotRecord): Promise<readonly string[]> {
  const entries = await readRange(store, tables.groupEntry.range(accountId));
  const names = await Promise.all(
    entries.map(async ({ key }) => {
      const id = String(decodeKey(key)[3]);
      const member = await readRecord(store, tables.member.key(id, foldUsername(username)), tables.member);
      return member?.record.accountId === accountId && member.record.state === 'in'
        ? readGroupName(store, id)
        : '';
    }),
  );
  return names.filter((name) => name !== '').sort();
}
