import { setTimeout as delay } from 'node:timers/promises';
import { backOffDelay } from '../../platform/retry/back-off.js';
import { StoreError } from '../../storage/kv/store-error.js';
import type { Change, ChangeBatch } from '../../storage/kv/store.js';
import type { BlockCache } from '../blocking/block-cache.js';
import type { ChatContext } from '../context/chat-context.js';
import { isGroupId } from '../context/ids.js';
import type { EventBody } from '../context/types.js';
import type { ListenerAccess } from '../membership/access.js';
import type { GroupPeople } from '../membership/group-people.js';
import { MessageUpdates } from '../message-views/message-updates.js';
import type { PrivacyStore } from '../people/privacy-store.js';
import { everything, type Readable } from '../tables/readable-ranges.js';
import { tables, type HeadRecord } from '../tables/tables.js';
import { partitions } from '../tables/partitions.js';
import { partitionOf, type Partition } from '../tables/partition-of.js';
import { decodeThreadChange } from '../threads/thread-events.js';
import { showsThreads } from '../threads/threads.js';
import type { ChangeEvents } from './change-events.js';
import { FeedBodies } from './feed-bodies.js';
import {
  decodeChange,
  groupEntryOf,
  headsWithBlocks,
  isLogRow,
  withoutDeletedRuns,
  type FeedChange,
} from './feed-change.js';
import { FeedListeners, Offers, type FeedListener } from './feed-listeners.js';
import { mayEndAccess } from './may-end-access.js';

const retryDelays = [50, 200, 1_000] as const;

/**
 * Follows the store's change feed once for the whole node and passes each change to the subscribers
 * concerned. The feed may lag behind the store, so it cannot prove that something does not exist.
 */
export class Feed {
  /** All changes up to this revision have been passed on. */
  revision = 0;
  private readonly byAccount = new FeedListeners();
  private readonly bots = new Set<FeedListener>();
  private readonly byConversation = new FeedListeners();
  /** All listeners, with the conversations that they have joined. */
  private readonly joined = new Map<FeedListener, Map<string, ListenerAccess> | undefined>();
  readonly bodies: FeedBodies;
  private readonly stopping = new AbortController();
  private running: Promise<void> | undefined;
  private altered = new Set<string>();

  constructor(
    private readonly context: ChatContext,
    readonly events: ChangeEvents,
    private readonly people: GroupPeople,
    private readonly blocks: BlockCache,
    private readonly privacies: PrivacyStore,
    /** Without an id, any session may have ended. */
    private readonly onSessionEnded: (sessionId?: string) => void,
    /** Called at least once for each conversation that a commit changes; undefined: any may have changed. */
    private readonly onConversation: (id: string | undefined) => void = () => undefined,
    /** Called for each commit, after the subscribers; undefined: some were missed. */
    private readonly onBatch: (batch: ChangeBatch | undefined, onlyMessages?: boolean) => void = () =>
      undefined,
  ) {
    this.bodies = new FeedBodies(context.store, people, () => this.revision);
  }

  /** Idempotent. */
  async start(): Promise<void> {
    if (this.running) return;
    this.revision = (await this.context.store.read([])).revision;
    this.running = this.follow();
  }

  async close(): Promise<void> {
    this.stopping.abort();
    await this.running;
  }

  add(accountId: string, listener: FeedListener): void {
    this.byAccount.put(accountId, listener);
    this.joined.set(listener, undefined);
    if (listener.homeId !== undefined) this.bots.add(listener);
  }

  /**
   * Passes the conversation's changes to a listener from now on. Does nothing if the listener was removed.
   * `part`: what the listener may read; ignored if the feed has brought something newer.
   */
  join(conversationId: string, listener: FeedListener, part: ListenerAccess = wholeConversation): void {
    if (!this.joined.has(listener)) return;
    const parts = this.joined.get(listener);
    const known = parts?.get(conversationId);
    if (known && known.revision > part.revision) return;
    this.byConversation.put(conversationId, listener);
    if (parts) parts.set(conversationId, part);
    else this.joined.set(listener, new Map([[conversationId, part]]));
  }

