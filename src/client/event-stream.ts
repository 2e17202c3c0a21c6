import { createContextValues } from '@connectrpc/connect';
import type { SubscribeResponse } from '../api/holdfast/v1/message_pb.js';
import { backOffDelay } from '../platform/retry/back-off.js';
import { askedDelay, backOff } from './async/back-off.js';
import { withTimeout } from './async/timeout.js';
import { ClientError } from './client-error.js';
import { decodeEvent } from './codec/decode.js';
import { encodeKinds } from './codec/encode.js';
import { heartbeatInterval, silenceWatch, type SilenceWatch } from './exchange/heartbeat.js';
import type { Failover } from './transport/failover.js';
import type { ChatEvent, ConversationKind, Message } from './types.js';

/** Position from which a stream can resume. It can be stored as JSON. */
export type StreamPosition = {
  /** If it is empty, the stream resumes after `delivered`. If both are empty, the stream starts now. */
  readonly resumeToken: string;
  /** The highest message number that was delivered since the token, by conversation. */
  readonly delivered: Readonly<Record<string, number>>;
  /** Of the history that the position is in, if that was rewound. */
  readonly generation?: number | undefined;
};

export type StreamState =
  | { readonly state: 'connected'; readonly server: string }
  | { readonly state: 'reconnecting'; readonly server: string; readonly error: ClientError };

export type StreamOptions = {
  /** Default: from now on, which means from the first `connected`. */
  readonly from?: StreamPosition | undefined;
  /** The conversations whose events are received. Default: direct conversations only. */
  readonly kinds?: readonly ConversationKind[] | undefined;
  /**
   * Receives `messageChanged` and `messageMarked`. Default: false; an edit then causes a `resync` of the
   * conversation.
   */
  readonly changes?: boolean | undefined;
  /** Also receives events about people who are typing, and shows the user as online. Default: false. */
  readonly live?: boolean | undefined;
  /**
   * Also receives events about the user's private data: drafts, saved messages, marks as unread. Default:
   * false.
   */
  readonly personal?: boolean | undefined;
  /** Also receives events about how far the other person in direct conversations has read. Default: false. */
  readonly readers?: boolean | undefined;
  /** Also receives events about threads. Default: false. */
  readonly threads?: boolean | undefined;
  /**
   * For consumers that can load what they show again. While missed messages cannot be read from the bucket, the stream
   * continues from now on, with a `resync`. Default: false; it then waits for the bucket.
   */
  readonly skipUnreadable?: boolean | undefined;
  readonly onState?: (state: StreamState) => void;
  /** Called once for each connection, after the events that had happened before it. */
  readonly onCaughtUp?: () => void;
  /**
   * Milliseconds without an event or heartbeat after which the client changes to another server. Servers send a
   * heartbeat at least every 30 s.
   */
  readonly silence?: number;
};

const defaultSilence = 40_000;
/** Milliseconds to wait for the first heartbeat, which servers send at once. */
const firstDeadline = 5_000;
const pauses = { first: 100, longest: 5_000 };
/** A connection that lasted this many milliseconds counts as successful. */
const lasting = 10_000;
/** Milliseconds for which `skipUnreadable` still waits, because a resync is costly. */
const bucketPatience = 10_000;
/** The maximum of cursors in a request. */
const maxCursors = 10_000;
/** Number of conversations whose last message number is remembered to detect duplicates. */
const maxRemembered = 50_000;

const forgotten = new Set(['RESUME_TOKEN_INVALID', 'RESUME_TOKEN_MISMATCH']);

/**
 * The events of the caller's conversations, each exactly once, through any number of failures. After a failure, the
 * stream resumes where it stopped, on another server if necessary. It leaves a server that is silent or fails other
 * calls, and learns the addresses of new servers.
 */
export class EventStream {
  /** When the last event or heartbeat arrived, by this device's clock. */
  heardTime: number | undefined;
  private resumeToken: string;
  /** The highest delivered message number, by conversation. */
  private readonly last: Map<string, number>;
  /** The part of `last` that was delivered since the resume token. Servers send these messages again after a resume. */
  private readonly sinceToken: Map<string, number>;
  private resync = false;
  private generation: number | undefined;
  /** When the server first could not read missed messages. Undefined after any other outcome. */
  private unreadableSince: number | undefined;

