import type { Caller, Event, Message } from '../../../src/chat/context/types.js';
import { ChatError } from '../../../src/chat/errors/chat-error.js';
import { asDeleted, withMarks } from '../../../src/client/rules/message-changes.js';
import type { Chat } from '../../../src/features/create-chat.js';
import { allPages } from '../domain/test-chat.js';

const kinds = ['direct', 'group'] as const;

/**
 * One device's copy of some conversations, as clients keep it: read once, and then kept up to date by a stream that is cut off
 * and taken up again, through any node.
 */
export class MessageCopy {
  private readonly messages = new Map<string, Map<number, Message>>();
  private token = '';
  private stop = new AbortController();
  private following: Promise<void> = Promise.resolve();
  private looks: (() => void)[] = [];
  /** Times that it was told to read again. */
  resyncs = 0;

  constructor(
    private readonly caller: Caller,
    private readonly ids: readonly string[],
    /** Whether it knows what happens to messages beside deletions. */
    private readonly changes: boolean,
  ) {}

  follow(chat: Chat): void {
    this.stop = new AbortController();
    const { signal } = this.stop;
    const request = {
      cursors: new Map<string, number>(),
      resumeToken: this.token,
      kinds,
      changes: this.changes,
    };
    const run = async () => {
      for await (const event of chat.delivery.subscribe(this.caller, request, { signal })) {
        if (signal.aborted) return;
        if (this.messages.size === 0) for (const id of this.ids) await this.read(chat, id);
        await this.apply(chat, event);
        if (event.resumeToken !== '') this.token = event.resumeToken;
        for (const look of this.looks.splice(0)) look();
      }
    };
    this.following = run().catch((error: unknown) => {
      // Its node ends with the test.
      if (!(error instanceof ChatError) || error.reason !== 'SHUTTING_DOWN') throw error;
    });
  }

  async cut(): Promise<void> {
    this.stop.abort();
    await this.following;
  }

  /** Until it has a message with this text in every conversation. */
  async until(text: string): Promise<void> {
    const has = (id: string) => [...(this.messages.get(id)?.values() ?? [])].some((one) => one.text === text);
    while (!this.ids.every(has)) await new Promise<void>((resolve) => this.looks.push(resolve));
  }

  all(id: string): readonly Message[] {
    return [...(this.messages.get(id)?.values() ?? [])].sort((a, b) => a.seq - b.seq);
  }

  private async read(chat: Chat, id: string): Promise<void> {
    this.messages.set(id, new Map((await readAll(chat, this.caller, id)).map((one) => [one.seq, one])));
  }

  private async apply(chat: Chat, { body }: Event): Promise<void> {
    if (body.type === 'message' || body.type === 'messageChanged') {
      const { conversationId, seq } = body.message;
      const here = this.messages.get(conversationId);
      if (body.type === 'message' || here?.has(seq)) here?.set(seq, body.message);
    }
    if (body.type === 'messageMarked') {
      const here = this.messages.get(body.conversationId);
      const message = here?.get(body.seq);
      if (message) here?.set(body.seq, withMarks(message, body, this.caller.accountId));
    }
    if (body.type === 'messageDeleted') {
      const here = this.messages.get(body.conversationId);
      for (const seq of body.seqs) {
        const message = here?.get(seq);
        if (message && body.forEveryone) here?.set(seq, asDeleted(message));
        else here?.delete(seq);
      }
    }
    if (body.type !== 'resync') return;
    this.resyncs += 1;
    const wanted = body.conversationId === undefined ? this.ids : [body.conversationId];
    for (const id of wanted) if (this.ids.includes(id)) await this.read(chat, id);
  }
}

/** Everything that somebody may read of a conversation, oldest first. */
export async function readAll(chat: Chat, caller: Caller, conversationId: string): Promise<Message[]> {
  const query = { pageSize: 7, target: { conversationId }, beforeSeq: undefined, afterSeq: 0 };
  return allPages((pageToken) => chat.messages.list(caller, { ...query, pageToken }));
}
