import type { Message } from '@bufbuild/protobuf';
import type { Taker } from '../../chat/delivery/delivery.js';
import { ChatError } from '../../chat/errors/chat-error.js';
import { asBuffer } from '../../platform/as-buffer.js';
import { encodeBinary } from '../../platform/protobuf/binary.js';
import { needsScreening, screenRequest, senderOf } from '../../rpc/auth/screen-request.js';
import { binarySize } from '../../rpc/request-size.js';
import { parseBinary } from '../../rpc/parse-request.js';
import { Refusal } from '../../rpc/refusal.js';
import type { RequestContext } from '../../rpc/request-context.js';
import type { RunningRequest } from '../../rpc/request-log.js';
import type { OpenedStream, StreamRoute, UnaryRoute } from '../../rpc/route.js';
import { encodeRefusal, encodeResult, noBytes } from './frame-codec.js';

export type CarriedRoute = UnaryRoute | StreamRoute;

/** The exchange, as its calls see it. */
export interface CallHost {
  readonly address: string;
  /** Sends an item of a stream, and calls `pull` once there is room for the next. */
  sendItem(call: ExchangeCall, frame: Uint8Array): void;
  /** Sends the call's last frame. */
  respond(call: ExchangeCall, frame: Uint8Array): void;
  /** The call's work has ended. After a cancellation, that can be long after its response. */
  release(call: ExchangeCall, refusal: Refusal | undefined): void;
}

const maxTimer = 2 ** 31 - 1;

/** One call of an exchange. It gets exactly one last response, whatever ends it. */
export class ExchangeCall implements Taker<unknown> {
  private responded = false;
  private timer: NodeJS.Timeout | undefined;
  /** Defined while the work runs. */
  private running: RunningRequest | undefined;
  private stream: OpenedStream<unknown> | undefined;

  constructor(
    private readonly host: CallHost,
    readonly id: number,
    readonly route: CarriedRoute,
    /** What the call adds to the memory of its exchange. */
    public bytes: number,
  ) {}

  limitTime(milliseconds: number): void {
    if (milliseconds > maxTimer) return;
    this.timer = setTimeout(() => this.abort(new ChatError('REQUEST_TIMED_OUT')), milliseconds);
  }

  /** Unless the request is large or waits for memory, enters the route before it returns. A send takes its turn there, so sends keep the order in which they start. */
  start(context: RequestContext, body: Uint8Array, running: RunningRequest): void {
    this.running = running;
    void this.run(context, body);
  }

  /** Responds with the error now. A stream ends, and other work goes on. `failed`: the log counts it as a refusal. */
  abort(error: ChatError, failed = false): void {
    if (this.stream && failed) this.reject(error);
    else {
      this.respond(encodeRefusal(this.id, new Refusal(error)));
      if (this.stream) this.succeed(noBytes);
    }
  }

  pull(): void {
    this.stream?.items.take(this);
  }

  resolve(next: IteratorResult<unknown, undefined>): void {
    const { route, running } = this;
    if (!running || route.kind !== 'stream') return;
    try {
      if (next.done) this.succeed(noBytes);
      else {
        running.hand();
        this.host.sendItem(this, encodeResult(this.id, route.toBytes(next.value), true));
      }
    } catch (error) {
      this.reject(error);
    }
  }

  reject(error: unknown): void {
    const refusal = this.stop()?.fail(error, () => this.host.address);
    if (!refusal) return;
    this.respond(encodeRefusal(this.id, refusal));
    this.host.release(this, refusal);
  }

  private async run(context: RequestContext, body: Uint8Array): Promise<void> {
    const { route } = this;
    try {
      if (needsScreening(context, route, body.length)) await screenRequest(context, route, asBuffer(body));
      const { input, output } = route.method;
      const whileParsed = <T>(handle: (call: RequestContext, request: Message) => Promise<T>) =>
        context.whileParsed(senderOf(context, route), binarySize(input, body), () =>
          handle(context, parseBinary(input, body)),
        );
      if (route.kind === 'unary') {
        this.succeed(encodeBinary(output, await whileParsed(route.handle)));
        return;
      }
      this.stream = await whileParsed(route.open);
      if (this.responded) this.succeed(noBytes);
      else this.pull();
    } catch (error) {
      // Never within `start`, where the end of one call would start the next, and so on down the stack.
      queueMicrotask(() => this.reject(error));
    }
  }

  private succeed(body: Uint8Array): void {
    const running = this.stop();
    if (!running) return;
    running.succeed();
    this.respond(encodeResult(this.id, body, false));
    this.host.release(this, undefined);
  }

  /** Undefined if the work has ended before. */
  private stop(): RunningRequest | undefined {
    const { running, stream } = this;
    this.running = undefined;
    this.stream = undefined;
    void stream?.items.return();
    stream?.onEnd?.();
    return running;
  }

  private respond(frame: Uint8Array): void {
    if (this.responded) return;
    this.responded = true;
    clearTimeout(this.timer);
    this.host.respond(this, frame);
  }
}