  /**
   * Stops passing a conversation's changes to a listener that left at `revision`. Does nothing if it has
   * joined again since. Returns whether the listener was in the conversation until now.
   */
  leave(conversationId: string, listener: FeedListener, revision: number): boolean {
    const parts = this.joined.get(listener);
    const part = parts?.get(conversationId);
    if (!parts || !part || part.revision > revision) return false;
    // Keep the entry, so that a concurrent read from before the departure can't add the listener again.
    parts.set(conversationId, { revision, readable: [], gone: true });
    if (part.gone) return false;
    this.byConversation.take(conversationId, listener);
    listener.drop(conversationId);
    return true;
  }

  /** What a listener may read of a conversation that it has joined. */
  readable(conversationId: string, listener: FeedListener): Readable {
    return this.joined.get(listener)?.get(conversationId)?.readable ?? [];
  }

  /** Undefined if the listener has not joined the conversation, or has left it. */
  part(conversationId: string, listener: FeedListener): ListenerAccess | undefined {
    const part = this.joined.get(listener)?.get(conversationId);
    return part?.gone ? undefined : part;
  }

  remove(accountId: string, listener: FeedListener): void {
    this.byAccount.take(accountId, listener);
    for (const conversationId of this.joined.get(listener)?.keys() ?? []) {
      this.byConversation.take(conversationId, listener);
    }
    this.joined.delete(listener);
    this.bots.delete(listener);
  }

  /** Number of open subscriptions of an account on this node. */
  count(accountId: string): number {
    return this.byAccount.all(accountId).length;
  }

  /** Accounts that are online through this node. An account can occur several times. */
  *liveAccounts(): Generator<string> {
    for (const { liveAccount } of this.joined.keys()) if (liveAccount !== undefined) yield liveAccount;
  }

  /** Whether an account is online through this node. */
  isLive(accountId: string): boolean {
    return this.byAccount.all(accountId).some(({ liveAccount }) => liveAccount !== undefined);
  }

  /** Accounts whose privacy or blocks may have changed since the last call. */
  takeAltered(): ReadonlySet<string> {
    const { altered } = this;
    this.altered = new Set();
    return altered;
  }

  /** The accounts in a conversation that are online through this node, without `than`. */
  liveMembers(conversationId: string, than: string): readonly string[] {
    const accounts = this.byConversation.all(conversationId).map(({ liveAccount }) => liveAccount);
    return [...new Set(accounts)].filter((id) => id !== undefined && id !== than) as string[];
  }

  /** Sends a short-lived event, such as typing, to the online members of a conversation on this node. */
  whisper(conversationId: string, isFor: (accountId: string) => boolean, body: EventBody): void {
    for (const listener of this.byConversation.all(conversationId)) {
      const { liveAccount } = listener;
      if (liveAccount !== undefined && isFor(liveAccount)) listener.whisper(body);
    }
  }

  /** Sends a short-lived event to an account that is online through this node. */
  whisperTo(accountId: string, body: EventBody): void {
    for (const listener of this.byAccount.all(accountId)) {
      if (listener.liveAccount !== undefined) listener.whisper(body);
    }
  }

  private async follow(): Promise<void> {
    const { signal } = this.stopping;
    const { store, logger } = this.context;
    for (let failures = 0; !signal.aborted; failures += 1) {
      let lost = false;
      try {
        for await (const batch of store.changes(this.revision, { signal })) {
          this.dispatch(withoutDeletedRuns(batch));
          failures = 0;
        }
      } catch (error) {
        const code = error instanceof StoreError ? error.code : undefined;
        if (this.stopping.signal.aborted || code === 'CLOSED') return;
        logger.warn({ err: error }, 'the change feed was interrupted; resuming');
        lost = code !== 'UNAVAILABLE';
      }
      await delay(backOffDelay(failures, retryDelays), undefined, { signal }).catch(() => undefined);
      if (lost) await this.skip();
    }
  }

  /** Continues from the store's current revision. FeedListeners read from the store what they missed. */
  private async skip(): Promise<void> {
    try {
      this.revision = (await this.context.store.read([])).revision;
      this.bodies.clear();
      this.people.clear();
      this.blocks.clear();
      this.privacies.clear();
      this.onSessionEnded();
      this.onConversation(undefined);
      this.onBatch(undefined);
      for (const [listener, parts] of this.joined) {
        // The listener may have joined these conversations again.
        for (const [conversationId, { gone }] of parts ?? []) if (gone) parts?.delete(conversationId);
        listener.reset();
      }
    } catch (error) {
      this.context.logger.warn({ err: error }, 'could not read the change feed from the store');
    }
  }

