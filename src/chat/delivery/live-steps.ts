import type { IgnoredReactions } from '../blocking/ignored-reactions.js';
import { isBlocking, readableBy } from '../membership/direct-heads.js';
import type { MessageUpdate } from '../message-views/message-updates.js';
import { isReadable } from '../tables/readable-ranges.js';
import type { ThreadChange, ThreadEvents } from '../threads/thread-events.js';
import { showsThreads } from '../threads/threads.js';
import type { ReadReceiptStore } from '../unread/read-receipt-store.js';
import type { CatchUp, Step } from './catch-up.js';
import { listEvents } from './change-events.js';
import type { FeedBatch, FeedChange } from './feed-change.js';
import type { Feed } from './feed.js';
import { wants, type Subscriber } from './subscriber.js';

export type LiveStep = Step & { readonly conversationId: string };

const neverChanged = ' 0';

/** What `LiveSteps.of` would return, if the batch has only messages whose events the feed has prepared. */
export function preparedMessages({ changes }: FeedBatch, subscriber: Subscriber): LiveStep[] | undefined {
  const steps: LiveStep[] = [];
  for (const change of changes) {
    if (change.type !== 'message' || !change.body || change.head) return undefined;
    const { body, seq, conversationId } = change;
    if (wants(subscriber, conversationId)) steps.push({ body, seq, conversationId });
  }
  return steps.sort(({ conversationId: a }, { conversationId: b }) => Number(a > b) - Number(a < b));
}

/**
 * Turns changes from the feed into events for one subscriber. Remembers the last events, to leave out
 * repetitions.
 */
export class LiveSteps {
  private readSeqs: Map<string, number> | undefined;
  /** The user's last known settings for a conversation, by its id; missing: the defaults. */
  private settings: Map<string, string> | undefined;
  /** The last delivered read position of the other person, by conversation id. */
  private told: Map<string, number> | undefined;
  /** Up to which number all answers were read, by conversation id. */
  private answersRead: Map<string, number> | undefined;

  constructor(
    private readonly parts: {
      readonly feed: Feed;
      readonly catchingUp: CatchUp;
      readonly readers: Pick<ReadReceiptStore, 'position'>;
      readonly ignored: IgnoredReactions;
      readonly threads: ThreadEvents;
    },
    private readonly subscriber: Subscriber,
  ) {}

  /**
   * The events of a batch, ordered by conversation id, with the messages of each conversation last.
   * `caughtUp`: changes up to this revision were already delivered.
   */
  async of({ revision, changes }: FeedBatch, caughtUp: number): Promise<LiveStep[]> {
    const byConversation = new Map<string, FeedChange[]>();
    for (const change of changes) {
      // `CatchUp` does not deliver read positions of others.
      if (!('conversationId' in change) || (revision <= caughtUp && change.type !== 'reader')) continue;
      // Leave out kinds of conversations that the subscriber did not ask for.
      if (!wants(this.subscriber, change.conversationId)) continue;
      const list = byConversation.get(change.conversationId);
      if (list) list.push(change);
      else byConversation.set(change.conversationId, [change]);
    }
    const steps: LiveStep[] = [];
    if (revision > caughtUp)
      for (const body of listEvents(changes, this.subscriber)) steps.push({ body, conversationId: '' });
    for (const conversationId of [...byConversation.keys()].sort()) {
      for (const step of await this.conversationSteps(
        conversationId,
        byConversation.get(conversationId) ?? [],
      )) {
        steps.push({ ...step, conversationId });
      }
    }
    return steps;
  }

