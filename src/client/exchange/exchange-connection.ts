import { create, fromBinary, toBinary, type MessageInitShape } from '@bufbuild/protobuf';
import { Code, ConnectError } from '@connectrpc/connect';
import {
  ExchangeRequestSchema,
  ExchangeResponseSchema,
  type ExchangeResponse,
} from '../../api/holdfast/v1/stream_pb.js';
import { generationIn } from '../../wire/generation.js';
import { serverClock } from '../transport/server-clock.js';
import { decodeError, lostError, watchLimits, type CallLimits } from './exchange-errors.js';
import type { ExchangeHeaders, FrameListener, FrameSocket, OpenSocket } from './frame-socket.js';
import { Heartbeat } from './heartbeat.js';

/** Milliseconds without data after which a connection is pinged, and milliseconds to wait for the answer. */
export const defaultTiming = { pingIntervalMs: 10_000, pingTimeoutMs: 5_000 };

// Timeouts count ticks of a timer, so a sleeping device or a blocked thread gets to read what has arrived meanwhile.
const pingTicks = 2;
/** For a ping without cause for doubt, whose answer may queue behind a file on a slow link. */
const routinePingTicks = 6;
const openTicks = 4;
const idleTicks = 12;
/** Milliseconds after which a busy connection is pinged too, for the server's time. */
const clockInterval = 60_000;
/** The server's limit. Beyond it, the server stops reading, also pings and cancellations. */
const maxCallsInFlight = 256;
/** A larger request can delay a ping on a slow link, as can the response to a read. */
const smallBodyBytes = 4_096;
const reads = /\/(Get|List|Search)/;
const pingId = 0;
const maxId = 2 ** 32 - 1;

export interface CallReceiver {
  /** Only streams have it. Returns an error to cancel the call with. */
  onItem?(body: Uint8Array): ConnectError | undefined;
  /** A call that has it keeps the heartbeat going. See `SilenceWatch`. */
  onSilence?: ((signal: AbortSignal) => void) | undefined;
  resolve(body: Uint8Array): void;
  reject(error: ConnectError): void;
}

type Call = {
  readonly receiver: CallReceiver;
  readonly signal: AbortSignal | undefined;
  readonly unwatch: () => void;
  /** The number of frames that had arrived when it began. */
  readonly framesBefore: number;
  /** Its frames may be large, and ahead of the next ping. */
  readonly mayDelayPing: boolean;
};

/** `unopened`: it has never carried a call. `broken`: neither side has ended it on purpose. */
export type Ending = 'unopened' | 'broken' | 'orderly';

/**
 * - `opening`: waits for the answer to its first ping, which proves that frames pass both ways. Takes no calls.
 * - `open`: takes calls.
 * - `doubtful`: may be half-open. Any frame makes it `open` again.
 * - `closed`: all its calls have ended.
 */
type State = 'opening' | 'open' | 'doubtful' | 'closed';

/** One exchange. It sends each call at most once, in the order of `begin`. */
export class ExchangeConnection implements FrameListener {
  private state: State = 'opening';
  /** Resolves when the state is `open` or `closed`. */
  settled: Promise<void>;
  private settle: (() => void) | undefined;
  private readonly socket: FrameSocket;
  private readonly generation: bigint | undefined;
  /** Keeps a Node.js process alive while there are calls. Browsers have a number here. */
  private readonly timer: ReturnType<typeof setInterval>;
  private readonly calls = new Map<number, Call>();
  /** The frames of the calls beyond the limit. */
  private readonly unsent = new Map<number, Uint8Array<ArrayBuffer>>();
  private heartbeat: Heartbeat | undefined;
  private lastId = 0;
  private frames = 0;
  // By the wall clock, which goes on during sleep.
  private heardTime = Date.now();
  private pingTime = Date.now();
  /** Until a frame has to arrive. */
  private ticksLeft = openTicks;
  private ticksIdle = 0;

  constructor(
    open: OpenSocket,
    private readonly headers: ExchangeHeaders,
    private readonly timing: typeof defaultTiming,
    private readonly onEnd: (ending: Ending) => void,
  ) {
    const generation = generationIn(headers.accept);
    this.generation = generation === undefined ? undefined : BigInt(generation);
    this.settled = new Promise((resolve) => (this.settle = resolve));
    this.socket = open(headers, this);
    this.timer = setInterval(() => this.tick(), timing.pingTimeoutMs / pingTicks);
    this.holdProcess();
  }

  get isIdle(): boolean {
    return this.calls.size === 0;
  }

  /** Whether a new call should use it. After a sleep, it has to answer a ping first. */
  check(): boolean {
    const { pingIntervalMs, pingTimeoutMs } = this.timing;
    if (since(this.heardTime) > pingIntervalMs + pingTimeoutMs) this.doubt();
    return this.state === 'open';
  }

  /** Only right after `check`, and before the signal has aborted. Returns the call's id. */
  begin(method: string, body: Uint8Array, limits: CallLimits, receiver: CallReceiver): number {
    do this.lastId = (this.lastId % maxId) + 1;
    while (this.calls.has(this.lastId));
    const id = this.lastId;
    const unwatch = watchLimits(limits, (error) => this.cancel(id, error));
    const mayDelayPing =
      this.ticksLeft === Infinity && !receiver.onItem && (body.length > smallBodyBytes || reads.test(method));
    this.calls.set(id, { receiver, signal: limits.signal, unwatch, framesBefore: this.frames, mayDelayPing });
    if (receiver.onSilence) this.heartbeat ??= this.startHeartbeat();
    this.heartbeat?.onCall();
    this.ticksIdle = 0;
    this.holdProcess();
    const frame = encode({ id, method, body, generation: this.generation });
    if (this.unsent.size > 0 || this.calls.size > maxCallsInFlight) this.unsent.set(id, frame);
    else this.socket.send(frame);
    return id;
  }

