import type { ChatContext } from '../../../chat/context/chat-context.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import { findAccount, findProfile } from '../../../chat/people/account-lookup.js';
import { readTeams } from '../../../chat/people/team-lookup.js';
import { foldUsername } from '../../../chat/people/username.js';
import { read, readRowPages } from '../../../chat/store-access/read-rows.js';
import { transact } from '../../../chat/store-access/transaction.js';
import type { AccountRecord } from '../../../chat/tables/account-tables.js';
import { tables } from '../../../chat/tables/tables.js';
import { isBot } from '../../../model/bots.js';
import { drillLimits } from '../../../model/drill.js';
import type { Store } from '../../../storage/kv/store.js';
import { updateRow } from './drill-rows.js';
import { drillReasons } from './reasons.js';
import { drillTables, type DrillAudience, type DrillRecord } from './tables.js';

/** The people with active accounts, a page at a time. */
export async function* activePeople(store: Store): AsyncGenerator<readonly AccountRecord[]> {
  for await (const page of readRowPages(store, tables.account.range(), 200))
    yield page
      .map(({ record }) => record)
      .filter(({ state, username }) => state === 'active' && !isBot(username));
}

/** Throws DRILL_INVALID or ACCOUNT_NOT_FOUND. */
export async function resolveAudience(
  { store, now }: Pick<ChatContext, 'store' | 'now'>,
  to: readonly string[],
  email: boolean,
): Promise<DrillAudience> {
  if (to.length > drillLimits.names || to.some((name) => name.length > 64))
    throw new ChatError(drillReasons.DRILL_INVALID);
  const names = [...new Set(to.map((name) => foldUsername(name.replace(/^@/, ''))))];
  const teams = (await readTeams(store, names, now())).map(({ name }) => name);
  const accountIds = await Promise.all(
    names
      .filter((name) => !teams.includes(name))
      .map(async (name) => {
        const account = isBot(name) ? undefined : await findAccount(store, name);
        if (!account) throw new ChatError('ACCOUNT_NOT_FOUND');
        return account.record.id;
      }),
  );
  return { everybody: to.length === 0, accountIds, teams, ...(email && { email }) };
}

/** Undefined if all who were named have left, because an empty list means everybody. */
export async function audienceNames(
  store: Store,
  { everybody, accountIds, teams }: DrillAudience,
): Promise<readonly string[] | undefined> {
  const profiles = await Promise.all(accountIds.map(async (id) => findProfile(store, id)));
  const names = [...teams, ...profiles.flatMap((profile) => profile?.record.username ?? [])];
  return everybody || names.length > 0 ? names : undefined;
}

/** Writes a row for each person of a new drill. Any node can repeat this: existing rows stay. */
export async function listAudience(store: Store, drill: DrillRecord): Promise<void> {
  if (drill.state !== 'listing') return;
  const teams = await readTeams(store, drill.teams, drill.createTime);
  const named = new Set([...drill.accountIds, ...teams.flatMap(({ members }) => members.map(([id]) => id))]);
  for await (const people of activePeople(store)) {
    const addressed = people.filter(({ id }) => drill.everybody || named.has(id));
    await transact(store, async (tx) => {
      // Existing rows change with each answer, so only the missing ones are checked.
      const places = addressed.map(({ id }) => drillTables.result.at(drill.id, id));
      const rows = await read(store, places);
      for (const { id, username } of addressed.filter((_, i) => !rows[i])) {
        const place = drillTables.result.at(drill.id, id);
        tx.check(place, undefined);
        tx.put(place, { accountId: id, username, reach: 'pending', answerTime: null });
      }
    });
  }
  await updateRow(store, drillTables.drill.at(drill.id), ({ state }) =>
    state === 'listing' ? { state: 'sending' as const, accountIds: [] } : undefined,
  );
}
