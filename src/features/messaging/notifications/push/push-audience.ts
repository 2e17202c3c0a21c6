import { LoadingCache } from '../../../../chat/concurrency/loading-cache.js';
import { lruCache } from '../../../../chat/concurrency/lru-cache.js';
import { isGroupId } from '../../../../chat/context/ids.js';
import type { KeywordMatcher, MatchedMessage } from '../../../../chat/keywords/keyword-matcher.js';
import { decodeKeywords } from '../../../../chat/keywords/keyword-store.js';
import { notificationsOf } from '../../../../chat/membership/conversation-entries.js';
import { memberPages } from '../../../../chat/membership/member-pages.js';
import { readFollowers } from '../../../../chat/message-log/reply-rows.js';
import { read, readRow } from '../../../../chat/store-access/read-rows.js';
import { tables } from '../../../../chat/tables/tables.js';
import { notificationLevel } from '../../../../model/notification-level.js';
import type { Store } from '../../../../storage/kv/store.js';
import { shouldNotify } from '../content/reply-alerts.js';
import type { MentionTargets } from './push-events.js';
import { pushTables, type Device } from './push-tables.js';

/** A person with devices, and the number by which messages of the conversation refer to it. */
export type Listener = { readonly accountId: string; readonly number: number };

export type NewMessage = MatchedMessage & {
  readonly seq: number;
  readonly sender: number;
  readonly called: MentionTargets;
  /** Only for the people in `called`, whatever their settings are. */
  readonly isAddition?: boolean;
  /** As in `MessageRecord`. */
  readonly thread?: number;
  readonly alsoToGroup?: boolean;
};

/** Which new messages somebody may want to be told of. True: the message mentions the person, or has a keyword. */
export type News = ReadonlyMap<number, boolean>;

/** Number of groups whose listeners are remembered. */
const most = 1_000;

/** Finds the people with devices whom a change concerns, without looking at each of them closely. */
export class PushAudience {
  /** The sessions with a subscription, by account. */
  private readonly devices = new Map<string, Set<string>>();
  private readonly members = lruCache<string, readonly string[]>(10_000);
  private readonly listeners = lruCache<string, readonly Listener[]>(most);
  private readonly keywords = new LoadingCache<KeywordMatcher>(50_000, async (ids) => {
    const places = ids.map((id) => tables.keywords.at(id));
    const rows = await read(this.store, places);
    return new Map(ids.map((id, i) => [id, decodeKeywords(rows[i])]));
  });
  /** Increases when remembered listeners may have changed, so that an earlier read is not remembered. */
  private changes = 0;

  constructor(
    private readonly store: Store,
    private readonly now: () => number,
  ) {}

  get isEmpty(): boolean {
    return this.devices.size === 0;
  }

  /** Everybody with a device. */
  get people(): readonly string[] {
    return [...this.devices.keys()];
  }

  add({ accountId, sessionId }: Device): void {
    const known = this.devices.get(accountId);
    if (known) {
      known.add(sessionId);
      return;
    }
    this.devices.set(accountId, new Set([sessionId]));
    // Changes are not followed while nobody has a device.
    this.forgetKeywords(accountId);
    this.changes += 1;
    this.listeners.clear();
  }

  remove({ accountId, sessionId }: Device): void {
    const known = this.devices.get(accountId);
    known?.delete(sessionId);
    if (known?.size === 0) this.devices.delete(accountId);
  }

  has({ accountId, sessionId }: Device): boolean {
    return this.devices.get(accountId)?.has(sessionId) ?? false;
  }

  of(accountId: string): readonly Device[] {
    return Array.from(this.devices.get(accountId) ?? [], (sessionId) => ({ accountId, sessionId }));
  }

  /** The members of a group have changed. */
  forget(groupId: string): void {
    this.changes += 1;
    this.listeners.delete(groupId);
  }

  forgetKeywords(accountId: string): void {
    this.keywords.forget(accountId);
  }

  clear(): void {
    this.changes += 1;
    this.devices.clear();
    this.keywords.clear();
    this.listeners.clear();
  }

