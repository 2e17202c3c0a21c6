import { ClientError } from '../client-error.js';
import { messagesIn, type CachedTimeline } from '../cache/cached-chat.js';
import type { ListedConversation } from '../conversations/conversation-list.js';
import type { OutboxEntry } from '../outbox/outbox-entry.js';
import type { OutboxExtras } from '../outbox/outbox-storage.js';
import type { ThreadName } from '../rpc/thread-client.js';
import { asDeleted } from '../rules/message-changes.js';
import {
  reachesEnd,
  Timeline,
  type PageBound,
  type TimelineDependencies,
  type TimelineSnapshot,
} from '../timeline.js';
import type { ChatEvent, Message, Page, Thread } from '../types.js';

/**
 * An open thread: its root, then its answers. `conversation` in its snapshot is the listed one with the read position and the
 * unread count of the thread, so that user interfaces show and read it as they do a conversation.
 */
export class ThreadTimeline extends Timeline {
  private root: Message | undefined;
  /** The root before a rewind. Its number can mean another message now. */
  private formerRoot: Message | undefined;

  constructor(
    parts: TimelineDependencies,
    private readonly thread: ThreadName,
    kept?: CachedTimeline,
  ) {
    super(parts, thread, kept);
    if (kept) this.root = [...messagesIn(kept), ...kept.quoted].find(({ seq }) => seq === thread.threadSeq);
  }

  override get roots(): readonly number[] {
    return [this.thread.threadSeq];
  }

  override async send(text: string, extras: OutboxExtras = {}): Promise<OutboxEntry> {
    if (this.formerRoot) throw ClientError.messageRewound();
    return super.send(text, { ...extras, threadSeq: this.thread.threadSeq });
  }

  override markRead(seq = this.getSnapshot().endSeq): void {
    if (seq !== undefined) this.parts.threads.markRead(this.thread, seq);
  }

  override rewind(): void {
    this.formerRoot ??= this.root;
    this.root = undefined;
    super.rewind();
  }

  override apply(event: ChatEvent): void {
    super.apply(event);
    const { conversationId, threadSeq } = this.thread;
    if (!('conversationId' in event) || event.conversationId !== conversationId) return;
    if (event.type === 'conversationLeft') this.queue.apply(() => (this.root = undefined));
    if (event.type === 'messageDeleted' && event.seqs.includes(threadSeq))
      this.queue.apply(() => (this.root = event.forEveryone ? this.root && asDeleted(this.root) : undefined));
  }

  protected override change(message: Message): void {
    if (this.formerRoot) return;
    if (message.seq === this.threadSeq) this.root = message;
    super.change(message);
  }

  protected override belongs({ seq, threadSeq, deleted }: Message): boolean {
    if (this.formerRoot) return false;
    return seq === this.threadSeq || (threadSeq === this.threadSeq && !deleted);
  }

  protected override awaits({ threadSeq }: OutboxEntry): boolean {
    return threadSeq === this.threadSeq;
  }

  protected override get hasGaps(): boolean {
    return true;
  }

  protected override build(): TimelineSnapshot {
    return { ...super.build(), root: this.root };
  }

  protected override conversation(): ListedConversation | undefined {
    const [listed, state] = [this.listed(), this.state];
    // Events don't tell the read position in threads that the user does not follow.
    if (!listed || state?.readSeq === 0 || (!state && this.window.state.messages.length === 0))
      return undefined;
    const { readSeq = this.thread.threadSeq, lastSeq = 0 } = state ?? {};
    const unreadCount = state?.following ? state.unreadCount : this.countAfter(readSeq, lastSeq);
    const group = listed.group && { group: { ...listed.group, mentionCount: 0 } };
    return { ...listed, headSeq: Math.max(readSeq, lastSeq), readSeq, unreadCount, ...group };
  }

  protected override farBack(): number | undefined {
    const { answerCount = 0, readSeq = 0, lastSeq = 0 } = this.state ?? {};
    return lastSeq > readSeq && answerCount > this.parts.pageSize - this.before ? readSeq : undefined;
  }

  protected override async request(request: PageBound): Promise<Page<Message>> {
    const { client, threads, signal } = this.parts;
    const { mark } = threads;
    const page = await client.threads.listAnswers({ ...this.thread, ...request }, { signal });
    const { thread, root, items, nextPageToken } = page;
    if (this.formerRoot && this.formerRoot.createTime !== root?.createTime)
      throw ClientError.messageRewound();
    this.formerRoot = undefined;
    threads.merge([thread], mark);
    // The number is that of an answer, whose `threadSeq` leads to its thread.
    if (thread.seq !== this.threadSeq) {
      [this.root] = await client.changes.get({ ...this.thread, seqs: this.roots }, { signal });
      return { items: [], nextPageToken: '' };
    }
    this.root = root;
    // The last answers may be hidden from the user.
    if (reachesEnd(request, page)) this.through = Math.max(this.through, thread.lastSeq);
    const { beforeSeq = Infinity, afterSeq } = request;
    if (!root) return page;
    if (afterSeq !== undefined)
      return afterSeq < root.seq ? { items: [root, ...items], nextPageToken } : page;
    return nextPageToken === '' && root.seq < beforeSeq ? { items: [...items, root], nextPageToken } : page;
  }

  private get state(): Thread | undefined {
    return this.parts.threads.get(this.thread.conversationId, this.thread.threadSeq);
  }

  /** Servers count only for those who follow. Answers that are not loaded count as one. */
  private countAfter(readSeq: number, lastSeq: number): number {
    const { messages, hasNewer } = this.window.state;
    const loaded = messages.filter(({ seq, senderId }) => seq > readSeq && senderId !== this.parts.accountId);
    return Math.max(loaded.length, hasNewer && lastSeq > readSeq ? 1 : 0);
  }
}
