import type { Signal } from '../../model/signal.js';
import type { BlockCache } from '../blocking/block-cache.js';
import { yieldToEventLoop } from '../concurrency/yield-to-event-loop.js';
import type { ChatContext } from '../context/chat-context.js';
import { isGroupId } from '../context/ids.js';
import type { Caller, Presence, Privacy, Typing, EventBody } from '../context/types.js';
import type { Feed } from '../delivery/feed.js';
import { ChatError } from '../errors/chat-error.js';
import type { Accesses } from '../membership/access.js';
import { isBlocking } from '../membership/direct-heads.js';
import { maxPageSize } from '../pagination/pagination.js';
import type { PrivacyStore } from '../people/privacy-store.js';
import { read } from '../store-access/read-rows.js';
import { tables } from '../tables/tables.js';
import type { LiveShare, Present, SignalEvent } from './live-signals.js';
import { PresenceWatches } from './presence-watches.js';

/** Milliseconds for which a person counts as active after using a client. */
const activeFor = 300_000;
/** Milliseconds for which a person counts as there: clients report every two minutes that they are being used. */
export const inUseFor = 150_000;
/** Milliseconds for which a person counts as connected after the last check of open streams. */
const connectedFor = 60_000;
/** Milliseconds between checks of open streams. */
const interval = 5_000;
/** Number of checks between two reports of who has come or gone. */
const checksPerReport = 4;
/** Tell other nodes again when their information expires within this many milliseconds. */
const ahead = 30_000;
/** Maximum size of a group whose members see who is typing, because each signal goes to all of them. */
const mostMembers = 200;

/** Times on the monotonic clock. */
type Seen = { readonly activeUntil: number; readonly connectedUntil: number };

/**
 * Knows who is online and who is typing. Each node tells the others about the people connected to it, again
 * and again. Information that is not repeated expires: people on a node that dies or is cut off go offline
 * within a minute.
 */
export class PresenceTracker {
  /** People connected to this node or another one, by account id. */
  private readonly seen = new Map<string, Seen>();
  /** What other nodes were last told about the people connected here. */
  private readonly told = new Map<string, Seen>();
  /** Until when people who have used a client here count as active. */
  private readonly used = new Map<string, number>();
  private readonly watches = new PresenceWatches();
  private checks = 0;
  private looking: NodeJS.Timeout | undefined;

  constructor(
    private readonly context: Pick<ChatContext, 'elapsed' | 'store'>,
    private readonly feed: Feed,
    private readonly accesses: Accesses,
    private readonly privacies: PrivacyStore,
    private readonly blocks: BlockCache,
    /** Sends signals to the other nodes. Never throws; signals may get lost. */
    private readonly share: (share: LiveShare) => void,
    private readonly signalEvent: SignalEvent,
  ) {}

  start(): void {
    this.looking ??= setInterval(() => this.look(), interval);
    this.looking.unref();
  }

  close(): void {
    clearInterval(this.looking);
  }

  /** Tells the others in a conversation that the caller is typing. Throws CONVERSATION_NOT_FOUND. */
  async typing(caller: Caller, conversationId: string, threadSeq = 0): Promise<void> {
    const { accountId, silenced } = caller;
    const access = await this.accesses.require(caller, conversationId);
    if (silenced) return;
    if (access.kind === 'group' && access.head.memberCount > mostMembers) return;
    // If one of them blocks the other, neither can see the other typing.
    if (access.kind === 'direct' && access.head.readable.some(isBlocking)) return;
    const privacy = (await this.privacies.of([accountId])).get(accountId);
    if (privacy?.hideTyping) return;
    const username =
      access.kind === 'group' ? access.member.username : (access.info.memberNames[access.self] ?? '');
    const typing = { conversationId, accountId, username, ...(threadSeq > 0 && { threadSeq }) };
    this.share({ present: [], typing: [typing] });
    await this.tell(typing);
  }

  /** Delivers a signal through all nodes. The caller has checked who may send it. */
  async spread(signal: Signal): Promise<void> {
    this.share({ present: [], typing: [], signals: [signal] });
    await this.whisper(signal, this.signalEvent(signal), signal.toAccountId);
  }