  /** The people with devices whom these messages may interest, by account. */
  async interested(
    conversationId: string,
    messages: readonly NewMessage[],
  ): Promise<ReadonlyMap<string, News>> {
    const listeners = await this.in(conversationId);
    const levels = isGroupId(conversationId)
      ? await this.levels(conversationId, listeners)
      : listeners.map(() => 'all' as const);
    const followers = new Map<number, ReadonlySet<number>>();
    for (const { thread = 0 } of listeners.length > 0 ? messages : []) {
      if (thread > 0 && isGroupId(conversationId) && !followers.has(thread))
        followers.set(thread, await readFollowers(this.store, conversationId, thread));
    }
    const keywords = await this.keywords.all(
      isGroupId(conversationId) ? listeners.map(({ accountId }) => accountId) : [],
    );
    const found = new Map<string, News>();
    listeners.forEach(({ accountId, number }, i) => {
      const news = messages.flatMap((message) => {
        const { seq, sender, called, isAddition = false, thread: root = 0, alsoToGroup = false } = message;
        const hasKeyword = keywords.get(accountId)?.find(conversationId, message) !== undefined;
        const isCalled = called.includes(0) || called.includes(number);
        // A direct conversation has no list of followers, because both people follow.
        const thread =
          root > 0 ? { following: followers.get(root)?.has(number) ?? true, readSeq: 0 } : undefined;
        const isWanted = shouldNotify(
          { seq, thread, alsoToGroup, isCalled, hasKeyword },
          { level: levels[i] ?? 'all', readSeq: 0 },
        );
        const isHeard = isAddition ? isCalled : isWanted;
        return sender === number || !isHeard ? [] : [[seq, isCalled || hasKeyword] as const];
      });
      if (news.length > 0) found.set(accountId, new Map(news));
    });
    return found;
  }

  /** The devices that show something of a conversation. `isBeingTold`: the store does not know yet what it shows. */
  async showing(
    conversationId: string,
    isBeingTold: (device: Device) => boolean,
  ): Promise<readonly Device[]> {
    const devices = (await this.in(conversationId)).flatMap(({ accountId }) => this.of(accountId));
    const told = devices.map(isBeingTold);
    const places = devices.map((one) => pushTables.alert.at(one.accountId, one.sessionId, conversationId));
    const rows = await read(this.store, places);
    return devices.filter((_, i) => told[i] === true || rows[i] !== undefined);
  }

  /** The conversations of which the devices of a person show something. `telling`: the store does not have these yet. */
  async shownTo(
    accountId: string,
    telling: (device: Device) => readonly string[],
  ): Promise<readonly { readonly device: Device; readonly conversationId: string }[]> {
    const devices = this.of(accountId);
    const told = devices.map(telling);
    const ranges = devices.map(({ sessionId }) => pushTables.alert.range(accountId, sessionId));
    const rows = await read(this.store, ranges);
    return devices.flatMap((device, i) => {
      const stored = (rows[i] ?? []).map(({ parts: [, , conversationId] }) => conversationId);
      const ids = new Set([...stored, ...(told[i] ?? [])]);
      return [...ids].map((conversationId) => ({ device, conversationId }));
    });
  }

  /** The members of a conversation who have devices. */
  private async in(conversationId: string): Promise<readonly Listener[]> {
    if (this.isEmpty) return [];
    return isGroupId(conversationId) ? this.inGroup(conversationId) : this.inDirect(conversationId);
  }

  private async inDirect(id: string): Promise<readonly Listener[]> {
    const known = this.members.get(id);
    const members = known ?? (await readRow(this.store, tables.info.at(id)))?.record.memberIds;
    if (!members) return [];
    // They never change.
    if (!known) this.members.set(id, members);
    return members.flatMap((accountId, number) =>
      this.devices.has(accountId) ? [{ accountId, number }] : [],
    );
  }

  private async inGroup(id: string): Promise<readonly Listener[]> {
    const known = this.listeners.get(id);
    if (known) return known;
    const { changes } = this;
    const found: Listener[] = [];
    for await (const members of memberPages(this.store, id)) {
      for (const { accountId, number } of members) {
        if (this.devices.has(accountId)) found.push({ accountId, number });
      }
    }
    if (changes === this.changes) this.listeners.set(id, found);
    return found;
  }

  /** Their notification levels. A setting that changes at this moment may be missed, but is looked at again later. */
  private async levels(groupId: string, listeners: readonly Listener[]) {
    const places = listeners.map(({ accountId }) => tables.groupEntry.at(accountId, groupId));
    const head = await readRow(this.store, tables.groupHead.at(groupId));
    const entries = await read(this.store, places);
    const memberCount = head?.record.memberCount ?? 0;
    return entries.map((entry) => {
      const notifications = entry && notificationsOf(entry.record, this.now());
      return notificationLevel({ group: { memberCount }, ...notifications }, this.now());
    });
  }
}
