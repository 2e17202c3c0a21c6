import { threadCountsOf } from '../../model/threads.js';
import { yieldToEventLoop } from '../concurrency/yield-to-event-loop.js';
import type { ChatContext } from '../context/chat-context.js';
import { isGroupId } from '../context/ids.js';
import type { Caller, EventBody } from '../context/types.js';
import type { ConversationStore } from '../conversations/conversation-store.js';
import { UnreadablePack, unlessUnreadable } from '../errors/unreadable-pack.js';
import { accessIn, type Access, type Accesses } from '../membership/access.js';
import { entryAt } from '../membership/conversation-entries.js';
import { annotationQueries, decodeAnnotations } from '../message-log/annotations.js';
import type { ChangeEntry } from '../message-log/change-entries.js';
import { changesSince } from '../message-log/change-log.js';
import { readMessage, readMessages } from '../message-log/message-log.js';
import type { MessageViews } from '../message-views/message-views.js';
import { readSnapshot } from '../store-access/read-rows.js';
import { isImported } from '../tables/imported-id.js';
import { isReadable } from '../tables/readable-ranges.js';
import { tables, type InfoRecord } from '../tables/tables.js';

const pageSize = 200;
const maxHidden = 1_000;
/** Number of changed messages per read. */
const changedTogether = 50;

/** An event for a subscriber. `seq`: number of the message that it delivers, if any. */
export type Step = { readonly body: EventBody; readonly seq?: number };

/**
 * `until`: the revision up to which events are wanted; the store has reached it. `changes`, `personal`, `threads`: as in
 * `SubscribeRequest`.
 */
type Wanted = {
  readonly until: number;
  readonly changes: boolean;
  readonly personal: boolean;
  readonly threads?: boolean;
};

/**
 * Tells the feed that the member had left the group by this revision. A feed that lags would deliver the messages behind
 * those that are skipped here (G5). True if the feed did not know it, and so will not report it.
 */
type Leave = (revision: number) => boolean;

/** Reads from the store what happened in a conversation between two revisions. */
export class CatchUp {
  constructor(
    private readonly context: ChatContext,
    private readonly conversations: ConversationStore,
    private readonly accesses: Accesses,
    private readonly views: MessageViews,
  ) {}

  /**
   * Yields the events after revision `base` (or after the message `seq`) up to and including `until`. The
   * feed delivers later ones, and no message may be delivered twice (G5).
   */
  async *run(
    caller: Caller,
    id: string,
    { base, seq }: { readonly base: number; readonly seq: number | undefined },
    { until, changes, personal, threads = false }: Wanted,
    leave: Leave,
  ): AsyncGenerator<Step> {
    const { accountId } = caller;
    const group = isGroupId(id);
    const { rows, revision: readAt } = await readSnapshot(this.context.store, [
      await this.accesses.queries(accountId, id),
      entryAt(accountId, id),
      tables.hidden.range(accountId, id).first(maxHidden),
      group ? tables.reported.at(id) : undefined,
    ]);
    const [about, entry, hidden, reported] = rows;
    const access = accessIn(accountId, id, about);
    // A person who was never a member gets no event.
    const [, , member] = about;
    const wasIn = !member || member.record.since > 0;
    if (!access && group) leave(readAt);
    if (!access && group && wasIn) yield left(id);
    if (!access || !entry) return;
    // The first message that the member may read. The member may have joined after `until`; then the feed
    // reports it.
    const since = access.kind === 'group' ? access.member.since : 1;
    const opened = access.memberRevision <= until || !(await this.isNew(id, since, until));
    const hasReturned = base > 0 && access.kind === 'group' && access.member.turn > 1;
    if (!opened) {
      if (group && leave(until)) yield left(id);
      // A later change of the membership can keep the feed delivering behind what is skipped.
      if (hasReturned) yield { body: { type: 'resync', conversationId: id } };
      return;
    }
    if (access.memberRevision > base) yield* this.membership(caller, access);
    else if (
      reported &&
      reported.revision > base &&
      access.kind === 'group' &&
      access.member.role !== 'member'
    )
      yield* await this.conversation(caller, id);
    if (seq !== undefined && seq > access.head.seq) {
      yield { body: { type: 'resync', conversationId: id } };
      return;
    }
    const missed = await this.firstNew(access, base, seq);
    // Somebody who has left and returned meanwhile may have a copy that lacks messages from before the return.
    if (hasReturned && missed < since) yield { body: { type: 'resync', conversationId: id } };
    const first = Math.max(missed, since);
    if (access.headRevision > base)
      yield* this.changesBefore(accountId, access, first, { base, until, changes, personal });
    if (entry.revision > base) {
      if (hidden.length === maxHidden) yield { body: { type: 'resync', conversationId: id } };
      const seqs = hidden
        .filter(({ revision }) => revision > base && revision <= until)
        .map(({ parts: [, , hiddenSeq] }) => hiddenSeq)
        .filter((hiddenSeq) => hiddenSeq < first);
      yield* deleted(id, seqs, false);
      const { readSeq, notifications, notificationsUntil, marked, sectionTime, markVersion } = entry.record;
      if (
        notifications !== '' ||
        notificationsUntil > 0 ||
        markVersion ||
        (personal && (marked !== '' || sectionTime > 0))
      )
        yield* await this.conversation(caller, id);
      if (readSeq > 0 && entry.revision <= until) {
        yield { body: { type: 'read', conversationId: id, readSeq } };
      }
    }
    if (threads && access.head.threadTurn > 0) yield* await this.threads(caller, id);
    yield* this.messages(accountId, access, first, until, leave);
  }

