import type {
  DescMessage,
  DescMethodBiDiStreaming,
  DescMethodServerStreaming,
  DescMethodUnary,
  MessageInitShape,
  MessageShape,
} from '@bufbuild/protobuf';
import { decodeBinary, encodeBinary } from '../../platform/protobuf/binary.js';
import { Cluster, KV, Maintenance, Watch, type WatchCreateRequestSchema } from './api/etcdserverpb/rpc_pb.js';
import { EtcdError } from './etcd-error.js';
import type { CallListener, CallRequest, MemberCall } from './member-call.js';
import { MemberConnection } from './member-connection.js';
import { decodeWatchResponse, type WatchResponse } from './watch-response.js';

export type EtcdRequestOptions = {
  /** Milliseconds after which the call is cancelled. Its outcome is unknown then. */
  readonly deadline: number;
  /** Cancels the call. */
  readonly signal?: AbortSignal | undefined;
  /**
   * Refuses the call with NO_LEADER if the member knows no leader, instead of waiting for one. Default:
   * false.
   */
  readonly requireLeader?: boolean;
};

export type EtcdStreamOptions = {
  /** Ends the stream without an error. */
  readonly signal: AbortSignal;
  /**
   * Ends the stream with an error if the member has had no leader for three election timeouts. Default:
   * false.
   */
  readonly requireLeader?: boolean;
};

type RequestOf<M extends { readonly input: DescMessage }> = MessageInitShape<M['input']>;

/** Messages of a stream that may wait for its reader. */
const mostUnread = 16;

/**
 * A typed client of one etcd member. Connects at the first call, and again after losing the connection. Never
 * repeats a call. Throws EtcdError. It speaks gRPC itself (docs/development/design/requests.md#the-cpu-cost-of-a-send).
 */
export class EtcdClient {
  /** The last one takes new calls. Earlier ones may still finish theirs. */
  private connections: MemberConnection[] = [];
  private closed = false;

  /** `target`: HOST:PORT, or `unix:` and the path of a socket. */
  constructor(readonly target: string) {}

  range(request: RequestOf<typeof KV.method.range>, options: EtcdRequestOptions) {
    return this.unary(KV.method.range, request, options);
  }

  txn(request: RequestOf<typeof KV.method.txn>, options: EtcdRequestOptions) {
    return this.unary(KV.method.txn, request, options);
  }

  /** Takes an encoded request and returns the encoded response. */
  txnBytes(request: Buffer, options: EtcdRequestOptions): Promise<Buffer> {
    return this.call(KV.method.txn, request, identity, options);
  }

  compact(request: RequestOf<typeof KV.method.compact>, options: EtcdRequestOptions) {
    return this.unary(KV.method.compact, request, options);
  }

  memberAdd(request: RequestOf<typeof Cluster.method.memberAdd>, options: EtcdRequestOptions) {
    return this.unary(Cluster.method.memberAdd, request, options);
  }

  memberRemove(request: RequestOf<typeof Cluster.method.memberRemove>, options: EtcdRequestOptions) {
    return this.unary(Cluster.method.memberRemove, request, options);
  }

  memberUpdate(request: RequestOf<typeof Cluster.method.memberUpdate>, options: EtcdRequestOptions) {
    return this.unary(Cluster.method.memberUpdate, request, options);
  }

  memberList(request: RequestOf<typeof Cluster.method.memberList>, options: EtcdRequestOptions) {
    return this.unary(Cluster.method.memberList, request, options);
  }

  memberPromote(request: RequestOf<typeof Cluster.method.memberPromote>, options: EtcdRequestOptions) {
    return this.unary(Cluster.method.memberPromote, request, options);
  }

  alarm(request: RequestOf<typeof Maintenance.method.alarm>, options: EtcdRequestOptions) {
    return this.unary(Maintenance.method.alarm, request, options);
  }

  /** The member's own state, whether or not it reaches the others. */
  status(options: EtcdRequestOptions) {
    return this.unary(Maintenance.method.status, {}, options);
  }

  /** The member answers no other calls during this. */
  defragment(options: EtcdRequestOptions) {
    return this.unary(Maintenance.method.defragment, {}, options);
  }

  /** Only works on the leader. */
  moveLeader(request: RequestOf<typeof Maintenance.method.moveLeader>, options: EtcdRequestOptions) {
    return this.unary(Maintenance.method.moveLeader, request, options);
  }

  /** The member's database, in chunks. */
  async *snapshot(options: EtcdStreamOptions) {
    const { method } = Maintenance;
    yield* this.stream(method.snapshot, {}, decoderOf(method.snapshot.output), options);
  }

