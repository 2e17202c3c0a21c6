import type {
  DescMessage,
  DescMethodBiDiStreaming,
  DescMethodServerStreaming,
  DescMethodUnary,
  MessageInitShape,
  MessageShape,
} from '@bufbuild/protobuf';
import { Client, Metadata, credentials } from '@grpc/grpc-js';
import { decodeBinary, encodeBinary } from '../../platform/protobuf/binary.js';
import { Cluster, KV, Maintenance, Watch } from './api/etcdserverpb/rpc_pb.js';
import type { WatchCreateRequestSchema } from './api/etcdserverpb/rpc_pb.js';
import { EtcdError } from './etcd-error.js';
import { toEtcdError } from './grpc-error.js';
import { decodeWatchResponse } from './watch-response.js';
import type { WatchResponse } from './watch-response.js';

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

interface Cancellable {
  cancel(): void;
}

const channelOptions = {
  'grpc.max_receive_message_length': -1,
  'grpc.max_send_message_length': -1,
  // Disables retries, except harmless ones: for requests that were never sent, or that the server refused
  // unread.
  'grpc.enable_retries': 0,
  // Gives this client a connection of its own, which closes with it.
  'grpc.use_local_subchannel_pool': 1,
  // The member is on this machine. When it returns, calls should work at once.
  'grpc.initial_reconnect_backoff_ms': 100,
  'grpc.max_reconnect_backoff_ms': 500,
  'grpc.keepalive_time_ms': 10_000,
  'grpc.keepalive_timeout_ms': 5_000,
} as const;

/**
 * A typed client of one etcd member. Connects at the first call, and again after losing the connection. Never
 * repeats a call. Throws EtcdError.
 */
export class EtcdClient {
  private readonly client: Client;
  private readonly running = new Set<Cancellable>();
  private closed = false;

  /** `target`: HOST:PORT, or `unix:` and the path of a socket. */
  constructor(readonly target: string) {
    this.client = new Client(target, credentials.createInsecure(), channelOptions);
  }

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
  async *watch(
    request: MessageInitShape<typeof WatchCreateRequestSchema>,
    options: EtcdStreamOptions,
  ): AsyncGenerator<WatchResponse> {
    const create = { requestUnion: { case: 'createRequest' as const, value: request } };
    for await (const response of this.stream(Watch.method.watch, create, decodeWatchResponse, options)) {
      if (response.canceled || response.compactRevision > 0) throw canceled(response);
      yield response;
    }
  }

  /** Cancels running calls. Idempotent. */
  close(): void {
    this.closed = true;
    for (const call of this.running) call.cancel();
    this.client.close();
  }

  private unary<I extends DescMessage, O extends DescMessage>(
    method: DescMethodUnary<I, O>,
    request: MessageInitShape<I>,
    options: EtcdRequestOptions,
  ): Promise<MessageShape<O>> {
    return this.call(method, encodeBinary(method.input, request), decoderOf(method.output), options);
  }

  private async call<T>(
    method: DescMethodUnary,
    request: Buffer,
    decode: (answer: Buffer) => T,
    { deadline, signal, requireLeader }: EtcdRequestOptions,
  ): Promise<T> {
    this.requireOpen(method.name, signal);
    return new Promise((resolve, reject) => {
      const onAbort = () => call.cancel();
      const call = this.client.makeUnaryRequest(
        pathOf(method),
        identity,
        decode,
        request,
        metadataOf(requireLeader),
        { deadline: Date.now() + deadline },
        (error, response) => {
          this.running.delete(call);
          signal?.removeEventListener('abort', onAbort);
          if (response) resolve(response);
          else reject(error ? toEtcdError(error, method.name) : noAnswer(method.name));
        },
      );
      this.running.add(call);
      signal?.addEventListener('abort', onAbort, { once: true });
    });
  }

  /** The request side stays open, because etcd ends a watch when it closes. */
  private async *stream<I extends DescMessage, T>(
    method: DescMethodServerStreaming<I> | DescMethodBiDiStreaming<I>,
    request: MessageInitShape<I>,
    decode: (answer: Buffer) => T,
    { signal, requireLeader }: EtcdStreamOptions,
  ): AsyncGenerator<T> {
    const givenUp = () => signal.aborted;
    if (givenUp()) return;
    this.requireOpen(method.name, signal);
    const call = this.client.makeBidiStreamRequest(
      pathOf(method),
      identity,
      (answer: Buffer) => answer,
      metadataOf(requireLeader),
    );
    const onAbort = () => call.cancel();
    // After the loop, the call would have no listener for errors, and an error would end the program.
    call.on('error', () => undefined);
    this.running.add(call);
    signal.addEventListener('abort', onAbort, { once: true });
    try {
      call.write(encodeBinary(method.input, request));
      if (method.methodKind === 'server_streaming') call.end();
      for await (const answer of call) yield decode(answer as Buffer);
    } catch (cause) {
      if (givenUp()) return;
      throw toEtcdError(cause as Error, method.name);
    } finally {
      this.running.delete(call);
      signal.removeEventListener('abort', onAbort);
      call.cancel();
    }
  }

  private requireOpen(method: string, signal: AbortSignal | undefined): void {
    if (this.closed) throw new EtcdError('NOT_SENT', `etcd ${method}: the client is closed`);
    if (signal?.aborted) throw new EtcdError('NOT_SENT', `etcd ${method}: canceled before it was sent`);
  }
}

function identity(bytes: Buffer): Buffer {
  return bytes;
}

function decoderOf<O extends DescMessage>(schema: O): (answer: Buffer) => MessageShape<O> {
  return (answer) => decodeBinary(schema, answer);
}

function pathOf({ parent, name }: { parent: { typeName: string }; name: string }): string {
  return `/${parent.typeName}/${name}`;
}

function metadataOf(requireLeader: boolean | undefined): Metadata {
  const metadata = new Metadata();
  if (requireLeader) metadata.set('hasleader', 'true');
  return metadata;
}

function noAnswer(method: string): EtcdError {
  return new EtcdError('OUTCOME_UNKNOWN', `etcd ${method}: no response`);
}

function canceled({ compactRevision, cancelReason }: WatchResponse): EtcdError {
  if (compactRevision > 0) {
    const message = `etcd Watch: revisions before ${compactRevision} were compacted`;
    return new EtcdError('COMPACTED', message, { compactRevision: BigInt(compactRevision) });
  }
  return new EtcdError('OUTCOME_UNKNOWN', `etcd Watch: canceled: ${cancelReason}`);
}