  /** Call this when the caller uses a client: it counts as active for the next 5 minutes. */
  active({ accountId }: Caller): void {
    this.used.set(accountId, this.context.elapsed() + activeFor);
  }

  /** Whether the person is using a client, as far as clients report it. */
  isInUse(accountId: string): boolean {
    const now = this.context.elapsed();
    const { activeUntil = 0, connectedUntil = 0 } = this.seen.get(accountId) ?? {};
    return connectedUntil > now && activeUntil - activeFor > now - inUseFor;
  }

  /** The people among these who have an app open, and do not hide their presence. */
  async connected(accountIds: readonly string[]): Promise<readonly string[]> {
    const now = this.context.elapsed();
    const there = accountIds.filter(
      (id) => this.feed.isLive(id) || (this.seen.get(id)?.connectedUntil ?? 0) > now,
    );
    const privacies = await this.privacies.of(there);
    return there.filter((id) => privacies.get(id)?.hidePresence === false);
  }

  /**
   * One state for each id, in the same order. People who block the caller appear offline. Throws
   * PROFILES_TOO_MANY.
   */
  async presence(caller: Caller, accountIds: readonly string[]): Promise<readonly Presence[]> {
    if (accountIds.length > maxPageSize) throw new ChatError('PROFILES_TOO_MANY');
    // Every client asks every few seconds: what the feed has brought is enough.
    return this.states(accountIds, async (there) => this.blocks.blocking(caller.accountId, there));
  }

  /**
   * The same. `reported`: the caller has a live stream here, which reports changes for the next 3 minutes.
   */
  async watch(caller: Caller, accountIds: readonly string[]) {
    const states = await this.presence(caller, accountIds);
    // Reports go to all streams of an account, and would tell a bot's other tokens whom it meets elsewhere.
    const reported = caller.reach !== 'all' && this.feed.isLive(caller.accountId);
    if (reported) this.watches.add(caller.accountId, accountIds, this.context.elapsed());
    return { states, reported };
  }

  /** `blocking`: which of those who are there block the person who asks. */
  private async states(
    accountIds: readonly string[],
    blocking: (there: readonly string[]) => Promise<ReadonlySet<string>>,
  ): Promise<readonly Presence[]> {
    const now = this.context.elapsed();
    const there = accountIds.filter((id) => (this.seen.get(id)?.connectedUntil ?? 0) > now);
    const privacies = await this.privacies.of(there);
    const hidden = await blocking(there);
    return accountIds.map((id) => {
      const isHidden = privacies.get(id)?.hidePresence !== false || hidden.has(id);
      return isHidden ? 'offline' : stateOf(this.seen.get(id), now);
    });
  }

  /** Those of these people who are active and visible to the caller, most recently active first. */
  async online(caller: Caller, accountIds: readonly string[], most: number): Promise<readonly string[]> {
    const now = this.context.elapsed();
    const activeUntil = (id: string) => this.seen.get(id)?.activeUntil ?? 0;
    const active = accountIds
      .filter((id) => activeUntil(id) > now)
      .sort((a, b) => activeUntil(b) - activeUntil(a));
    const shown: string[] = [];
    for (let at = 0; at < active.length && shown.length < most; at += maxPageSize) {
      const part = active.slice(at, at + maxPageSize);
      const states = await this.states(part, async (there) => this.blocking(caller.accountId, there));
      shown.push(...part.filter((_, i) => states[i] === 'active'));
    }
    return shown.slice(0, most);
  }

  async privacy(caller: Caller): Promise<Privacy> {
    return this.privacies.get(caller);
  }

  /** Undefined fields stay as they are. */
  async setPrivacy(
    caller: Caller,
    change: { readonly [K in keyof Privacy]?: Privacy[K] | undefined },
  ): Promise<Privacy> {
    return this.privacies.set(caller, change);
  }

  /** Takes over what another node has sent. */
  receive({ present, typing, signals = [] }: LiveShare): void {
    const now = this.context.elapsed();
    for (const { accountId, ...one } of present) {
      this.note(accountId, {
        activeUntil: now + Math.min(one.activeFor, activeFor),
        connectedUntil: now + Math.min(one.connectedFor, connectedFor),
      });
    }
    // Signals may get lost.
    this.tellEach(typing, signals.length > 0).catch(() => undefined);
    for (const signal of signals)
      this.whisper(signal, this.signalEvent(signal), signal.toAccountId).catch(() => undefined);
  }