  /**
   * A watch. Yields the response that confirms its creation, then those with events. Throws COMPACTED if its
   * start was compacted. After any other error, a new watch can continue after the last received revision.
   */
  watch(
    request: MessageInitShape<typeof WatchCreateRequestSchema>,
    options: EtcdStreamOptions,
  ): AsyncGenerator<WatchResponse> {
    const create = { requestUnion: { case: 'createRequest' as const, value: request } };
    return this.stream(Watch.method.watch, create, decodeLiveWatch, options);
  }

  /** Cancels running calls. Idempotent. */
  close(): void {
    this.closed = true;
    for (const connection of this.connections) connection.close();
  }

  private unary<I extends DescMessage, O extends DescMessage>(
    method: DescMethodUnary<I, O>,
    request: MessageInitShape<I>,
    options: EtcdRequestOptions,
  ): Promise<MessageShape<O>> {
    return this.call(method, encodeBinary(method.input, request), decoderOf(method.output), options);
  }

  private call<T>(
    method: DescMethodUnary,
    message: Buffer,
    decode: (answer: Buffer) => T,
    { deadline, signal, requireLeader }: EtcdRequestOptions,
  ): Promise<T> {
    return new Promise((resolve, reject) => {
      let answer: Buffer | undefined;
      const onEnd = (error: EtcdError | undefined) => {
        try {
          if (error || !answer) reject(error ?? noAnswer(method.name));
          else resolve(decode(answer));
        } catch (cause) {
          reject(noAnswer(method.name, cause));
        }
      };
      this.start(
        { method, message, deadline, signal, requireLeader },
        { onMessage: (bytes) => (answer = bytes), onEnd },
      );
    });
  }

  /** The request side of a watch stays open, because etcd ends the watch when it closes. */
  private async *stream<I extends DescMessage, T>(
    method: DescMethodServerStreaming<I> | DescMethodBiDiStreaming<I>,
    request: MessageInitShape<I>,
    decode: (answer: Buffer) => T,
    { signal, requireLeader }: EtcdStreamOptions,
  ): AsyncGenerator<T> {
    const givenUp = () => signal.aborted;
    if (givenUp()) return;
    const message = encodeBinary(method.input, request);
    const staysOpen = method.methodKind === 'bidi_streaming';
    const inbox: (Buffer | EtcdError | 'end')[] = [];
    let wake: (() => void) | undefined;
    const add = (item: (typeof inbox)[number]) => {
      inbox.push(item);
      wake?.();
    };
    const call = this.start(
      { method, message, staysOpen, signal, requireLeader },
      {
        onMessage: (answer) => {
          add(answer);
          if (inbox.length >= mostUnread) call.pause();
        },
        onEnd: (error) => add(error ?? 'end'),
      },
    );
    try {
      while (!givenUp()) {
        const item = inbox.shift();
        if (item === 'end') return;
        if (item instanceof EtcdError) throw item;
        if (item) yield decode(item);
        else {
          call.resume();
          await new Promise<void>((resolve) => (wake = resolve));
        }
      }
    } catch (cause) {
      throw cause instanceof EtcdError ? cause : noAnswer(method.name, cause);
    } finally {
      call.cancel();
    }
  }

  private start(request: CallRequest, listener: CallListener): MemberCall {
    const { name } = request.method;
    if (this.closed) throw new EtcdError('NOT_SENT', `etcd ${name}: the client is closed`);
    if (request.signal?.aborted) throw new EtcdError('NOT_SENT', `etcd ${name}: canceled before it was sent`);
    return this.connection(name).start(request, listener);
  }

  private connection(method: string): MemberConnection {
    const last = this.connections.at(-1);
    if (last?.takesCalls) return last;
    try {
      const connection = new MemberConnection(this.target);
      this.connections = [...this.connections.filter(({ isOver }) => !isOver), connection];
      return connection;
    } catch (cause) {
      throw new EtcdError('NOT_SENT', `etcd ${method}: cannot connect to ${this.target}`, { cause });
    }
  }
}

function identity(bytes: Buffer): Buffer {
  return bytes;
}

function decoderOf<O extends DescMessage>(schema: O): (answer: Buffer) => MessageShape<O> {
  return (answer) => decodeBinary(schema, answer);
}

function decodeLiveWatch(answer: Buffer): WatchResponse {
  const response = decodeWatchResponse(answer);
  if (response.canceled || response.compactRevision > 0) throw canceled(response);
  return response;
}

function noAnswer(method: string, cause?: unknown): EtcdError {
  return new EtcdError('OUTCOME_UNKNOWN', `etcd ${method}: no valid response`, { cause });
}

function canceled({ compactRevision, cancelReason }: WatchResponse): EtcdError {
  if (compactRevision > 0) {
    const message = `etcd Watch: revisions before ${compactRevision} were compacted`;
    return new EtcdError('COMPACTED', message, { compactRevision: BigInt(compactRevision) });
  }
  return new EtcdError('OUTCOME_UNKNOWN', `etcd Watch: canceled: ${cancelReason}`);
}
