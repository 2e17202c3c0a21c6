import type { ChatContext } from '../../../../chat/context/chat-context.js';
import type { Caller } from '../../../../chat/context/types.js';
import { ChatError } from '../../../../chat/errors/chat-error.js';
import { callerProfile, transactAs } from '../../../../chat/people/account-lookup.js';
import { foldUsername, validateAnyName } from '../../../../chat/people/username.js';
import { read, readRow } from '../../../../chat/store-access/read-rows.js';
import { firstSchemaWith, requireSchema } from '../../../../chat/store-access/schema.js';
import { tables } from '../../../../chat/tables/tables.js';
import type { QuietHours } from '../../../../model/quiet/quiet-hours.js';
import { week } from '../../../../platform/time/durations.js';
import { changedQuiet, decodeHours, type QuietChange } from './quiet-changes.js';
import { QuietPeriods } from './quiet-periods.js';
import { neverQuiet, quietTables, type QuietRecord } from './quiet-tables.js';

/**
 * Stores people's quiet hours: one record for each, which notifications and mail read together with the messages. Whether a
 * message is silent is decided by `quietEffect` in src/model/quiet-hours.ts.
 */
export class QuietStore {
  constructor(private readonly context: Pick<ChatContext, 'store' | 'now'>) {}

  async get({ accountId }: Caller): Promise<QuietHours> {
    const { store } = this.context;
    await callerProfile(store, accountId);
    const stored = await readRow(store, quietTables.quiet.at(accountId));
    return this.view(stored?.record ?? neverQuiet);
  }

  /** Throws UPGRADE_UNFINISHED, ACCOUNT_NOT_FOUND, an error about a username or a conversation id, or one of `changedQuiet`. */
  async update({ accountId }: Caller, change: QuietChange): Promise<QuietHours> {
    const { store, now } = this.context;
    const { addPeople = [], removePeople = [], ...rest } = change;
    if (change.escalations === false) await requireSchema(store, firstSchemaWith.quietEscalations);
    const [added, removed] = [await this.idsOf(addPeople), await this.idsOf(removePeople)];
    const missing = added.findIndex((id) => id === undefined);
    if (missing >= 0) throw new ChatError('ACCOUNT_NOT_FOUND', { about: addPeople[missing] ?? '' });
    const resolved = { ...rest, added: added.flatMap(known), removed: removed.flatMap(known) };
    const place = quietTables.quiet.at(accountId);
    const after = await transactAs(store, accountId, async (tx) => {
      const before = (await tx.readRow(place))?.record ?? neverQuiet;
      // Deleted accounts must not use up the places.
      const people = added.length === 0 ? before.people : (await namesOf(store, before.people)).map(idOf);
      const record = changedQuiet({ ...before, people }, resolved, now());
      tx.put(place, record, { erase: true });
      return record;
    });
    return this.view(after);
  }

  /** Account ids; undefined for names that nobody has. */
  private async idsOf(usernames: readonly string[]): Promise<readonly (string | undefined)[]> {
    for (const username of usernames) validateAnyName(username, usernames.length > 1);
    const places = usernames.map((name) => tables.account.at(foldUsername(name)));
    return (await read(this.context.store, places)).map((row) => {
      const account = row?.record;
      return account && account.state !== 'deleting' && account.state !== 'reserved' ? account.id : undefined;
    });
  }

  private async view(record: QuietRecord): Promise<QuietHours> {
    const now = this.context.now();
    const periods = new QuietPeriods(record, now - week, now + week);
    const { timeZone, hours, askedUntil, words, mentions, conversationIds, conversationHours } = record;
    return {
      timeZone,
      hours: decodeHours(hours),
      periods: periods.of(hours),
      ...(askedUntil > now && { until: askedUntil }),
      ...(record.urgent === true && { urgent: true }),
      ...(record.escalations === false && { escalations: false }),
      people: await namesOf(this.context.store, record.people),
      words,
      mentions,
      conversations: conversationIds.map((conversationId, i) => {
        const own = conversationHours[i] ?? [];
        return { conversationId, hours: decodeHours(own), periods: periods.ofConversation(own) };
      }),
    };
  }
}

/** Sorted by username, without people whose accounts were deleted. */
export async function namesOf(store: ChatContext['store'], accountIds: readonly string[]) {
  const places = accountIds.map((id) => tables.profile.at(id));
  const profiles = await read(store, places);
  return accountIds
    .flatMap((accountId, i) => {
      const profile = profiles[i]?.record;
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
