import type { ExchangeRequest } from '../../api/holdfast/v1/stream_pb.js';
import { ChatError } from '../../chat/errors/chat-error.js';
import type { MemoryHold } from '../../rpc/limits/request-memory.js';
import { Refusal } from '../../rpc/refusal.js';
import { RequestContext, type ServerContext } from '../../rpc/request-context.js';
import type { RequestLog, RunningRequest } from '../../rpc/request-log.js';
import { ExchangeCall, type CallHost, type CarriedRoute } from './exchange-call.js';
import {
  framesPerTurn,
  maxRunningCalls,
  maxUnsentBytes,
  maxWaitingBytes,
  maxWaitingCalls,
} from './exchange-limits.js';
import type { ExchangeLogin, ExchangeLogins, LoginHolder } from './exchange-logins.js';
import type { ExchangePeer, ExchangeTransport } from './exchange-transport.js';
import { decodeRequest, encodePong, encodeRefusal } from './frame-codec.js';
import { FrameWriter, type WriteListener } from './frame-writer.js';

/** What the exchanges of a port share. */
export interface ExchangePort {
  readonly base: ServerContext;
  readonly log: RequestLog;
  readonly logins: ExchangeLogins;
  /** By the names in frames. */
  readonly routes: ReadonlyMap<string, CarriedRoute>;
  /** Whether a new connection to the same address may reach a better node. */
  shouldLeave(): boolean;
  remove(exchange: Exchange): void;
}

type CallInput = { readonly body: Uint8Array; readonly generation?: bigint | undefined };

/** Approximate memory of a call beside its request. */
const callOverhead = 4_096;

/**
 * - `open`: takes calls.
 * - `finishing`: closes once all calls have their responses. With `failure`, it refuses new calls with that error.
 * - `closed`: sends nothing. The work of calls may still run.
 */
type State = 'open' | 'finishing' | 'closed';

/** Dispatches the frames of one client to the routes (docs/development/design/connections.md#the-exchange). */
export class Exchange implements CallHost, LoginHolder, WriteListener {
  private state: State = 'open';
  private failure: ChatError | undefined;
  private authorization: string | undefined;
  private generation: number | undefined;
  private login: ExchangeLogin | undefined;
  /** The calls that lack their last response, by id. */
  private readonly calls = new Map<number, ExchangeCall>();
  /** Those that have not started, in their order of arrival. Undefined if there are none. */
  private waiting: Map<ExchangeCall, CallInput> | undefined;
  private waitingBytes = 0;
  private runningCalls = 0;
  private runningBytes = 0;
  /** Streams that wait for the client to read. */
  private blocked: ExchangeCall[] | undefined;
  private framesRead = 0;
  private paused = false;
  private readonly writer: FrameWriter;
  private readonly logged: RunningRequest;

  constructor(
    private readonly port: ExchangePort,
    private readonly transport: ExchangeTransport,
    private readonly peer: ExchangePeer,
    private readonly hold: MemoryHold,
  ) {
    this.writer = new FrameWriter(transport, this);
    this.logged = port.log.begin('Exchange', { openEnded: true });
    this.generation = peer.generation;
  }

  get address(): string {
    return this.peer.address;
  }

  get slowReader(): number {
    return this.port.base.limits.slowReader;
  }

  /** Sets the login of all calls. Without this, the first frame does. */
  authorize(authorization: string): void {
    this.authorization = authorization;
    try {
      if (!this.failure) this.login = this.port.logins.add(this);
    } catch (error) {
      this.end(Refusal.from(error).error);
    }
  }

  receive(bytes: Buffer): void {
    if (this.state === 'closed') return;
    this.framesRead += 1;
    if (this.framesRead === framesPerTurn) setImmediate(() => this.beginTurn());
    try {
      const frame = decodeRequest(bytes);
      if (frame.generation !== undefined) this.generation = Number(frame.generation);
      if (this.authorization === undefined) this.authorize(frame.authorization);
      if (frame.cancel) this.calls.get(frame.id)?.abort(new ChatError('REQUEST_CANCELLED'));
      // A refusal with this id would pass for the response of the first call.
      else if (this.calls.has(frame.id)) this.end(new ChatError('REQUEST_ID_IN_USE'));
      else this.accept(frame, bytes.length);
    } catch (error) {
      this.end(Refusal.from(error).error);
    }
    this.update();
  }

  /** The client sends no more. Its calls and streams go on. */
  halfClose(): void {
    if (this.state === 'open') this.state = 'finishing';
    this.update();
  }

  /** Ends streams and waiting calls with the error, and then the exchange, once running calls have their responses. */
  end(error: ChatError): void {
    if (this.failure || this.state === 'closed') return;
    this.state = 'finishing';
    this.failure = error;
    for (const call of this.waiting?.keys() ?? []) call.abort(error);
    for (const call of this.calls.values()) if (call.route.kind === 'stream') call.abort(error, true);
    this.update();
  }

  /** Ends the exchange without waiting for responses. Idempotent. */
  close(error?: ChatError): void {
    if (this.state === 'closed') return;
    this.state = 'closed';
    this.writer.close();
    for (const call of this.calls.values()) call.abort(error ?? new ChatError('REQUEST_CANCELLED'));
    if (this.login) this.port.logins.remove(this.login);
    this.port.remove(this);
    if (!error) this.logged.succeed();
    this.transport.close(error && this.logged.fail(error, () => this.address));
    this.update();
  }

