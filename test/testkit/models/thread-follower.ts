import type { Event } from '../../../src/chat/context/types.js';
import { threadCountsOf, type Thread } from '../../../src/model/threads.js';
import type { ThreadNews } from '../../../src/model/types.js';
import { say } from '../domain/test-chat.js';
import type { ThreadCalls } from '../domain/thread-calls.js';

/** Knows the threads of a conversation only from events, and reads them again only where the API says so. */
export class ThreadFollower {
  readonly threads = new Map<number, Thread>();
  news: ThreadNews | undefined;
  private stream: AsyncIterator<Event> | undefined;
  private resumeToken = '';
  private marks = 0;

  constructor(
    private readonly calls: ThreadCalls,
    private readonly username: string,
  ) {}

  /** Takes all events up to now. Continues the stream if it was cut. */
  async catchUp(): Promise<void> {
    const { chat, caller, id } = this.calls;
    if (!this.stream) {
      const { resumeToken } = this;
      const request = { cursors: new Map(), resumeToken, kinds: ['direct', 'group'] as const };
      this.stream = chat.delivery.subscribe(caller, {
        ...request,
        changes: true,
        threads: true,
        directThreads: true,
      });
      // The second heartbeat ends catching up.
      for (let beats = 0; beats < 2;) if ((await this.take(id)).type === 'heartbeat') beats += 1;
    }
    this.marks += 1;
    const { text } = await say(chat, caller, this.username, `mark ${this.marks}`);
    for (let body; body?.type !== 'message' || body.message.text !== text;) body = await this.take(id);
  }

  async cut(): Promise<void> {
    await this.stream?.return?.();
    this.stream = undefined;
  }

  private async take(id: string): Promise<Event['body']> {
    const next = await this.stream?.next();
    if (!next || next.done) throw new Error('the stream has ended');
    const { body, resumeToken } = next.value;
    this.resumeToken = resumeToken || this.resumeToken;
    if (body.type === 'threadChanged') {
      const { thread, news } = body;
      const readSeq = news ? thread.readSeq : (this.threads.get(thread.seq)?.readSeq ?? 0);
      this.threads.set(thread.seq, { ...thread, readSeq });
      this.news = news ?? this.news;
    }
    const isOwn = body.type === 'conversation' && body.conversation.id === id;
    if (isOwn) this.news = threadCountsOf(body.conversation)?.news;
    // Somebody who joins again has no threads on the screen.
    const hasJoined =
      body.type === 'message' &&
      body.message.event?.kind === 'joined' &&
      body.message.sender === this.username;
    if (body.type === 'threadsStale' || (body.type === 'listChanged' && body.list === 'blocks') || hasJoined)
      await this.reload();
    return body;
  }

  private async reload(): Promise<void> {
    const { calls } = this;
    this.threads.clear();
    // The person may have left since.
    const listed = await calls.list({ conversationId: calls.id }).catch(() => []);
    for (const { thread } of listed) this.threads.set(thread.seq, thread);
    this.news = await calls.news().catch(() => undefined);
  }
}
