import { constants } from 'node:http2';
import type { ServerWritableStream } from '@grpc/grpc-js';
import type { Taker } from '../../chat/delivery/delivery.js';
import { ChatError } from '../../chat/errors/chat-error.js';
import type { RunningRequest } from '../../rpc/request-log.js';
import type { OpenedStream, StreamRoute } from '../../rpc/route.js';
import { reuseBuffers } from './grpc-buffers.js';
import { streamOf } from './grpc-internals.js';
import { holdOf } from './grpc-memory.js';
import { toStatus } from './grpc-status.js';

type StreamCall = ServerWritableStream<Buffer, Buffer>;

/** Size of a large item in bytes. Files consist of them. */
const large = 64 * 1_024;
/** Maximum of large items that are being sent. grpc-js itself takes 16 items of any size before it asks to wait. */
const mostLarge = 2;
/** Milliseconds that a disconnected caller has to read the reason. */
const grace = 5_000;
/** Milliseconds after which the caller may subscribe again. */
const slowRetry = 1_000;

/**
 * Sends the items of a subscription to its caller. It receives items by callback instead of awaiting them in a loop,
 * which saves a kibibyte of memory for each of many idle streams.
 */
export class GrpcStream implements Taker<unknown> {
  private stream: OpenedStream<unknown> | undefined;
  private over = false;
  /** Number of large items that are being sent. */
  private unsent = 0;

  /** `slowReader`: milliseconds after which a caller that does not read is disconnected. */
  constructor(
    private readonly route: StreamRoute,
    private readonly call: StreamCall,
    private readonly running: RunningRequest,
    private readonly slowReader: number,
  ) {}

  async follow(open: () => Promise<OpenedStream<unknown>>): Promise<void> {
    try {
      this.stream = await open();
    } catch (error) {
      this.reject(error);
      return;
    }
    const { items } = this.stream;
    const leave = () => void items.return();
    this.call.on('cancelled', leave);
    this.call.on('error', leave);
    this.goOn();
  }

  /** Receives the next item. */
  resolve(next: IteratorResult<unknown, undefined>): void {
    if (next.done) this.finish();
    else this.tell(next.value);
  }

  /** Receives an error of the stream. Also called for errors of this class. */
  reject(error: unknown): void {
    if (this.end()) this.call.emit('error', toStatus(this.running.fail(error)));
  }

  private goOn(): void {
    // The caller has gone, and further items would stay in memory. This can happen before the listeners above are
    // added.
    if (this.call.cancelled || this.call.destroyed) this.finish();
    else this.stream?.items.take(this);
  }

  private tell(item: unknown): void {
    const { call, route, running } = this;
    running.hand();
    try {
      // The limit of subscriptions covers its memory from now on.
      holdOf(streamOf(call))?.settle();
      const bytes = route.toBytes(item);
      const ready = bytes.length < large ? call.write(bytes) : this.writeLarge(bytes);
      if (ready) this.goOn();
      else void this.untilRead();
    } catch (error) {
      this.reject(error);
    }
  }

  /** Returns whether the next item can follow at once. Otherwise the call emits `drain`, as usual. */
  private writeLarge(bytes: Buffer): boolean {
    const { call } = this;
    reuseBuffers(call, bytes);
    this.unsent += 1;
    const ready = call.write(bytes, () => {
      this.unsent -= 1;
      call.emit('drain');
    });
    return ready && this.unsent < mostLarge;
  }

  private async untilRead(): Promise<void> {
    const { call } = this;
    if (await drained(call, this.slowReader)) {
      this.goOn();
      return;
    }
    resetLater(call);
    this.reject(new ChatError('SUBSCRIBER_SLOW', { retryDelay: slowRetry }));
  }

  private finish(): void {
    if (!this.end()) return;
    this.running.succeed();
    this.call.end();
  }

  /** Returns false if it has ended before. */
  private end(): boolean {
    if (this.over) return false;
    this.over = true;
    void this.stream?.items.return();
    this.stream?.onEnd?.();
    return true;
  }
}

/** Resolves when the caller has read the waiting items or has gone; with false after `limit` milliseconds. */
async function drained(call: StreamCall, limit: number): Promise<boolean> {
  const events = ['drain', 'cancelled', 'error'];
  return new Promise((resolve) => {
    const finish = (inTime: boolean) => {
      clearTimeout(timer);
      for (const event of events) call.off(event, goOn);
      resolve(inTime);
    };
    const goOn = () => finish(true);
    const timer = setTimeout(() => finish(false), limit);
    for (const event of events) call.on(event, goOn);
    if (call.cancelled) goOn();
  });
}

/**
 * The status follows the unread items. If the caller does not read them within `grace`, the stream is closed to free
 * the memory.
 */
function resetLater(call: StreamCall): void {
  const stream = streamOf(call);
  const timer = setTimeout(() => stream.close(constants.NGHTTP2_ENHANCE_YOUR_CALM), grace);
  stream.once('close', () => clearTimeout(timer));
}
