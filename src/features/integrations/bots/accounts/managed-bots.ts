import { foldUsername } from '../../../../chat/people/username.js';
import { read, readRow, readRows } from '../../../../chat/store-access/read-rows.js';
import type { BotRecord } from '../../../../chat/tables/bot-tables.js';
import type { RowOf } from '../../../../chat/tables/table.js';
import { tables } from '../../../../chat/tables/tables.js';
import type { BotCredential, BotMaker, ManagedBot } from '../../../../model/managed-bots.js';
import type { Store } from '../../../../storage/kv/store.js';
import { readGroupName } from '../../../workspace/admin/group-name.js';
import { botTables, type HookRow } from '../tables.js';
import { tokenName, hookName } from './bot-audit-log.js';
import { tokensIn } from './bot-tokens.js';
import { isHookCreatorGone, tokenStanding } from './creator-standing.js';

/** `id`: of the token or the hook. */
export type StoredCredential = {
  readonly view: BotCredential;
  readonly id: string;
  readonly hook?: HookRow;
};
export type StoredManagedBot = Omit<ManagedBot, 'credentials'> & {
  readonly accountId: string;
  readonly credentials: readonly StoredCredential[];
};

/** Number of bots that are read in parallel. */
const batchSize = 20;

/** All bots of the service, by name. */
export async function readManagedBots(store: Store): Promise<readonly StoredManagedBot[]> {
  const [rows, hooks] = await Promise.all([
    readRows(store, tables.bot.range()),
    readRows(store, botTables.hook.range()),
  ]);
  const bots = rows.filter(({ record }) => !record.external);
  const found: (StoredManagedBot | undefined)[] = [];
  for (let i = 0; i < bots.length; i += batchSize)
    found.push(
      ...(await Promise.all(bots.slice(i, i + batchSize).map(async (bot) => readBot(store, bot, hooks)))),
    );
  return found.filter((bot) => bot !== undefined).sort((a, b) => a.username.localeCompare(b.username, 'en'));
}

export async function readMaker(store: Store, accountId: string): Promise<BotMaker> {
  const profile = await readRow(store, tables.profile.at(accountId));
  return { accountId, username: profile?.record.username ?? '' };
}

async function readBot(
  store: Store,
  { parts: [homeId], record: bot }: RowOf<typeof tables.bot>,
  hooks: readonly HookRow[],
): Promise<StoredManagedBot | undefined> {
  const { accountId, username } = bot;
  const [[profile, sessions, lastUse], groups] = await Promise.all([
    read(store, [
      tables.profile.at(accountId),
      tables.session.range(accountId),
      botTables.lastUse.at(accountId),
    ]),
    groupNames(store, bot),
  ]);
  if (!profile) return undefined;
  const makerOf = async (id: string, createTime: number): Promise<{ maker?: BotMaker }> => {
    const row = await readRow(store, botTables.maker.at(accountId, id, String(createTime)));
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
          ...((await tokenStanding(store, accountId, homeId, token)) === 'gone' && { creatorGone: true }),
        },
      })),
      ...hooks
        .filter(({ record }) => record.accountId === accountId)
        .map(async (hook): Promise<StoredCredential> => ({
          id: hook.parts[1],
          hook,
          view: {
            bot: username,
            isHook: true,
            name: hookName(hook.record),
            ...(await makerOf(hook.parts[1], hook.record.createTime)),
            ...((await isHookCreatorGone(store, hook)) && { creatorGone: true }),
          },
        })),
    ]),
  ]);
  return { accountId, username, ...made, groups, useTime: lastUse?.record.time ?? null, credentials };
}

async function groupNames(store: Store, { accountId, username }: BotRecord): Promise<readonly string[]> {
  const entries = await readRows(store, tables.groupEntry.range(accountId));
  const names = await Promise.all(
    entries.map(async ({ parts: [, id] }) => {
      const member = await readRow(store, tables.member.at(id, foldUsername(username)));
      return member?.record.accountId === accountId && member.record.state === 'in'
        ? readGroupName(store, id)
        : '';
    }),
  );
  return names.filter((name) => name !== '').sort();
}