  private dispatch(batch: ChangeBatch): void {
    const onlyMessages = batch.changes.every(isLogRow);
    if (onlyMessages) this.offerMessages(batch);
    else this.offerAll(batch);
    this.revision = batch.revision;
    this.onBatch(batch, onlyMessages);
  }

  /** Most commits have only messages and heads, and on most nodes nobody listens to them. */
  private offerMessages({ revision, changes }: ChangeBatch): void {
    const offers = new Offers();
    const heads = headsWithBlocks(changes);
    let last: string | undefined;
    for (const change of changes) {
      try {
        const id = partitions.conversation.idOf(change.key) ?? '';
        if (id !== last) this.onConversation(id);
        last = id;
        const decoded = this.byConversation.has(id) && decodeChange(change, { type: 'conversation', id });
        if (decoded) offers.add(this.byConversation.all(id), this.prepare(decoded, heads?.get(id)));
      } catch (error) {
        this.warn(error, revision);
      }
    }
    offers.make(revision);
  }

  private prepare(decoded: FeedChange, head: HeadRecord | undefined): FeedChange {
    if (decoded.type === 'message' || decoded.type === 'deletion') decoded.head = head;
    // A prepared body goes to all listeners, so it must not depend on blocks.
    if (decoded.type === 'message' && !head) decoded.body = this.bodies.knownMessage(decoded);
    return decoded;
  }

  private offerAll({ revision, changes }: ChangeBatch): void {
    const offers = new Offers();
    const updates = new MessageUpdates();
    const act = (change: Change, action: (partition: Partition) => void) => {
      try {
        const partition = partitionOf(change);
        if (partition) action(partition);
      } catch (error) {
        this.warn(error, revision);
      }
    };
    // Apply changes of membership first: people removed by this commit get none of its changes, and people
    // added get all.
    for (const change of changes) {
      if (this.bots.size > 0) this.followCreators(change, revision);
      if (tables.account.has(change.key)) this.followAccount(change, revision);
      if (tables.member.has(change.key))
        act(change, (partition) => this.followMember(change, partition, revision, offers));
    }
    const heads = headsWithBlocks(changes);
    for (const change of changes) {
      this.followRow(change, revision, offers);
      act(change, (partition) => {
        if (partition.type === 'conversation') this.onConversation(partition.id);
        this.followReader(change, offers);
        if (!this.concerns(partition, change)) return;
        if (this.followGroupEntry(change, revision, offers)) return;
        if (this.followReports(change, partition, offers)) return;
        if (partition.type === 'conversation') updates.take(change, partition);
        if (this.followThread(change, partition, offers)) return;
        const decoded = decodeChange(change, partition);
        if (!decoded) return;
        if (decoded.type === 'deletion' && decoded.record.changed) {
          const listeners = this.listeners(partition);
          for (const seq of decoded.record.seqs) {
            const update = updates.add(decoded.conversationId, seq);
            update.head = heads?.get(partition.id);
            offers.add(listeners, update);
          }
          return;
        }
        if (decoded.type === 'info') this.bodies.keep(decoded.conversationId, decoded.record);
        this.prepare(decoded, heads?.get(partition.id));
        const listeners = this.listeners(partition);
        if (decoded.type === 'entry' && !isGroupId(decoded.conversationId)) {
          for (const listener of listeners) this.join(decoded.conversationId, listener);
        }
        offers.add(listeners, decoded);
      });
    }
    // Here, too, only what does not depend on blocks.
    for (const update of updates.all) if (!update.head) update.body = this.bodies.knownUpdate(update);
    offers.make(revision);
  }

  private followCreators(change: Change, revision: number): void {
    try {
      const where = mayEndAccess(change);
      if (where === false) return;
      for (const bot of this.bots) if (where === true || where === bot.homeId) bot.doubt();
    } catch (error) {
      this.warn(error, revision);
    }
  }

