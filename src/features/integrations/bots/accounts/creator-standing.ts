// A token or a hook reveals no more than its creator may see now. That is derived at each use, so it follows the account
// without a write, and ends when the creator is back.
import { foldUsername } from '../../../../chat/people/username.js';
import { read } from '../../../../chat/store-access/read-rows.js';
import { tables } from '../../../../chat/tables/tables.js';
import type { BotToken } from '../../../../model/bots.js';
import type { Store } from '../../../../storage/kv/store.js';
import { botTables, type HookRow } from '../tables.js';

/** `gone`: the creator may not read the home channel. An unknown creator counts as a member. */
export type CreatorStanding = 'member' | 'guest' | 'gone';

type Reader = Pick<Store, 'read'>;

export async function tokenStanding(
  store: Reader,
  botId: string,
  homeId: string,
  { id, scope, reach }: Pick<BotToken, 'id' | 'scope' | 'reach'>,
): Promise<CreatorStanding> {
  // It reveals nothing.
  if (scope === 'post') return 'member';
  const [[maker]] = await read(store, [botTables.maker.range(botId, id)]);
  const standing = await standingOf(store, maker?.record.makerId, homeId);
  // A guest can't create such a token.
  return standing === 'guest' && (scope === 'manage' || reach === 'all') ? 'gone' : standing;
}

export async function isHookCreatorGone(
  store: Reader,
  {
    parts: [groupId, id],
    record: { accountId, createTime },
  }: Pick<HookRow, 'parts'> & { readonly record: Pick<HookRow['record'], 'accountId' | 'createTime'> },
): Promise<boolean> {
  const [maker] = await read(store, [botTables.maker.at(accountId, id, String(createTime))]);
  return (await standingOf(store, maker?.record.makerId, groupId)) === 'gone';
}

async function standingOf(
  store: Reader,
  creatorId: string | undefined,
  homeId: string,
): Promise<CreatorStanding> {
  if (creatorId === undefined) return 'member';
  const [profile, suspension] = await read(store, [
    tables.profile.at(creatorId),
    tables.suspension.at(creatorId),
  ]);
  if (profile?.record.state !== 'active' || suspension) return 'gone';
  const folded = foldUsername(profile.record.username);
  const [account, member, group] = await read(store, [
    tables.account.at(folded),
    tables.member.at(homeId, folded),
    tables.group.at(homeId),
  ]);
  if (account?.record.id !== creatorId || account.record.state !== 'active') return 'gone';
  const isGuest = account.record.role === 'guest';
  const state = member?.record.accountId === creatorId ? member.record.state : 'left';
  if (state === 'in') return isGuest ? 'guest' : 'member';
  // The creator can join a public channel again at any time.
  return group?.record.join === 'open' && !isGuest && state !== 'banned' ? 'member' : 'gone';
}
