import { backOff } from '../async/back-off.js';
import type { ChatClient } from '../chat-client.js';
import type { ChatModel } from '../chat-model.js';
import { ClientError } from '../client-error.js';
import type { StreamPosition } from '../event-stream.js';
import type { ChatEvent } from '../types.js';
import { asListed, conversationIdOf, pinsAmong, type ConversationCopy } from './conversation-copy.js';
import { copyLimits, type PartName } from './copy-index.js';
import type { CopyStore } from './copy-store.js';
import { CopyWriter } from './copy-writer.js';
import { syncOnCall } from './on-call-sync.js';

// The copy has a stream position of its own. A short subscription brings it from there to the present, and the model's
// events take over. One loop fetches, applies events and commits, so an event that overtakes a response is applied after it.

const kinds = ['direct', 'group'] as const;
/** In milliseconds. */
const pauses = {
  /** Between commits, and in addition for each conversation in the index. */
  commit: 1_000,
  perConversation: 2,
  /** Between requests: the first `burst` ones, and the rest. */
  burst: 250,
  steady: 2_000,
  /** Maximum before the first request, and after an outage, which ends for everybody at once. */
  start: 3_000,
  outage: 20_000,
  failure: { first: 5_000, longest: 600_000 },
};
const burst = 20;
/** The pause after a request is at least this multiple of its duration, so that busy servers get fewer. */
const idleFactor = 5;
/** With more missed events, fetching everything is less work. */
const maxMissed = 20_000;
const resync: ChatEvent = { type: 'resync', conversationId: undefined };
const erasing = new Set(['messageDeleted', 'messageChanged', 'conversationLeft', 'accountDeleted', 'resync']);

export type CopySyncDependencies = {
  readonly client: ChatClient;
  /** With the option `groups`. */
  readonly model: Pick<ChatModel, 'on' | 'subscribe' | 'getSnapshot' | 'position' | 'syncTime'>;
  readonly accountId: string;
  readonly store: CopyStore;
  readonly signal: AbortSignal;
};

/**
 * Keeps the pinned and the newest messages of all conversations, and who is on call, on a device. It changes nothing
 * on the servers.
 */
export class CopySync {
  private readonly writer: CopyWriter;
  private readonly events: ChatEvent[] = [];
  private wake = new AbortController();
  private pageToken = '';
  private requests = 0;
  private failures = 0;
  private nextRequestAt = 0;

  constructor(private readonly dependencies: CopySyncDependencies) {
    this.writer = new CopyWriter(dependencies.store, dependencies.accountId);
  }

  /** Runs once, until the signal aborts. If the store fails, erases the copy, which can't follow deletions then, and throws. */
  async run(): Promise<void> {
    const { client, model, store, signal } = this.dependencies;
    const isOver = (): boolean => signal.aborted;
    while (!model.position && !isOver()) await client.clock.wait(pauses.burst, signal);
    if (isOver()) return;
    const wake = (): void => this.wake.abort();
    signal.addEventListener('abort', wake);
    const unlisten = model.on((event) => {
      if (event.type === 'resync' || conversationIdOf(event) !== undefined) this.events.push(event);
      if (this.events.length > maxMissed) this.events.splice(0, Infinity, resync);
      if (erasing.has(event.type)) wake();
    });
    const ended = new AbortController();
    signal.addEventListener('abort', () => ended.abort(), { signal: ended.signal });
    try {
      await this.writer.open();
      // Beside the loop, so that thousands of conversations don't delay the shifts.
      void syncOnCall({ client, model, store, signal: ended.signal });
      if (this.writer.checkpoint) await this.catchUp(this.writer.checkpoint.position);
      this.spread(pauses.start);
      while (!isOver()) await this.step();
    } catch (error) {
      ended.abort();
      if (isOver()) return;
      if (!(error instanceof ClientError)) await store.clear();
      throw error;
    } finally {
      unlisten();
      signal.removeEventListener('abort', wake);
    }
  }

  private async catchUp(position: StreamPosition): Promise<void> {
    const { client, signal } = this.dependencies;
    const done = new AbortController();
    const finish = (): void => done.abort();
    signal.throwIfAborted();
    signal.addEventListener('abort', finish, { signal: done.signal });
    const from = { generation: 0, ...position };
    // A copy that waits for the bucket would follow no deletions meanwhile.
    const wanted = { kinds, changes: true, personal: true, skipUnreadable: true };
    const stream = client.subscribe({ ...wanted, from, onCaughtUp: finish });
    let count = 0;
    for await (const event of stream.events(done.signal)) {
      count += 1;
      await this.writer.apply(count > maxMissed ? resync : event);
      if (count > maxMissed) break;
    }
    finish();
  }