  sweep(): void {
    this.transport.keepAlive?.(this.paused || this.writer.congested);
  }

  createContext(): RequestContext {
    const { port, peer, authorization } = this;
    const context = new RequestContext(
      port.base,
      authorization,
      undefined,
      () => peer.address,
      undefined,
      peer.userAgent,
    );
    context.generation = this.generation;
    context.isLocal = () => peer.isLocal;
    return context;
  }

  sendItem(call: ExchangeCall, frame: Uint8Array): void {
    if (call.bytes > 0) {
      // The limit of subscriptions covers the memory of the call and of the exchange from now on.
      this.hold.settle();
      this.runningBytes -= call.bytes;
      call.bytes = 0;
    }
    this.send(frame);
    if (this.writer.congested) (this.blocked ??= []).push(call);
    else call.pull();
  }

  respond(call: ExchangeCall, frame: Uint8Array): void {
    this.calls.delete(call.id);
    this.stopWaiting(call);
    this.send(frame);
  }

  release(call: ExchangeCall, refusal: Refusal | undefined): void {
    this.runningCalls -= 1;
    this.runningBytes -= call.bytes;
    if (refusal?.error.code === 'UNAVAILABLE' && this.port.shouldLeave())
      this.end(new ChatError('STORE_UNAVAILABLE'));
    this.startWaiting();
    this.update();
  }

  onWritten(): void {
    // Calls come first, or a stream that catches up would starve them.
    this.startWaiting();
    const { blocked } = this;
    if (blocked && !this.writer.congested) {
      this.blocked = undefined;
      for (const call of blocked) call.pull();
    }
    this.update();
  }

  onSlowReader(): void {
    this.close(new ChatError('SUBSCRIBER_SLOW', { retryDelay: 1_000 }));
  }

  private get hasRoom(): boolean {
    return this.runningCalls < maxRunningCalls && !this.writer.congested && this.state !== 'closed';
  }

  private accept(frame: ExchangeRequest, length: number): void {
    const { id, method, timeoutMs } = frame;
    const route = this.port.routes.get(method);
    if (this.failure) {
      // Only while it waits for other calls, so that a client cannot keep the exchange open by sending more.
      if (this.calls.size > 0) this.send(encodeRefusal(id, new Refusal(this.failure)));
    } else if (method === '') this.send(encodePong(id, this.port.base.cluster.clock.now()));
    else if (route) {
      const call = new ExchangeCall(this, id, route, length + callOverhead);
      this.calls.set(id, call);
      if (timeoutMs > 0) call.limitTime(timeoutMs);
      if (!this.waiting && this.hasRoom) this.start(call, frame);
      else {
        // The copy frees the larger buffer in which the body arrived.
        (this.waiting ??= new Map()).set(call, {
          body: new Uint8Array(frame.body),
          generation: frame.generation,
        });
        this.waitingBytes += length;
      }
    } else this.send(encodeRefusal(id, new Refusal(new ChatError('METHOD_UNKNOWN'))));
  }

  private start(call: ExchangeCall, { body, generation }: CallInput): void {
    this.runningCalls += 1;
    this.runningBytes += call.bytes;
    const context = this.createContext();
    context.generation = generation === undefined ? this.peer.generation : Number(generation);
    call.start(context, body, this.port.log.begin(call.route.method.name, call.route.policy));
  }

  private startWaiting(): void {
    if (!this.waiting) return;
    for (const [call, frame] of this.waiting) {
      if (!this.hasRoom) return;
      this.stopWaiting(call);
      this.start(call, frame);
    }
  }

  private stopWaiting(call: ExchangeCall): void {
    if (!this.waiting?.delete(call)) return;
    this.waitingBytes -= call.bytes - callOverhead;
    if (this.waiting.size === 0) this.waiting = undefined;
  }

  private send(frame: Uint8Array): void {
    if (this.state === 'closed') return;
    this.writer.add(frame);
    this.update();
  }

  private beginTurn(): void {
    this.framesRead = 0;
    this.update();
  }

  /** Applies the counters to the memory budget, to back-pressure, and to the end of the exchange. */
  private update(): void {
    const { writer, waitingBytes } = this;
    const waitingCalls = this.waiting?.size ?? 0;
    this.hold.set(this.runningBytes + waitingBytes + writer.bytes, waitingCalls);
    if (this.state === 'closed') {
      if (this.runningCalls === 0) this.hold.end();
      return;
    }
    const paused =
      waitingCalls >= maxWaitingCalls ||
      waitingBytes >= maxWaitingBytes ||
      writer.bytes >= maxUnsentBytes ||
      this.framesRead >= framesPerTurn;
    if (paused !== this.paused) {
      this.paused = paused;
      if (paused) this.transport.pause();
      else this.transport.resume();
    }
    const isDone = this.state === 'finishing' && this.calls.size === 0;
    if (isDone && writer.bytes === 0) this.close(this.failure);
    else if (isDone || writer.congested) writer.expectProgress();
  }
}