  /** Checks who is connected here, tells other nodes what is new to them, and removes expired information. */
  look(): void {
    const now = this.context.elapsed();
    const present: Present[] = [];
    for (const accountId of this.feed.liveAccounts()) {
      const activeUntil = this.used.get(accountId) ?? 0;
      const seen = { activeUntil, connectedUntil: now + connectedFor };
      this.note(accountId, seen);
      const told = this.told.get(accountId);
      const isBack = activeUntil > now && (told?.activeUntil ?? 0) <= now;
      if (told && told.connectedUntil > now + ahead && !isBack) continue;
      this.told.set(accountId, seen);
      present.push({
        accountId,
        activeFor: Math.max(0, Math.round(activeUntil - now)),
        connectedFor,
      });
    }
    if (present.length > 0) this.share({ present, typing: [] });
    for (const map of [this.seen, this.told]) {
      for (const [id, { connectedUntil }] of map) if (connectedUntil <= now) map.delete(id);
    }
    for (const [id, until] of this.used) if (until <= now) this.used.delete(id);
    this.checks += 1;
    // Reports may get lost.
    if (this.checks % checksPerReport === 0) this.report(now).catch(() => undefined);
  }

  /** Tells those who watch people on this node who of them has come or gone. */
  private async report(now: number): Promise<void> {
    const current = Array.from(this.seen, ([id, seen]) => [id, stateOf(seen, now)] as const);
    for (const [watcher, accountIds] of this.watches.changes(current, this.feed.takeAltered(), now)) {
      // Nobody looks at the screen of somebody who is away. Clients ask again when it is used.
      if (stateOf(this.seen.get(watcher), now) !== 'active') continue;
      await yieldToEventLoop();
      const states = await this.states(accountIds, async (there) => this.blocks.blocking(watcher, there));
      this.feed.whisperTo(watcher, { type: 'presence', accountIds, states });
    }
  }

  /** A person with several devices is as active as the most active one. */
  private note(accountId: string, { activeUntil, connectedUntil }: Seen): void {
    const before = this.seen.get(accountId);
    this.seen.set(accountId, {
      activeUntil: Math.max(activeUntil, before?.activeUntil ?? 0),
      connectedUntil: Math.max(connectedUntil, before?.connectedUntil ?? 0),
    });
  }

  /** Only an idle subscriber gets typing, so signals that arrive together leave it a turn of the event loop each. */
  private async tellEach(typing: readonly Typing[], afterSignals: boolean): Promise<void> {
    for (const [i, one] of typing.entries()) {
      if (afterSignals || i > 0) await yieldToEventLoop();
      await this.tell(one);
    }
  }

  private async tell(typing: Typing): Promise<void> {
    await this.whisper(typing, { type: 'typing', typing }, undefined);
  }

  /** Leaves out people who block the sender. `to`: one member; '': all; undefined: all but the sender. */
  private async whisper(
    { conversationId, accountId }: Pick<Typing, 'conversationId' | 'accountId'>,
    body: EventBody,
    to: string | undefined,
  ): Promise<void> {
    const isMeant = (id: string) => (to === undefined ? id !== accountId : to === '' || id === to);
    const others = isGroupId(conversationId) ? this.feed.liveMembers(conversationId, accountId) : [];
    const meant = others.filter(isMeant);
    // Typing is too frequent to read a row for each member.
    const blocking = await (body.type === 'typing'
      ? this.blocks.blocking(accountId, meant)
      : this.blocking(accountId, meant));
    this.feed.whisper(conversationId, (id) => isMeant(id) && !blocking.has(id), body);
  }

  /** Which of these people block this account. */
  private async blocking(accountId: string, people: readonly string[]): Promise<ReadonlySet<string>> {
    const rows = await read(
      this.context.store,
      people.map((id) => tables.block.at(id, accountId)),
    );
    return new Set(people.filter((_, i) => rows[i]));
  }
}

function stateOf(seen: Seen | undefined, now: number): Presence {
  if (!seen || seen.connectedUntil <= now) return 'offline';
  return seen.activeUntil > now ? 'active' : 'away';
}