  private async step(): Promise<void> {
    const { client, model } = this.dependencies;
    const { clock } = client;
    const { writer } = this;
    this.wake = new AbortController();
    // In a task of its own, so that the model has reported all events up to its position.
    await clock.wait(0);
    const { position, syncTime: time } = model;
    for (const event of this.events.splice(0)) {
      if (event.type === 'resync' && event.conversationId === undefined) {
        this.pageToken = '';
        this.spread(pauses.outage);
      }
      await writer.apply(event);
    }
    await writer.commit(position && time !== undefined ? { position, time } : undefined);
    const isDue = !writer.isListed || writer.next !== undefined;
    // All members of a group learn of a pin at the same moment.
    if (!position || !isDue) this.spread(position ? pauses.start : pauses.outage);
    const left = position && isDue ? this.nextRequestAt - clock.now() : Infinity;
    if (left <= 0) await this.request();
    else
      await clock.wait(
        Math.min(left, pauses.commit + writer.size * pauses.perConversation),
        this.wake.signal,
      );
  }

  /** Puts the next request at a random moment, unless a pause is still running. */
  private spread(milliseconds: number): void {
    const { clock, random } = this.dependencies.client;
    if (this.nextRequestAt <= clock.now() + pauses.start)
      this.nextRequestAt = clock.now() + random.fraction() * milliseconds;
  }

  private async request(): Promise<void> {
    const { clock, random } = this.dependencies.client;
    const { writer } = this;
    const name = writer.isListed ? writer.next : undefined;
    const began = clock.now();
    this.requests += 1;
    let pause = this.requests < burst ? pauses.burst : pauses.steady;
    try {
      await (name ? writer.put(name.id, await this.fetch(name)) : this.list());
      this.failures = 0;
    } catch (error) {
      if (!(error instanceof ClientError) || error.sessionOver) throw error;
      if (name && error.reason === 'CONVERSATION_NOT_FOUND') writer.remove(name.id);
      else {
        // One conversation that can't be read must not hold up the others.
        if (name && this.failures > 0) writer.postpone(name.id);
        if (error.final) this.pageToken = '';
        pause = Math.max(pause, error.retryDelay ?? 0, backOff(this.failures, pauses.failure, random));
        this.failures += 1;
      }
    }
    const idle = Math.min((clock.now() - began) * idleFactor, pauses.outage);
    this.nextRequestAt = clock.now() + Math.max(pause, idle);
  }

  private async list(): Promise<void> {
    const { client, signal } = this.dependencies;
    const { writer, pageToken } = this;
    const request = { kinds, pinnedFirst: true, pageSize: 200, pageToken };
    const page = await client.listConversations(request, { signal, patience: 0 });
    for (const conversation of page.items) writer.add(conversation);
    this.pageToken = page.nextPageToken;
    writer.isListed = page.nextPageToken === '' || writer.size >= copyLimits.conversations;
  }

  private async fetch({ id, part }: PartName): Promise<Partial<ConversationCopy>> {
    const { client, accountId, signal } = this.dependencies;
    const options = { signal, patience: 0 };
    const target = { conversationId: id };
    const copy = await this.writer.get(id);
    if (!copy || part === 'conversation')
      return { conversation: asListed(await client.getConversation(target, options), accountId) };
    // The messages of a short conversation include all its pins.
    if (
      part === 'pins' &&
      (copy.messages !== undefined || copy.conversation.headSeq >= copyLimits.messages)
    ) {
      try {
        return { pins: (await client.changes.listPinned(id, options)).map(({ message }) => message) };
      } catch (error) {
        // A pin in a failing bucket must not hold up the recent messages.
        if (copy.messages !== undefined || !(error instanceof ClientError && error.lacksFiles)) throw error;
      }
    }
    const page = await client.listMessages({ target, pageSize: copyLimits.messages }, options);
    return {
      messages: page.items.toReversed(),
      ...(page.nextPageToken === '' && { pins: pinsAmong(page.items) }),
    };
  }
}