  private async conversationSteps(conversationId: string, changes: readonly FeedChange[]): Promise<Step[]> {
    const { subscriber } = this;
    const { caller, personal } = subscriber;
    const steps: Step[] = [];
    const messages: Step[] = [];
    const hidden: number[] = [];
    for (const change of changes) {
      if (change.type === 'info') {
        const membership = this.parts.catchingUp.people(caller, conversationId, change.record);
        for await (const step of membership) steps.push(step);
      } else if (change.type === 'member') {
        steps.push(...(await this.parts.catchingUp.conversation(caller, conversationId)));
      } else if (change.type === 'left') {
        steps.push({ body: { type: 'left', conversationId } });
      } else if (change.type === 'deletion') {
        const readable = change.head
          ? readableBy(change.head, caller.accountId)
          : this.parts.feed.readable(conversationId, subscriber);
        const seqs = change.record.seqs.filter((seq) => isReadable(readable, seq));
        if (seqs.length === 0) continue;
        steps.push({ body: { type: 'messageDeleted', conversationId, seqs, forEveryone: true } });
      } else if (change.type === 'updated') {
        steps.push(...(await this.updateSteps(change)));
      } else if (change.type === 'reader') {
        steps.push(...(await this.readerSteps(change)));
      } else if (change.type === 'hidden') {
        hidden.push(change.seq);
      } else if (change.type === 'entry') {
        const { readSeq, notifications, notificationsUntil, marked, markedAt, sectionTime } = change.record;
        const mark = personal && marked !== '' ? ` ${marked} ${markedAt}` : '';
        const moved = personal && sectionTime > 0 ? ` moved ${sectionTime}` : '';
        const { markVersion, unreadFrom = 0 } = change.record;
        const from = markVersion ? ` from ${unreadFrom} ${markVersion}` : '';
        const set = `${notifications} ${notificationsUntil}${mark}${moved}${from}`;
        if (set !== (this.settings?.get(conversationId) ?? neverChanged)) {
          this.settings ??= new Map();
          this.settings.set(conversationId, set);
          steps.push(...(await this.parts.catchingUp.conversation(caller, conversationId)));
        }
        this.readSeqs ??= new Map();
        if (readSeq <= (this.readSeqs.get(conversationId) ?? 0)) continue;
        this.readSeqs.set(conversationId, readSeq);
        steps.push({ body: { type: 'read', conversationId, readSeq } });
      } else if (change.type === 'personal') {
        if (personal) steps.push({ body: change.body });
      } else if (change.type === 'message') {
        const { head, seq } = change;
        if (head && !isReadable(readableBy(head, caller.accountId), seq)) continue;
        const body = await this.parts.feed.bodies.ofMessage(change);
        if (body) messages.push({ body, seq });
      }
    }
    if (changes.some(({ type }) => type === 'imported'))
      steps.push({ body: { type: 'resync', conversationId } });
    if (hidden.length > 0) {
      steps.push({ body: { type: 'messageDeleted', conversationId, seqs: hidden, forEveryone: false } });
    }
    if (showsThreads(subscriber, conversationId))
      steps.push(...(await this.threadSteps(conversationId, changes)));
    return [...steps, ...messages];
  }

  private async threadSteps(conversationId: string, changes: readonly FeedChange[]): Promise<Step[]> {
    const { subscriber, parts } = this;
    const byRoot = new Map<number, ThreadChange>();
    let isStale = false;
    for (const change of changes) {
      // A change of the subscriber's own needs a read anyway, which also finds the thread's new answers.
      if (change.type === 'thread' && (!change.row || !byRoot.has(change.root)))
        byRoot.set(change.root, change);
      if (change.type === 'hidden') isStale = true;
      if (change.type === 'updated' && change.moved)
        isStale ||= isReadable(parts.feed.readable(conversationId, subscriber), change.seq);
      if (change.type !== 'entry') continue;
      const { answersRead } = change.record;
      if (answersRead <= (this.answersRead?.get(conversationId) ?? 0)) continue;
      this.answersRead ??= new Map();
      this.answersRead.set(conversationId, answersRead);
      isStale = true;
    }
    const steps = isStale ? await parts.catchingUp.threads(subscriber.caller, conversationId) : [];
    for (const change of byRoot.values()) {
      const part = parts.feed.part(conversationId, subscriber);
      const body = part && (await parts.threads.of(change, subscriber.caller, part));
      if (body) steps.push({ body });
    }
    return steps;
  }

  private async readerSteps({
    conversationId,
    accountId,
  }: FeedChange & { readonly type: 'reader' }): Promise<Step[]> {
    const readSeq = await this.parts.readers.position(this.subscriber.caller, conversationId);
    this.told ??= new Map();
    if (readSeq <= (this.told.get(conversationId) ?? 0)) return [];
    this.told.set(conversationId, readSeq);
    return [{ body: { type: 'readerMoved', conversationId, accountId, readSeq } }];
  }

  private async updateSteps(update: MessageUpdate): Promise<Step[]> {
    const { feed } = this.parts;
    const { conversationId, seq, record, head, pins, reacted } = update;
    const { accountId } = this.subscriber.caller;
    const readable = head ? readableBy(head, accountId) : feed.readable(conversationId, this.subscriber);
    if (!isReadable(readable, seq)) return [];
    const resync: readonly Step[] = [{ body: { type: 'resync', conversationId } }];
    if (!this.subscriber.changes) return record ? [...resync] : [];
    if (head && isBlocking(readable)) {
      // Reactions of the blocked person are not shown. The rest is, but not with these reactions.
      const isHidden =
        !pins && reacted.length > 0 && reacted.every((reaction) => reaction.accountId !== accountId);
      return isHidden ? [] : [...resync];
    }
    const body = await feed.bodies.ofUpdate(update, accountId);
    if (!body) return [];
    const shown = await this.parts.ignored.inEvent(accountId, body);
    // Only people whom the subscriber blocks have reacted.
    const isHidden =
      !pins && reacted.length > 0 && shown.type === 'messageMarked' && shown.reacted.length === 0;
    return isHidden ? [] : [{ body: shown }];
  }
}
