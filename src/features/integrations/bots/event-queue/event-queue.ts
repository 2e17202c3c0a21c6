import type { Caller, EventBody } from '../../../../chat/context/types.js';
import { isRefusal } from '../../../../chat/errors/chat-error.js';
import { UnreadablePack, isOfOneConversation } from '../../../../chat/errors/unreadable-pack.js';
import { callerProfile } from '../../../../chat/people/account-lookup.js';
import { optimistically } from '../../../../chat/store-access/optimistic.js';
import { readRow, readRows } from '../../../../chat/store-access/read-rows.js';
import { deleteRows, tryTransact, type Transaction } from '../../../../chat/store-access/transaction.js';
import type { RowOf } from '../../../../chat/tables/table.js';
import { tables } from '../../../../chat/tables/tables.js';
import type { ButtonPress } from '../../../../model/content/interactions.js';
import { ifMember } from '../accounts/if-member.js';
import { botEventTables, type BotEventRecord, type QueuedEventRecord } from './bot-event-tables.js';
import { EventFinder, sinceOf, type FinderDependencies } from './event-finder.js';
import type { EventLoss, EventLosses } from './event-losses.js';
import { HeldEvents } from './held-events.js';
import { readEvent, type BotEvent, type ReadEventDependencies } from './read-event.js';

/** With this many unconfirmed events of a token, no more are queued. */
export const maxUnconfirmed = 200;
const batchSize = 50;
const cursorsPerCommit = 200;
/** Milliseconds after which any connection can take an unconfirmed event, unless its connection renews the lease. */
const leaseTime = 5_000;
const renewalAge = 1_000;
/** Milliseconds until a conversation that could not be read is tried again. */
const unreadablePause = 60_000;
/** The attempt at which an event that the server fails to send is reported. */
const lastAttempt = 2;

export type QueueDependencies = FinderDependencies &
  ReadEventDependencies & { readonly eventLosses: EventLosses };

type EventRow = RowOf<typeof botEventTables.event>;

/**
 * One connection's end of a token's queue. A commit moves a cursor and stores the events that it passes, and the connection
 * whose commit succeeds sends them. They stay stored until they are confirmed.
 */
export class EventQueue {
  /** The first parts of the keys of the token's rows. */
  private readonly token: readonly [accountId: string, sessionId: string];
  private readonly finder: EventFinder;
  private readonly held: HeldEvents;
  /** The conversations that may have news, in the order of their turns. */
  private readonly changed = new Set<string>();
  /** When to try again, by conversation. */
  private readonly unreadable = new Map<string, number>();
  private mayHavePresses = true;
  private needsScan = true;

  constructor(
    private readonly parts: QueueDependencies,
    private readonly bot: Caller,
    private readonly onLoss?: (loss: EventLoss) => void,
  ) {
    this.token = [bot.accountId, bot.sessionId];
    this.finder = new EventFinder(parts, bot);
    this.held = new HeldEvents(parts.context.now);
  }

  /** A token's first connection starts at the present. `onStarted` is called before any loss is reported. */
  async start(onStarted?: (isResumed: boolean) => void): Promise<void> {
    const { context, eventLosses } = this.parts;
    const queue = botEventTables.queue.at(...this.token);
    if (await readRow(context.store, queue)) return onStarted?.(true);
    const loss = await eventLosses.lossByRestore(this.bot);
    const cursors = await this.finder.cursorsAtPresent();
    for (let at = 0; at <= cursors.length; at += cursorsPerCommit) {
      const some = cursors.slice(at, at + cursorsPerCommit);
      const write = (tx: Transaction): void => {
        tx.check(queue, undefined);
        for (const [id, cursor] of some) tx.put(botEventTables.cursor.at(...this.token, id), cursor);
        if (some.length < cursorsPerCommit) tx.put(queue, {});
      };
      await optimistically<unknown>(async () => (await this.commit(write)) || readRow(context.store, queue));
    }
    onStarted?.(false);
    if (loss) await this.report(loss);
  }

  /** Takes the events of the bot's subscription, which only say where to look. */
  notice(body: EventBody): void {
    if (body.type === 'listChanged' && body.list === 'presses') this.mayHavePresses = true;
    else if ('message' in body) this.changed.add(body.message.conversationId);
    else if (body.type === 'conversation') this.changed.add(body.conversation.id);
    else if ('conversationId' in body && body.conversationId !== undefined)
      this.changed.add(body.conversationId);
    else if (body.type === 'resync') this.needsScan = true;
  }

  /** Call this when an event was sent. */
  hold(event: QueuedEventRecord): void {
    this.held.add(event);
  }

