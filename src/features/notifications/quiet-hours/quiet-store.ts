import type { QuietHours } from '../../../model/quiet-hours.js';
import type { ChatContext } from '../../../chat/context/chat-context.js';
import type { Caller } from '../../../chat/context/types.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import { callerProfile, profileCheck } from '../../../chat/people/account-lookup.js';
import { foldUsername, validateAnyName } from '../../../chat/people/username.js';
import { neverQuiet, quietTables } from './quiet-tables.js';
import type { QuietRecord } from './quiet-tables.js';
import { tables } from '../../../chat/tables/tables.js';
import { applied, optimistically, readRecord } from '../../../chat/store-access/optimistic.js';
import { readAll } from '../../../chat/store-access/read-all.js';
import { firstSchemaWith, requireSchema } from '../../../chat/store-access/schema.js';
import { changedQuiet, decodeHours } from './quiet-changes.js';
import { QuietPeriods } from './quiet-periods.js';
import type { Quiet, QuietChange } from './quiet.js';

/** Milliseconds before and after now for which clients are told when it is quiet. */
const week = 7 * 86_400_000;

/** Stores people's quiet hours: one record for each, which notifications and mail read together with the messages. */
export class QuietStore implements Quiet {
  constructor(private readonly context: Pick<ChatContext, 'store' | 'now'>) {}

  async get({ accountId }: Caller): Promise<QuietHours> {
    const { store } = this.context;
    await callerProfile(store, accountId);
    const stored = await readRecord(store, quietTables.quiet.key(accountId), quietTables.quiet);
    return this.view(stored?.record ?? neverQuiet);
  }

  async update({ accountId }: Caller, change: QuietChange): Promise<QuietHours> {
    const { store, now } = this.context;
    const { addPeople = [], removePeople = [], ...rest } = change;
    await requireSchema(store, change.urgent === true ? firstSchemaWith.urgent : 3);
    const [added, removed] = [await this.idsOf(addPeople), await this.idsOf(removePeople)];
    const missing = added.findIndex((id) => id === undefined);
    if (missing >= 0) throw new ChatError('ACCOUNT_NOT_FOUND', { about: addPeople[missing] ?? '' });
    const resolved = { ...rest, added: added.flatMap(known), removed: removed.flatMap(known) };
    const key = quietTables.quiet.key(accountId);
    const after = await optimistically(async () => {
      const profile = await callerProfile(store, accountId);
      const stored = await readRecord(store, key, quietTables.quiet);
      const before = stored?.record ?? neverQuiet;
      // Deleted accounts must not use up the places.
      const people = added.length === 0 ? before.people : (await namesOf(store, before.people)).map(idOf);
      const record = changedQuiet({ ...before, people }, resolved, now());
      const checks = [profileCheck(accountId, profile), { key, revision: stored?.revision ?? null }];
      const value = quietTables.quiet.encode(record);
      const result = await store.commit({ checks, writes: [{ type: 'put', key, value, erase: true }] });
      return applied(result) && record;
    });
    return this.view(after);
  }

  /** Account ids; undefined for names that nobody has. */
  private async idsOf(usernames: readonly string[]): Promise<readonly (string | undefined)[]> {
    for (const username of usernames) validateAnyName(username, usernames.length > 1);
    const requests = usernames.map((name) => ({ key: tables.account.key(foldUsername(name)) }));
    const accounts = await readAll(this.context.store, requests);
    return accounts.map(([entry]) => {
      const account = entry && tables.account.decode(entry.value);
      return account && account.state !== 'deleting' && account.state !== 'reserved' ? account.id : undefined;
    });
  }

  private async view(record: QuietRecord): Promise<QuietHours> {
    const now = this.context.now();
    const periods = new QuietPeriods(record, now - week, now + week);
    const { timeZone, hours, askedUntil, words, mentions, conversationIds, conversationHours } = record;
    return {
      ...{ timeZone, hours: decodeHours(hours), periods: periods.of(hours) },
      ...(askedUntil > now && { until: askedUntil }),
      ...(record.urgent === true && { urgent: true }),
      ...{ people: await namesOf(this.context.store, record.people), words, mentions },
      conversations: conversationIds.map((conversationId, i) => {
        const own = conversationHours[i] ?? [];
        return { conversationId, hours: decodeHours(own), periods: periods.ofConversation(own) };
      }),
    };
  }
}

/** Sorted by username, without people whose accounts were deleted. */
export async function namesOf(store: ChatContext['store'], accountIds: readonly string[]) {
  const profiles = await readAll(
    store,
    accountIds.map((id) => ({ key: tables.profile.key(id) })),
  );
  return accountIds
    .flatMap((accountId, i) => {
      const entry = profiles[i]?.[0];
      const profile = entry && tables.profile.decode(entry.value);
      return profile && profile.state !== 'deleting' ? [{ accountId, username: profile.username }] : [];
    })
    .sort((a, b) => (foldUsername(a.username) < foldUsername(b.username) ? -1 : 1));
}

function idOf({ accountId }: { readonly accountId: string }): string {
  return accountId;
}

function known(id: string | undefined): readonly string[] {
  return id === undefined ? [] : [id];
}