  /** An event with the conversation as the caller sees it. Empty if the caller may not see it. */
  async conversation(caller: Caller, id: string): Promise<Step[]> {
    const conversation = await this.conversations.find(caller, id);
    return conversation ? [{ body: { type: 'conversation', conversation } }] : [];
  }

  /** The events after any threads of a conversation may have changed. Empty if it has never had one. */
  async threads(caller: Caller, conversationId: string): Promise<Step[]> {
    const conversation = await this.conversations.find(caller, conversationId);
    if (!conversation || !threadCountsOf(conversation)) return [];
    return [
      { body: { type: 'conversation', conversation } },
      { body: { type: 'threadsStale', conversationId } },
    ];
  }

  /** The events for a direct conversation and its deleted accounts. */
  async *people(caller: Caller, id: string, { memberIds, memberDeleted }: InfoRecord): AsyncGenerator<Step> {
    const shown = await this.conversation(caller, id);
    yield* shown;
    // A block may hide the whole conversation.
    if (shown.length === 0) return;
    for (const [i, accountId] of memberIds.entries()) {
      if (memberDeleted[i]) yield { body: { type: 'accountDeleted', conversationId: id, accountId } };
    }
  }

  private async *membership(caller: Caller, access: Access): AsyncGenerator<Step> {
    if (access.kind === 'direct') yield* this.people(caller, access.id, access.info);
    else yield* await this.conversation(caller, access.id);
  }

  /** Events for changes to messages before `first`. */
  private async *changesBefore(
    accountId: string,
    { id, head, readable }: Access,
    first: number,
    { base, until, changes }: Wanted & { readonly base: number },
  ): AsyncGenerator<Step> {
    if (head.deletions === 0) return;
    const log = await changesSince(this.context.store, id, head.deletions, base);
    if (!log) {
      yield { body: { type: 'resync', conversationId: id } };
      return;
    }
    const told = (entries: readonly ChangeEntry[]) =>
      entries.flatMap(({ seqs }) => seqs).filter((seq) => seq < first && isReadable(readable, seq));
    const deletions = log.filter((entry) => !entry.changed && entry.revision <= until);
    yield* deleted(id, told(deletions), true);
    // Include changes after `until`: such an entry may have replaced that of an earlier edit, and the feed's
    // event for it would not contain the text.
    const changed = told(log.filter((entry) => entry.changed));
    try {
      if (changes) yield* this.changed(accountId, id, changed);
      else if (await this.isEdited(id, changed, base)) yield { body: { type: 'resync', conversationId: id } };
    } catch (error) {
      // A change to an old message must not hold up the new ones.
      if (!(error instanceof UnreadablePack)) throw error;
      yield { body: { type: 'resync', conversationId: id } };
    }
  }

  private async *changed(accountId: string, id: string, seqs: readonly number[]): AsyncGenerator<Step> {
    for (let at = 0; at < seqs.length; at += changedTogether) {
      await yieldToEventLoop();
      const messages = await this.views.read(accountId, id, seqs.slice(at, at + changedTogether));
      // Messages deleted since then have a log entry of their own.
      for (const message of messages ?? []) {
        if (!message.deleted) yield { body: { type: 'messageChanged', message, mentioned: [] } };
      }
    }
  }

