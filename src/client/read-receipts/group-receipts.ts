import { Observable } from '../async/observable.js';
import type { ChatClient } from '../chat-client.js';
import type { ChatModel } from '../chat-model.js';
import { ClientError } from '../client-error.js';
import { ReadReceiptClient } from '../rpc/read-receipt-client.js';
import type { Message } from '../types.js';

type Parts = {
  readonly client: Pick<ChatClient, 'extend'>;
  readonly model: Pick<ChatModel, 'getSnapshot'>;
};
type Sent = Pick<Message, 'conversationId' | 'seq' | 'threadSeq' | 'alsoToGroup'>;

/** Milliseconds between two requests for one group. */
const pause = 10_000;
/** A request makes the server read a record of each member. */
const mostMembers = 200;

const all = new WeakMap<object, GroupReceipts>();

/** Tells whether anybody has read the user's messages in a group. Servers send no events for this, so it asks. */
export class GroupReceipts {
  private readonly view = new Observable(() => undefined);
  readonly subscribe = this.view.subscribe;
  /** The last message that somebody has read, by `lineOf`. */
  private readonly read = new Map<string, number>();
  /** The last message whose readers the server does not tell, by `lineOf`. */
  private readonly refused = new Map<string, number>();
  /** The last message that is known to be from before the group had read receipts, by `lineOf`. */
  private readonly before = new Map<string, number>();
  /** The last message whose readers were asked for, by `lineOf`. */
  private readonly asked = new Map<string, number>();
  /** The number of the last request, by `lineOf`, so that a group and its threads take turns. */
  private readonly turns = new Map<string, number>();
  private requests = 0;
  private readonly watched = new Set<Sent>();
  /** Ids of the groups with a request or a pause under way. */
  private readonly busy = new Set<string>();
  private readonly calls: ReadReceiptClient;
  private readonly model: Parts['model'];

  private constructor({ client, model }: Parts) {
    this.calls = ReadReceiptClient.of(client);
    this.model = model;
  }

  /** Returns the same object for the same model. */
  static of(parts: Parts): GroupReceipts {
    const known = all.get(parts.model) ?? new GroupReceipts(parts);
    all.set(parts.model, known);
    return known;
  }

  isRead(message: Sent): boolean {
    const line = lineOf(message);
    return message.seq > (this.before.get(line) ?? 0) && message.seq <= (this.read.get(line) ?? 0);
  }

  /** Asks once, unless it has been asked about this message or a later one. For a list of many groups. */
  glance(message: Sent): void {
    const isNew = message.seq > (this.asked.get(lineOf(message)) ?? 0);
    if (isNew && this.mayAsk(message.conversationId)) void this.ask(message);
  }

  /** Asks until the returned function is called. For a message of the user that is on the screen. */
  watch(message: Sent): () => void {
    const entry = { ...message };
    this.watched.add(entry);
    if (!this.busy.has(message.conversationId)) void this.keepAsking(message.conversationId);
    return () => void this.watched.delete(entry);
  }

  private async keepAsking(id: string): Promise<void> {
    this.busy.add(id);
    try {
      // Wait until everything is drawn, and then send one request.
      await Promise.resolve();
      for (let message = this.next(id); message; message = this.next(id)) {
        if (this.mayAsk(id)) await this.ask(message);
        await new Promise((resolve) => setTimeout(resolve, pause));
      }
    } finally {
      this.busy.delete(id);
    }
  }

  private next(id: string): Sent | undefined {
    const turn = (one: Sent) => this.turns.get(lineOf(one)) ?? 0;
    return [...this.watched]
      .filter((one) => one.conversationId === id && !this.isRead(one))
      .filter((one) => one.seq > (this.refused.get(lineOf(one)) ?? 0))
      .toSorted((one, other) => turn(one) - turn(other) || other.seq - one.seq)[0];
  }

  private mayAsk(id: string): boolean {
    const { connection, conversations } = this.model.getSnapshot();
    const group = conversations.find((one) => one.id === id)?.group;
    if (connection.state !== 'connected' || group?.readReceipts === undefined) return false;
    return group.memberCount <= mostMembers;
  }

  private async ask(message: Sent): Promise<void> {
    const line = lineOf(message);
    this.requests += 1;
    this.turns.set(line, this.requests);
    raise(this.asked, message);
    try {
      const { count, withheld } = await this.calls.list(message, { patience: 0 });
      if (withheld) raise(this.refused, message);
      // After a message with readers, the reason is another one: the user has begun to hide what they read.
      if (withheld && !this.read.has(line)) raise(this.before, message);
      if (count === 0) return;
      raise(this.read, message);
      this.view.changed();
    } catch (error) {
      if (!(error instanceof ClientError)) throw error;
      if (error.final) raise(this.refused, message);
      else this.asked.delete(line);
    }
  }
}

/** Answers can overtake each other, so a mark only moves forward. */
function raise(marks: Map<string, number>, message: Sent): void {
  const line = lineOf(message);
  marks.set(line, Math.max(marks.get(line) ?? 0, message.seq));
}

/**
 * Names the messages that people read in order: those of a group, or of one thread. An answer that is shown in both
 * can be read in either, so it tells nothing about other messages.
 */
function lineOf({ conversationId, seq, threadSeq, alsoToGroup }: Sent): string {
  return `${conversationId}/${threadSeq && alsoToGroup ? seq : (threadSeq ?? 0)}`;
}
