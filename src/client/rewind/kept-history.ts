import type { ChatClient } from '../chat-client.js';
import { ClientError } from '../client-error.js';
import type { RequestOptions } from '../transport/failover.js';
import type { Message, Rewind, Target, Time } from '../types.js';

/** Maximum of messages in one request. */
const pageSize = 100;

/** Identifies a message across rewinds, which its number alone does not. */
export type MessageIdentity = Pick<Message, 'conversationId' | 'seq' | 'createTime'>;

/** Asks the servers what a rewind has left of a conversation. Methods throw ClientError. */
export class KeptHistory {
  constructor(
    private readonly client: ChatClient,
    readonly rewind: Rewind,
    private readonly options: RequestOptions,
  ) {}

  /** The messages that have these numbers now, as far as the user can see them. */
  async messages(conversationId: string, seqs: readonly number[]): Promise<readonly Message[]> {
    return visibleMessages(this.client, conversationId, seqs, this.options);
  }

  /** Whether a message had its number already at `time`, before the rewind. `referents`: the messages known then. */
  isOriginal(message: Message, referents: readonly MessageIdentity[] | undefined, time: Time): boolean {
    const { conversationId, seq, createTime } = message;
    const known = referents?.find((one) => one.conversationId === conversationId && one.seq === seq);
    return known ? known.createTime === createTime : createTime <= Math.min(time, this.rewind.reopenedAt);
  }

  /**
   * How to send a message that came after `seq` before the rewind. Every copy of it, old or new, comes after the returned
   * `knownSeq`. Undefined if the conversation is gone.
   */
  async resume(
    target: Target,
    seq: number,
  ): Promise<{ readonly target: Target; readonly knownSeq: number } | undefined> {
    const { client, options } = this;
    for (let beforeSeq = seq + 1; ;) {
      const page = await unlessRefused(client.listMessages({ target, beforeSeq, pageSize }, options));
      if (!page) break;
      const kept = page.items.find(({ createTime }) => createTime <= this.rewind.keptUntil);
      const oldest = page.items.at(-1);
      if (kept || !oldest) return { target, knownSeq: kept?.seq ?? 0 };
      beforeSeq = oldest.seq;
    }
    // A direct conversation can begin again, unless the name has another owner.
    const { username, conversationId } = target;
    if (username === undefined) return undefined;
    const direct = await unlessRefused(client.getConversation({ username }, { ...options, unopened: true }));
    return direct && direct.id === conversationId ? { target: { username }, knownSeq: 0 } : undefined;
  }
}

/** Leaves out what the user can't see. Throws ClientError. */
export async function visibleMessages(
  client: ChatClient,
  conversationId: string,
  seqs: readonly number[],
  options: RequestOptions,
): Promise<readonly Message[]> {
  const found: Message[] = [];
  for (let from = 0; from < seqs.length; from += pageSize) {
    const request = { conversationId, seqs: seqs.slice(from, from + pageSize) };
    found.push(...((await unlessRefused(client.changes.get(request, options))) ?? []));
  }
  return found;
}

/** Undefined if a server refuses for good. */
export async function unlessRefused<T>(request: Promise<T>): Promise<T | undefined> {
  try {
    return await request;
  } catch (error) {
    if (error instanceof ClientError && error.final) return undefined;
    throw error;
  }
}