  /** Ends the call with the error, unless it has ended. */
  cancel(id: number, error: ConnectError): void {
    const call = this.calls.get(id);
    if (!call) return;
    if (!this.unsent.has(id)) this.socket.send(encode({ id, cancel: true }));
    // The caller may have given up on a dead socket, which its next attempt must avoid.
    if (call.framesBefore === this.frames || this.heartbeat?.isSilent) this.doubt();
    this.finish(id)?.reject(error);
  }

  doubt(): void {
    if (this.state !== 'open') return;
    this.state = 'doubtful';
    this.settled = new Promise((resolve) => (this.settle = resolve));
    // The next tick can come at once.
    this.ping(pingTicks + 1);
  }

  close(): void {
    this.end('orderly', undefined);
  }

  onOpen(): void {
    this.socket.send(encode({ authorization: this.headers.authorization, generation: this.generation }));
  }

  onFrame(bytes: Uint8Array): void {
    if (this.state === 'closed') return;
    let frame: ExchangeResponse;
    try {
      frame = fromBinary(ExchangeResponseSchema, bytes);
    } catch (cause) {
      this.onClose(cause);
      return;
    }
    if (frame.closing || (this.state === 'opening' && !frame.serverTimeMs))
      this.onClose(frame.error && decodeError(frame.error));
    else this.receive(frame);
  }

  onClose(cause: unknown): void {
    if (this.state === 'opening') this.end('unopened', cause);
    else this.end(isRefusal(cause) ? 'orderly' : 'broken', cause);
  }

  private receive({ id, body, error, more, serverTimeMs }: ExchangeResponse): void {
    if (this.state !== 'open') this.settle?.();
    this.state = 'open';
    this.frames += 1;
    this.heardTime = Date.now();
    this.ticksLeft = Infinity;
    this.heartbeat?.onFrame();
    if (id === pingId) {
      // An answer that has waited through a sleep has an old time.
      if (serverTimeMs && since(this.pingTime) < clockInterval) serverClock.compare(Number(serverTimeMs));
    } else if (more) {
      const failure = this.calls.get(id)?.receiver.onItem?.(body);
      if (failure) this.cancel(id, failure);
    } else if (error) this.finish(id)?.reject(decodeError(error));
    else this.finish(id)?.resolve(body);
  }

  private finish(id: number): CallReceiver | undefined {
    const call = this.calls.get(id);
    if (!call) return undefined;
    call.unwatch();
    this.calls.delete(id);
    if (call.receiver.onSilence && ![...this.calls.values()].some(({ receiver }) => receiver.onSilence)) {
      this.heartbeat?.stop();
      this.heartbeat = undefined;
    }
    this.holdProcess();
    this.unsent.delete(id);
    for (const [next, frame] of this.unsent) {
      if (this.calls.size - this.unsent.size >= maxCallsInFlight) break;
      // Calls that share a signal learn of its abort one after the other.
      if (this.calls.get(next)?.signal?.aborted) break;
      this.unsent.delete(next);
      this.socket.send(frame);
    }
    return call.receiver;
  }

  private end(ending: Ending, cause: unknown): void {
    if (this.state === 'closed') return;
    this.state = 'closed';
    clearInterval(this.timer);
    this.socket.close();
    this.settle?.();
    this.onEnd(ending);
    this.unsent.clear();
    for (const [id, { receiver }] of this.calls) {
      // A reason such as SHUTTING_DOWN would claim that nothing was done. An ended login allows no retry anyway.
      const applies =
        isRefusal(cause) && (receiver.onItem !== undefined || cause.code === Code.Unauthenticated);
      this.finish(id)?.reject(applies ? cause : lostError(cause));
    }
  }

  private startHeartbeat(): Heartbeat {
    return new Heartbeat({
      ping: () => this.ping(routinePingTicks),
      isBusy: () => [...this.calls.values()].some((call) => call.mayDelayPing),
      onSilence: (signal) => {
        for (const { receiver } of this.calls.values()) receiver.onSilence?.(signal);
      },
    });
  }

  private tick(): void {
    this.ticksLeft -= 1;
    if (this.isIdle) this.ticksIdle += 1;
    if (this.ticksLeft <= 0) this.onClose(new Error('no answer to a ping'));
    else if (this.ticksIdle >= idleTicks) this.close();
    else if (since(this.heardTime) >= this.timing.pingIntervalMs || since(this.pingTime) >= clockInterval)
      this.ping(routinePingTicks);
  }

  private ping(ticks: number): void {
    if (this.ticksLeft !== Infinity) return;
    this.ticksLeft = ticks;
    this.pingTime = Date.now();
    this.socket.send(encode({ id: pingId, generation: this.generation }));
  }

  private holdProcess(): void {
    const timer = this.timer as { ref?(): unknown; unref?(): unknown };
    if (this.isIdle) timer.unref?.();
    else timer.ref?.();
  }
}

function encode(frame: MessageInitShape<typeof ExchangeRequestSchema>): Uint8Array<ArrayBuffer> {
  return toBinary(ExchangeRequestSchema, create(ExchangeRequestSchema, frame));
}

function isRefusal(cause: unknown): cause is ConnectError {
  return cause instanceof ConnectError && cause.details.length > 0;
}

/** A clock that was set back counts like one that was set forward. */
function since(time: number): number {
  return Math.abs(Date.now() - time);
}
