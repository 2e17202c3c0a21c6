import {
  constants,
  type ClientHttp2Session,
  type ClientHttp2Stream,
  type IncomingHttpHeaders,
} from 'node:http2';
import { unescape } from 'node:querystring';
import { afterReceiving } from '../../platform/http2/after-receiving.js';
import { EtcdError, type EtcdErrorCode } from './etcd-error.js';
import { toEtcdError } from './grpc-error.js';
import { FrameReader, toFrame } from './grpc-frames.js';

/** Milliseconds. gRPC's header has eight digits. */
const longestDeadline = 99_999_999;

export type CallRequest = {
  readonly method: { readonly name: string; readonly parent: { readonly typeName: string } };
  readonly message: Uint8Array;
  /** Leaves the request side of the stream open. */
  readonly staysOpen?: boolean;
  /** Milliseconds. Default: none. */
  readonly deadline?: number;
  readonly signal?: AbortSignal | undefined;
  readonly requireLeader?: boolean | undefined;
};

export interface CallListener {
  onMessage(message: Buffer): void;
  /** Called once, and last. */
  onEnd(error: EtcdError | undefined): void;
}

/** One gRPC call. It succeeds only if etcd says so after a whole number of messages. */
export class MemberCall {
  private stream: ClientHttp2Stream | undefined;
  private ended = false;
  private readonly timer: NodeJS.Timeout | undefined;
  private readonly expires: number;

  constructor(
    private readonly request: CallRequest,
    private readonly listener: CallListener,
  ) {
    const { deadline = Infinity, signal } = request;
    this.expires = performance.now() + deadline;
    if (deadline <= longestDeadline)
      this.timer = setTimeout(() => this.fail('OUTCOME_UNKNOWN', 'timed out'), Math.max(deadline, 0));
    signal?.addEventListener('abort', this);
  }

  get isSent(): boolean {
    return this.stream !== undefined;
  }

  send(session: ClientHttp2Session): void {
    const { method, message, staysOpen, requireLeader } = this.request;
    const headers: Record<string, string> = {
      ':method': 'POST',
      ':path': `/${method.parent.typeName}/${method.name}`,
      'content-type': 'application/grpc',
      te: 'trailers',
    };
    if (this.timer) headers['grpc-timeout'] = `${Math.max(Math.ceil(this.expires - performance.now()), 1)}m`;
    if (requireLeader) headers.hasleader = 'true';
    try {
      this.stream = session.request(headers);
    } catch (cause) {
      this.fail('NOT_SENT', 'the connection is closing', cause);
      return;
    }
    this.follow(this.stream);
    if (staysOpen) this.stream.write(toFrame(message));
    else this.stream.end(toFrame(message));
  }

  /** Makes etcd hold back further messages. */
  pause(): void {
    this.stream?.pause();
  }

  resume(): void {
    this.stream?.resume();
  }

  /** Idempotent. */
  cancel(): void {
    this.fail('OUTCOME_UNKNOWN', 'canceled');
  }

  /** Called when the signal aborts. */
  handleEvent(): void {
    this.cancel();
  }

  /** Does nothing if the call has ended. */
  fail(code: EtcdErrorCode, details: string, cause?: unknown): void {
    if (!this.ended) this.end(new EtcdError(code, `etcd ${this.request.method.name}: ${details}`, { cause }));
  }

  private follow(stream: ClientHttp2Stream): void {
    const frames = new FrameReader();
    let last: IncomingHttpHeaders = {};
    // A refusal has its status in the only block of headers.
    const onHeaders = (headers: IncomingHttpHeaders) => (last = headers);
    const onEnd = () => {
      const status = last['grpc-status'];
      if (status === undefined || frames.isPartial) this.fail('OUTCOME_UNKNOWN', 'the connection was lost');
      else if (status === '0') this.end(undefined);
      else {
        const details = unescape(String(last['grpc-message'] ?? ''));
        this.end(toEtcdError(Number(status), details, this.request.method.name));
      }
    };
    stream.on('response', onHeaders).on('trailers', onHeaders).on('end', onEnd);
    stream.on('data', (chunk: Buffer) => {
      for (const message of frames.take(chunk)) if (!this.ended) this.listener.onMessage(message);
    });
    stream.on('error', (cause: Error) => this.fail('OUTCOME_UNKNOWN', cause.message, cause));
    // Without `end`, messages may be missing whatever the status says.
    stream.on('close', () => {
      if (last['grpc-status'] === '0') this.fail('OUTCOME_UNKNOWN', 'the connection was lost');
      else onEnd();
    });
  }

  private end(error: EtcdError | undefined): void {
    if (this.ended) return;
    this.ended = true;
    clearTimeout(this.timer);
    const { stream, request } = this;
    request.signal?.removeEventListener('abort', this);
    if (stream && (error || request.staysOpen)) {
      afterReceiving(() => stream.close(constants.NGHTTP2_CANCEL));
      // A stream with unread data would never be released.
      stream.resume();
    }
    this.listener.onEnd(error);
  }
}