  private followAccount(change: Change, revision: number): void {
    try {
      if (change.type !== 'put') return;
      const account = tables.account.decode(change.value);
      this.privacies.follow(account, revision);
      this.altered.add(account.id);
    } catch (error) {
      this.warn(error, revision);
    }
  }

  private followRow(change: Change, revision: number, offers: Offers): void {
    try {
      const event = this.events.of(change, revision);
      if (!event) return;
      const listeners = event.isConversation ? this.byConversation : this.byAccount;
      offers.add(event.to === undefined ? [...this.joined.keys()] : listeners.all(event.to), event.change);
    } catch (error) {
      this.warn(error, revision);
    }
  }

  private warn(error: unknown, revision: number): void {
    this.context.logger.error({ err: error, revision }, 'a change in the feed cannot be read');
  }

  /** Handles a member of a group that was added or removed, or whose role changed. */
  private followMember(
    change: Change,
    { id: conversationId }: Partition,
    revision: number,
    offers: Offers,
  ): void {
    if (change.type === 'delete') return;
    const { accountId, state, readable, role, since, number } = tables.member.decode(change.value);
    for (const listener of this.byAccount.all(accountId)) {
      if (!listener.groups) continue;
      if (state === 'in') {
        this.join(conversationId, listener, { revision, readable, number, moderates: role !== 'member' });
        offers.add([listener], { type: 'member', conversationId });
      } else if (this.leave(conversationId, listener, revision)) {
        // A person who was never a member gets no event.
        if (since > 0) offers.add([listener], { type: 'left', conversationId });
      }
    }
  }

  /**
   * Handles the deletion of a group, which marks the entries of its members. Returns whether the change was
   * of that kind.
   */
  private followGroupEntry(change: Change, revision: number, offers: Offers): boolean {
    const entry = groupEntryOf(change);
    if (!entry || entry.joined) return false;
    const [accountId, conversationId] = tables.groupEntry.partsOf(change.key);
    for (const listener of this.byAccount.all(accountId)) {
      if (this.leave(conversationId, listener, revision))
        offers.add([listener], { type: 'left', conversationId });
    }
    return true;
  }

  /** Only for direct conversations: in a group, each read cursor would go to every member. */
  private followReader({ key }: Change, offers: Offers): void {
    if (!tables.entry.has(key)) return;
    const [accountId, conversationId] = tables.entry.partsOf(key);
    const others = this.byConversation
      .all(conversationId)
      .filter(({ readersFor }) => readersFor !== undefined && readersFor !== accountId);
    offers.add(others, { type: 'reader', conversationId, accountId });
  }

  private followThread(change: Change, partition: Partition, offers: Offers): boolean {
    const found = decodeThreadChange(change);
    if (!found) return false;
    const { conversationId, follower } = found;
    const concerned = (listener: FeedListener) =>
      showsThreads(listener, conversationId) &&
      (follower === undefined || this.part(conversationId, listener)?.number === follower);
    offers.add(this.listeners(partition).filter(concerned), found);
    return true;
  }

  /** Tells moderators that the number of reported messages has changed. */
  private followReports({ key }: Change, { id: conversationId }: Partition, offers: Offers): boolean {
    if (!tables.reported.has(key)) return false;
    const moderators = this.byConversation
      .all(conversationId)
      .filter((listener) => this.joined.get(listener)?.get(conversationId)?.moderates);
    offers.add(moderators, { type: 'member', conversationId });
    return true;
  }

  private concerns({ type, id }: Partition, change: Change): boolean {
    const { key } = change;
    if (type === 'user') {
      if (tables.block.has(key)) {
        this.blocks.forget(id);
        this.altered.add(id);
      }
      // This is how a node learns that a session in its cache was ended on another node.
      if (change.type === 'delete' && tables.session.has(key))
        this.onSessionEnded(tables.session.partsOf(key)[1]);
      return this.byAccount.has(id);
    }
    if (tables.info.has(key)) this.bodies.forget(id);
    if (tables.person.has(key)) this.people.forget(...tables.person.partsOf(key));
    return this.byConversation.has(id);
  }

  private listeners({ type, id }: Partition): readonly FeedListener[] {
    return (type === 'user' ? this.byAccount : this.byConversation).all(id);
  }
}

const wholeConversation: ListenerAccess = { revision: 0, readable: everything };