  /**
   * The next events to send, overdue ones first. Undefined: there is nothing to do for now. Renews the leases of the held events,
   * so call it every few seconds, but only when the bot is known to have read them.
   */
  async take(): Promise<readonly QueuedEventRecord[] | undefined> {
    const { store, now } = this.parts.context;
    const rows = (await readRows(store, botEventTables.event.range(...this.token))).toSorted(
      (a, b) => a.revision - b.revision || a.record.position - b.record.position,
    );
    const { held } = this;
    const open = rows.filter(({ record }) => !record.givenUp);
    held.keepOnly(open.map(({ record }) => record));
    const where = (test: (event: QueuedEventRecord) => boolean): EventRow[] =>
      open.filter(({ record }) => test(record)).slice(0, maxUnconfirmed);
    // Without a handler, Slack's libraries confirm no command or press.
    const spent = where(
      ({ id, type, attempt }) =>
        held.isIgnored(id) && (attempt > 0 || type === 'command' || type === 'press'),
    );
    if (spent.length > 0) {
      await this.giveUp(spent);
      return [];
    }
    // The clock of the last node may have been ahead.
    const age = ({ sendTime }: QueuedEventRecord): number => Math.abs(now() - sendTime);
    const overdue = where((event) =>
      held.has(event.id) ? held.isIgnored(event.id) : age(event) >= leaseTime,
    );
    if (overdue.length > 0) return this.rewrite(overdue, ({ attempt }) => ({ attempt: attempt + 1 }));
    const own = where(({ id }) => held.has(id));
    if (own.some(({ record }) => age(record) >= renewalAge)) await this.rewrite(own, () => ({}));
    if (open.length >= maxUnconfirmed) return undefined;
    try {
      return await this.takeNew(
        rows.map(({ record }) => record),
        Math.min(batchSize, maxUnconfirmed - open.length),
      );
    } catch (error) {
      this.needsScan = true;
      throw error;
    }
  }

  /** What the bot may see of an event now. Undefined: nothing, or it was taken back. */
  async read(event: QueuedEventRecord): Promise<BotEvent | undefined> {
    const found = await readEvent(this.parts, this.bot, event);
    if (event.type === 'command' && found?.type === 'message' && found.message?.editTime === undefined)
      await this.report({ reason: 'command_expired', conversationId: event.conversationId, events: [event] });
    return found;
  }

  /**
   * For an event that could not be read or converted. It is taken again when its lease ends, and does not hold up the others.
   * A pack may come back, so its events are never given up.
   */
  async fail(event: QueuedEventRecord, cause: unknown): Promise<void> {
    const loss = { conversationId: event.conversationId, events: [event], cause };
    if (event.attempt < lastAttempt) return;
    if (!(cause instanceof UnreadablePack)) {
      await this.report({ ...loss, reason: 'internal_error' });
      await this.remove([event]);
    } else if (!this.unreadable.has(event.conversationId)) await this.delay(loss);
  }

  async report(loss: EventLoss): Promise<void> {
    this.onLoss?.(loss);
    await this.parts.eventLosses.report(this.bot, loss);
  }

  async confirm(events: readonly BotEventRecord[]): Promise<void> {
    for (const { id } of events) this.held.confirm(id);
    await this.remove(events);
  }

  /** A press stays for the bot's hooks and other tokens, unless it has done its job by opening a link. */
  private async giveUp(rows: readonly EventRow[]): Promise<void> {
    const presses = await this.parts.presses.list(this.bot);
    const kept = rows.filter(({ record }) =>
      presses.some(({ id, button }) => id === record.id && !button.url),
    );
    const lost = rows
      .filter((row) => row.record.type !== 'press' || kept.includes(row))
      .map(({ record }) => record);
    for (const conversationId of new Set(lost.map((event) => event.conversationId))) {
      const events = lost.filter((event) => event.conversationId === conversationId);
      await this.report({ reason: 'unacknowledged', conversationId, events });
    }
    if (kept.length > 0) await this.rewrite(kept, () => ({ givenUp: true }));
    await this.remove(rows.filter((row) => !kept.includes(row)).map(({ record }) => record));
  }

  private async remove(events: readonly BotEventRecord[]): Promise<void> {
    if (events.length === 0) return;
    const pressIds = events.filter(({ type }) => type === 'press').map(({ id }) => id);
    if (pressIds.length > 0) await this.parts.presses.confirm(this.bot, pressIds);
    await deleteRows(
      this.parts.context.store,
      events.map(({ id }) => botEventTables.event.at(...this.token, id)),
    );
  }