  constructor(
    private readonly failover: Failover,
    private readonly options: StreamOptions = {},
  ) {
    this.resumeToken = options.from?.resumeToken ?? '';
    this.sinceToken = new Map(Object.entries(options.from?.delivered ?? {}));
    this.generation = options.from?.generation;
    this.last = new Map(this.sinceToken);
  }

  /** The position after the last delivered event. */
  get position(): StreamPosition {
    const { resumeToken, generation } = this;
    return {
      resumeToken,
      delivered: Object.fromEntries(this.sinceToken),
      ...(generation ? { generation } : {}),
    };
  }

  /**
   * To be called once. Ends when the signal aborts. Throws ClientError if trying again cannot help, usually because the
   * session is over (`sessionOver`).
   */
  async *events(signal: AbortSignal): AsyncGenerator<ChatEvent> {
    const { servers, clock, random } = this.failover.parts;
    const stopped = () => signal.aborted;
    for (let failures = 0, left = servers.all.length; !stopped();) {
      const server = servers.pick();
      const began = clock.now();
      const { generation } = this.failover.rewinds;
      // The position is ahead of a client that stores no rewind, until a server has responded.
      if ((this.generation ?? generation) < generation) this.restart();
      let error;
      try {
        const deadline = backOffDelay(failures, { first: firstDeadline, longest: 4 * firstDeadline });
        const end = yield* this.connection(server, signal, deadline);
        error = ClientError.lost();
        if (end === 'moved' && !stopped()) {
          // Some events are not resumed, so consumers have to load again as after any other gap.
          this.options.onState?.({ state: 'reconnecting', server, error });
          continue;
        }
      } catch (cause) {
        if (stopped()) return;
        error = this.failover.judged(server, cause, signal);
      }
      if (stopped()) return;
      if (this.failover.rewinds.generation !== generation) continue;
      if (this.abandonsPosition(error)) {
        this.resumeToken = '';
        this.restart();
        continue;
      }
      if (error.final || error.sessionOver) throw error;
      // Another server may not have this problem. But to leave this one ends other streams, and skipping needs no other.
      const stays = this.unreadableSince !== undefined;
      if (!error.busy && !stays) servers.failed(server);
      this.options.onState?.({ state: 'reconnecting', server, error });
      if (clock.now() - began >= lasting) failures = 0;
      left -= 1;
      if (error.retryDelay === undefined && !stays && servers.hope && left > 0) continue;
      const { retryDelay } = error;
      const pause =
        retryDelay === undefined ? backOff(failures, pauses, random) : askedDelay(retryDelay, random);
      await clock.wait(pause, signal);
      failures += 1;
      left = servers.all.length;
    }
  }

  private abandonsPosition({ reason, lacksFiles }: ClientError): boolean {
    const now = this.failover.parts.clock.now();
    this.unreadableSince =
      lacksFiles && this.options.skipUnreadable ? (this.unreadableSince ?? now) : undefined;
    const isOverdue = now - (this.unreadableSince ?? now) >= bucketPatience;
    return this.resumeToken !== '' && (isOverdue || forgotten.has(reason));
  }

  /** The next connection begins with a resync. A token from before a rewind still gets what was written after it. */
  private restart(): void {
    this.forget(undefined);
    this.resync = true;
    this.unreadableSince = undefined;
  }