  /** Whether one of the messages was edited or moved after revision `since`. */
  private async isEdited(id: string, seqs: readonly number[], since: number): Promise<boolean> {
    for (let at = 0; at < seqs.length; at += pageSize) {
      const wanted = seqs.slice(at, at + pageSize).map((from) => ({ id, from }));
      const found = (await readMessages(this.context.store, wanted)).messages.flat();
      if (
        found.some(
          ({ record, revision }) => record.appended !== null && record.text !== null && revision > since,
        )
      )
        return true;
    }
    return false;
  }

  /**
   * The number of the first message after revision `base`, or after the message `seq`. The number after the
   * last message if there is none.
   */
  private async firstNew(access: Access, base: number, seq: number | undefined): Promise<number> {
    if (seq !== undefined) return seq + 1;
    if (base === 0) return 1;
    const { id, head, headRevision } = access;
    let high = head.seq + 1;
    if (headRevision <= base) return high;
    let low = 0;
    // The search can overshoot into a pack. An unreadable message counts as old, unless the result rests on that.
    const unreadable = new Set<number>();
    const isNew = async (probed: number): Promise<boolean> => {
      const found = await unlessUnreadable(this.isNew(id, probed, base));
      if (found === undefined) unreadable.add(probed);
      return found ?? false;
    };
    // Usually few messages are new: search backwards in growing steps, then bisect.
    for (let stride = 1; high - stride > 0; stride *= 2) {
      if (!(await isNew(high - stride))) {
        low = high - stride;
        break;
      }
      high -= stride;
    }
    while (high - low > 1) {
      const middle = Math.floor((low + high) / 2);
      if (await isNew(middle)) high = middle;
      else low = middle;
    }
    if (unreadable.has(low) && (await this.isNew(id, low, base))) return this.firstNew(access, base, seq);
    return high;
  }

  private async isNew(id: string, seq: number, base: number): Promise<boolean> {
    const message = await readMessage(this.context.store, id, seq);
    return message !== undefined && message.appended > base;
  }

  /** Reads each page in one snapshot with the caller's membership, so that nobody reads on after leaving. */
  private async *messages(
    accountId: string,
    { id, head: { seq: last } }: Access,
    first: number,
    until: number,
    leave: Leave,
  ): AsyncGenerator<Step> {
    const about = await this.accesses.queries(accountId, id);
    let isResynced = false;
    for (let from = first; from <= last; from += pageSize) {
      await yieldToEventLoop();
      const to = Math.min(from + pageSize, last + 1);
      const queries = annotationQueries(id, accountId, from, to);
      const { messages, beside, revision } = await readMessages(
        this.context.store,
        [{ id, from, to }],
        [about, tables.hidden.between([accountId, id, from], [accountId, id, to]), queries],
      );
      const [membership, marks, changes] = beside;
      const access = accessIn(accountId, id, membership);
      if (!access && isGroupId(id) && leave(revision)) yield left(id);
      if (!access) return;
      const hidden = new Set(marks.map(({ parts: [, , seq] }) => seq));
      const found = messages[0] ?? [];
      const end = found.findIndex(({ appended }) => appended > until);
      const readable = (end < 0 ? found : found.slice(0, end)).filter(
        ({ seq }) => !hidden.has(seq) && isReadable(access.readable, seq),
      );
      // Messages of another chat are no news.
      const shown = readable.filter(({ record }) => !isImported(record));
      if (shown.length < readable.length && !isResynced) {
        isResynced = true;
        yield { body: { type: 'resync', conversationId: id } };
      }
      const annotations = await decodeAnnotations(this.context.store, queries, changes);
      for (const message of await this.views.show(access, shown, annotations)) {
        yield { body: { type: 'message', message }, seq: message.seq };
      }
      if (end >= 0) return;
    }
  }
}

function left(conversationId: string): Step {
  return { body: { type: 'left', conversationId } };
}

/** Yields one event for every 1,000 deleted messages. */
function* deleted(conversationId: string, seqs: readonly number[], forEveryone: boolean): Generator<Step> {
  for (let i = 0; i < seqs.length; i += 1_000) {
    const part = seqs.slice(i, i + 1_000);
    yield { body: { type: 'messageDeleted', conversationId, seqs: part, forEveryone } };
  }
}