  private async takeNew(
    queued: readonly QueuedEventRecord[],
    room: number,
  ): Promise<readonly QueuedEventRecord[] | undefined> {
    if (this.needsScan) {
      this.needsScan = false;
      this.mayHavePresses = true;
      for (const id of await this.finder.conversationIds()) this.changed.add(id);
    }
    // A token that only reads must not take presses from one that can answer.
    if (this.mayHavePresses && this.bot.scope !== 'read') {
      this.mayHavePresses = false;
      const waiting = new Map((await this.parts.presses.list(this.bot)).map((press) => [press.id, press]));
      await this.remove(
        queued.filter(({ id, givenUp }) => givenUp && !waiting.has(id)).slice(0, maxUnconfirmed),
      );
      for (const { id } of queued) waiting.delete(id);
      const presses = [...waiting.values()];
      if (presses.length > 0) return this.takePresses(presses.slice(0, room));
    }
    for (const [id, time] of this.unreadable)
      if (time <= this.parts.context.now() && this.unreadable.delete(id)) this.changed.add(id);
    for (const id of this.changed) {
      this.changed.delete(id);
      const events = await ifMember(this.takeFrom(id, room)).catch(async (cause: unknown) => {
        // The log has moved on since its head was read.
        if (isRefusal(cause, 'CHANGES_NOT_KEPT')) return [];
        if (!isOfOneConversation(cause)) throw cause;
        if (!this.unreadable.has(id)) await this.delay({ conversationId: id, events: [], cause });
        return undefined;
      });
      if (!events) continue;
      this.changed.add(id);
      return events;
    }
    return undefined;
  }

  private async delay(loss: Omit<EventLoss, 'reason'>): Promise<void> {
    await this.report({ ...loss, reason: 'delayed' });
    this.unreadable.set(loss.conversationId, this.parts.context.now() + unreadablePause);
  }

  private async takePresses(presses: readonly ButtonPress[]): Promise<readonly QueuedEventRecord[]> {
    this.mayHavePresses = true;
    const events = presses.map(({ id, conversationId, seq, accountId, pressTime: time }): BotEventRecord => ({
      id,
      type: 'press',
      conversationId,
      seq,
      accountId,
      emoji: '',
      time,
    }));
    return this.claim(events, (tx) => {
      for (const { id } of events) tx.check(botEventTables.event.at(...this.token, id), undefined);
    });
  }

  private async takeFrom(id: string, room: number): Promise<readonly QueuedEventRecord[] | undefined> {
    const place = botEventTables.cursor.at(...this.token, id);
    const stored = await readRow(this.parts.context.store, place);
    const access = await this.parts.accesses.require(this.bot, id);
    const cursor =
      stored?.record.since === sinceOf(access) ? stored.record : await this.finder.cursorAtJoining(access);
    const found = await this.finder.next(access, cursor, room);
    if (!found) return undefined;
    if (found.hasGap) await this.report({ reason: 'changes_skipped', conversationId: id, events: [] });
    return this.claim(found.events, (tx) => {
      tx.check(place, stored);
      tx.put(place, found.cursor);
      for (const difference of found.differences ?? []) {
        if (difference.seen) tx.put(difference.place, difference.seen);
        else tx.delete(difference.place);
      }
    });
  }

  private async rewrite(
    rows: readonly EventRow[],
    change: (event: QueuedEventRecord) => Partial<QueuedEventRecord>,
  ): Promise<readonly QueuedEventRecord[]> {
    const events = rows.map(({ record }) => ({ ...record, ...change(record) }));
    return this.claim(events, (tx) => {
      for (const row of rows) tx.check(row, row);
    });
  }

  /** Stores the events in one commit with the checks and writes of `prepare`. Empty if another connection was faster. */
  private async claim(
    events: readonly BotEventRecord[],
    prepare: (tx: Transaction) => void,
  ): Promise<readonly QueuedEventRecord[]> {
    const sendTime = this.parts.context.now();
    const queued = events.map((event, position) => ({
      attempt: 0,
      givenUp: false,
      ...event,
      sendTime,
      position,
    }));
    const isClaimed = await this.commit((tx) => {
      prepare(tx);
      for (const event of queued) tx.put(botEventTables.event.at(...this.token, event.id), event);
    });
    return isClaimed ? queued : [];
  }

  /** Leaves no row behind a deleted account. */
  private async commit(work: (tx: Transaction) => void): Promise<boolean> {
    const { store } = this.parts.context;
    const { accountId } = this.bot;
    const { ok } = await tryTransact(store, async (tx) => {
      tx.check(tables.profile.at(accountId), await callerProfile(store, accountId));
      work(tx);
      tx.useReserve();
    });
    return ok;
  }
}