  /** The events of one connection, until it ends, breaks, or the client moves to a nearer server. */
  private async *connection(
    server: string,
    outer: AbortSignal,
    patience: number,
  ): AsyncGenerator<ChatEvent, 'ended' | 'moved'> {
    const { servers, clock, addresses } = this.failover.parts;
    const stop = new AbortController();
    const forward = () => stop.abort(outer.reason);
    outer.addEventListener('abort', forward);
    const moved = ClientError.lost();
    const unwatch = servers.onLeft((left, why) => {
      if (left === server) stop.abort(why === 'moved' ? moved : ClientError.lost());
    });
    const { rewinds } = this.failover;
    const { generation } = rewinds;
    const unsubscribe = rewinds.subscribe(() => stop.abort(moved));
    try {
      const { headers, watchdog } = this.failover;
      const { messages } = this.failover.on(server);
      const watch: SilenceWatch = {
        hasHeartbeat: false,
        onSilence: (signal) => void watchdog.suspect(server, signal),
      };
      const contextValues = createContextValues().set(silenceWatch, watch);
      const replies = messages.subscribe(this.request(), { headers, signal: stop.signal, contextValues });
      const iterator = replies[Symbol.asyncIterator]();
      const isRestart = this.resync;
      for (let first = true, heartbeats = 0; ; first = false) {
        const limit = first ? patience : (this.options.silence ?? defaultSilence);
        // The limit applies to the server, not to the consumer of the events.
        const next = await withTimeout(clock, limit, stop.signal, (signal) => {
          // gRPC connections have pings of their own.
          if (!first && (watch.hasHeartbeat || addresses === 'grpc')) return iterator.next();
          return watchdog.during(
            server,
            signal,
            () => iterator.next(),
            first ? undefined : heartbeatInterval(),
          );
        });
        if (next.done) return 'ended';
        servers.answered(server);
        this.generation = generation;
        rewinds.isKnown = true;
        void this.failover.discovery.ask(server, stop.signal);
        this.heardTime = clock.time();
        // Before the position moves: if no server can be reached for a key, the event is received again.
        const decrypting = this.failover.encryption.receive(next.value, stop.signal);
        if (decrypting) await decrypting;
        const event = this.take(next.value);
        if (this.resync) {
          this.resync = false;
          yield { type: 'resync', conversationId: undefined };
        }
        // The server answers a token from before a rewind with a resync of its own.
        const isRepeat =
          isRestart && heartbeats === 1 && event?.type === 'resync' && event.conversationId === undefined;
        if (event && !isRepeat) yield event;
        if (first) this.options.onState?.({ state: 'connected', server });
        // What was missed stands between the first two heartbeats.
        if (next.value.event.case === 'heartbeat' && (heartbeats += 1) === 2) {
          this.unreadableSince = undefined;
          this.options.onCaughtUp?.();
        }
      }
    } catch (error) {
      if (stop.signal.reason === moved) return 'moved';
      throw error;
    } finally {
      outer.removeEventListener('abort', forward);
      unwatch();
      unsubscribe();
      stop.abort();
    }
  }

  private request() {
    const { resumeToken } = this;
    const kinds = encodeKinds(this.options.kinds);
    const {
      changes = false,
      live = false,
      personal = false,
      readers = false,
      threads = false,
    } = this.options;
    const wanted = { kinds, changes, live, personal, readers, threads, directThreads: threads };
    if (resumeToken !== '') return { resumeToken, ...wanted };
    const known = [...this.sinceToken].slice(0, maxCursors);
    return { cursors: Object.fromEntries(known.map(([id, seq]) => [id, BigInt(seq)])), ...wanted };
  }

  /** Moves the position past the reply. Returns undefined if there is nothing to deliver. */
  private take(reply: SubscribeResponse): ChatEvent | undefined {
    const event = decodeEvent(reply);
    const fresh = event?.type !== 'message' || this.isNew(event.message);
    if (event?.type === 'resync' || event?.type === 'conversationLeft') this.forget(event.conversationId);
    // A stream starts with the token of the request, which does not move the position.
    if (reply.resumeToken !== '' && reply.resumeToken !== this.resumeToken) {
      this.resumeToken = reply.resumeToken;
      this.sinceToken.clear();
    }
    return fresh ? event : undefined;
  }

  private isNew({ conversationId, seq }: Message): boolean {
    if (seq <= (this.last.get(conversationId) ?? 0)) return false;
    // Inserted again at the end, so that the first key is the conversation that was quiet for longest.
    this.last.delete(conversationId);
    this.last.set(conversationId, seq);
    const [quietest] = this.last.keys();
    if (this.last.size > maxRemembered && quietest !== undefined) this.last.delete(quietest);
    this.sinceToken.set(conversationId, seq);
    return true;
  }

  /** Forgets delivered numbers, of one conversation or of all, because they may start again. */
  private forget(conversationId: string | undefined): void {
    for (const map of [this.last, this.sinceToken]) {
      if (conversationId === undefined) map.clear();
      else map.delete(conversationId);
    }
  }
}
