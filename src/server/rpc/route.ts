import type { Caller } from '../../chat/context/types.js';
import { ChatError } from '../../chat/errors/chat-error.js';
import { encodeRewind } from '../../wire/generation.js';
import { create } from '@bufbuild/protobuf';
import type {
  DescMessage,
  DescMethodBiDiStreaming,
  DescMethodClientStreaming,
  DescMethodServerStreaming,
  DescMethodUnary,
  Message,
  MessageInitShape,
  MessageShape,
} from '@bufbuild/protobuf';
import type { Chat } from '../../chat/chat.js';
import type { TakenStream } from '../../chat/delivery/delivery.js';
import type { JobObserver } from '../../platform/jobs/job.js';
import { encodeBinary } from '../../platform/protobuf/binary.js';
import { withReadBarrier } from '../../storage/kv/read-barrier.js';
import type { ScopeRunner } from '../../storage/kv/read-barrier.js';
import type { Acme } from '../acme/acme.js';
import type { ConfiguredSecrets } from '../config/configured-secrets.js';
import type { Admission } from '../limits/admission.js';
import { classOf } from '../limits/request-class.js';
import { RequestDeadline } from '../limits/request-deadline.js';
import type { RequestKind } from '../limits/request-deadline.js';
import type { RequestLimits } from '../limits/request-limits.js';
import type { BackupScheduler } from '../status/backup-scheduler.js';
import type { Cluster } from '../status/cluster.js';

/** The addresses that clients are given. */
export type Addresses = {
  /** The public URL. If there is one, it is the first of `webServers`. */
  readonly url?: string;
  readonly servers: readonly string[];
  readonly webServers: readonly string[];
  /** With `url`: the other web addresses that do not come and go with nodes. */
  readonly configuredWebServers?: readonly string[];
};

/** What the server provides for every call. */
export interface ServerContext {
  /** Throws STORE_UNAVAILABLE until the store has been reached. */
  readonly chat: Chat;
  readonly cluster: Cluster;
  readonly addresses: Addresses;
  /** Undefined: no call is refused for overload. */
  readonly admission?: Admission | undefined;
  /** Time limit of a call in milliseconds; undefined for none. */
  readonly requestTimeout?: number | undefined;
  readonly limits: RequestLimits;
  readonly jobObserver?: JobObserver;
  /** Undefined without `acme` in the configuration. */
  readonly acme?: Acme | undefined;
  readonly scheduledBackups?: BackupScheduler | undefined;
  /** Returns false for an invalid level. */
  readonly setLogLevel?: (level: string) => boolean;
  /** A shell command that backs up the data, to be run on this machine. */
  readonly backupCommand?: string | undefined;
  readonly configuredSecrets?: ConfiguredSecrets | undefined;
  /** The date for responses, if the machine's clock shows another one. */
  readonly correctedDate?: string | undefined;
}

/** The authentication of a large request before it was decoded. */
export type Screening = {
  readonly caller: Caller;
  /** The session was read from the store, not from a cache. */
  readonly current: boolean;
  /** Continues with the read barrier of that check. */
  readonly inScope: ScopeRunner;
};

/** A call in any protocol. */
export class RequestContext implements ServerContext {
  readonly time: RequestDeadline;
  /** Name of the API's method that is called. It decides what the token of a bot may do. */
  method = '';
  /** The request, until `authenticate` has checked it against the token's reach. */
  uncheckedRequest: Message | undefined;
  /** The call has yet to read its login, and that read is its barrier. */
  needsCurrentLogin = false;
  /** Until `authenticate` has used it. */
  screening: Screening | undefined;
  /** Another node has sent the call, and has named a recipient that is not this node. */
  misdirected = false;
  /** The newest generation that the caller has seen. Undefined: it accepts any. */
  generation: number | undefined;
  /** The node id that the caller claims. */
  sender: string | undefined;
  /** Proves that the caller is the running node `sender`. */
  processToken: string | undefined;
  /** On the peer port of a managed node: the fingerprint of the caller's key, if the cluster's authority has signed it. */
  peerKey: string | undefined;

  constructor(
    private readonly base: ServerContext,
    /** The header `authorization`. */
    readonly authorization: string | undefined,
    /** Aborts when the caller has gone. Undefined for gRPC and exchanges, where the stream to the caller ends instead. */
    readonly signal: AbortSignal | undefined,
    private readonly findAddress: () => string,
    /**
     * Login name of an operator who calls through the socket in the data folder; undefined: the caller needs
     * a token.
     */
    readonly operator?: string,
    /** The header `user-agent`. */
    readonly userAgent = '',
  ) {
    this.time = new RequestDeadline(base.requestTimeout);
  }

  /** The address of the caller, or of the last untrusted proxy. */
  get address(): string {
    return this.findAddress();
  }

  setLogLevel(level: string): boolean {
    return this.base.setLogLevel?.(level) ?? false;
  }

  get backupCommand(): string | undefined {
    return this.base.backupCommand;
  }

  get configuredSecrets(): ConfiguredSecrets | undefined {
    return this.base.configuredSecrets;
  }

  get scheduledBackups(): BackupScheduler | undefined {
    return this.base.scheduledBackups;
  }

  get acme(): Acme | undefined {
    return this.base.acme;
  }

  get admission(): Admission | undefined {
    return this.base.admission;
  }

  get limits(): RequestLimits {
    return this.base.limits;
  }

  /** Also throws HISTORY_REWOUND or SERVER_SUPERSEDED, so that no request reaches another history than it was made for. */
  get chat(): Chat {
    const { chat } = this.base;
    if (this.generation === undefined) return chat;
    const rewind = chat.rewind();
    if (this.generation > (rewind?.generation ?? 0)) throw new ChatError('SERVER_SUPERSEDED');
    if (rewind && this.generation < rewind.generation)
      throw new ChatError('HISTORY_REWOUND', { metadata: encodeRewind(rewind) });
    return chat;
  }

  get cluster(): Cluster {
    return this.base.cluster;
  }

  get addresses(): Addresses {
    return this.base.addresses;
  }
}

export type UnaryRoute = {
  readonly kind: 'unary';
  readonly method: DescMethodUnary;
  readonly handle: (call: RequestContext, request: Message) => Promise<MessageInitShape<DescMessage>>;
};

export type StreamRoute = {
  readonly kind: 'stream';
  readonly method: DescMethodServerStreaming;
  readonly open: (call: RequestContext, request: Message) => Promise<OpenedStream<unknown>>;
  /** Converts an item of the stream to a message. */
  readonly encode: (item: unknown) => Message;
  /** The same message in Protobuf's binary form. */
  readonly toBytes: (item: unknown) => Buffer;
};

export type OpenedStream<T> = {
  readonly items: TakenStream<T>;
  /** Has to be called once when the stream ends for any reason. */
  readonly onEnd?: () => void;
};

/** Handles a bidirectional stream. */
export interface DuplexHandler {
  /** Handles a message of the caller. An error ends the stream. */
  take(bytes: Buffer): void;
  /** Asks the caller to end the stream soon. */
  leave(): void;
  /** Called after the caller's last message. Resolves when all answers were sent. */
  finish(): Promise<void>;
}

/** For calls between nodes, over gRPC only. */
export type DuplexRoute = {
  readonly kind: 'duplex';
  readonly method: DescMethodBiDiStreaming;
  readonly open: (
    call: RequestContext,
    answer: (bytes: Buffer) => void,
  ) => DuplexHandler | Promise<DuplexHandler>;
};

/** Receives a stream of requests and answers once. Over gRPC only; the web port takes files over HTTP. */
export type UploadRoute = {
  readonly kind: 'upload';
  readonly method: DescMethodClientStreaming;
  /** `requests`: each still has to be parsed. */
  readonly handle: (call: RequestContext, requests: AsyncIterable<Buffer>) => Promise<Message>;
};

/** Carries calls of the other routes of its port, over gRPC or a WebSocket. */
type ExchangeRoute = { readonly kind: 'exchange'; readonly method: DescMethodBiDiStreaming };

export type Route = ExchangeRoute | UnaryRoute | StreamRoute | DuplexRoute | UploadRoute;

function scopeOf({ screening }: RequestContext): ScopeRunner {
  return screening?.inScope ?? withReadBarrier;
}

export function unary<I extends DescMessage, O extends DescMessage>(
  method: DescMethodUnary<I, O>,
  kind: RequestKind,
  handle: (call: RequestContext, request: MessageShape<I>) => Promise<MessageInitShape<O>>,
): UnaryRoute {
  const requestClass = classOf(method);
  return {
    kind: 'unary',
    method,
    handle: async (call, request) => {
      call.method = method.name;
      call.needsCurrentLogin = true;
      call.uncheckedRequest = request;
      const work = () => scopeOf(call)(() => handle(call, request as MessageShape<I>));
      const began = call.admission?.admit(requestClass, call, request);
      let response;
      try {
        response = await call.limits.decoded.run(request, () => call.time.apply(kind, work));
      } finally {
        if (began !== undefined) call.admission?.finish(requestClass, began, response !== undefined);
      }
      return response;
    },
  };
}

export function upload<I extends DescMessage, O extends DescMessage>(
  method: DescMethodClientStreaming<I, O>,
  handle: (call: RequestContext, requests: AsyncIterable<Buffer>) => Promise<MessageInitShape<O>>,
): UploadRoute {
  return {
    kind: 'upload',
    method,
    handle: async (call, requests) => {
      call.method = method.name;
      return create(method.output, await withReadBarrier(() => handle(call, requests)));
    },
  };
}

export function duplex(method: DescMethodBiDiStreaming, open: DuplexRoute['open']): DuplexRoute {
  return { kind: 'duplex', method, open };
}

export function stream<I extends DescMessage, O extends DescMessage, T>(
  method: DescMethodServerStreaming<I, O>,
  open: (call: RequestContext, request: MessageShape<I>) => Promise<OpenedStream<T>>,
  encode: (item: T) => MessageInitShape<O>,
  /** Default: what `encode` returns, in Protobuf's binary form. */
  toBytes?: (item: T) => Buffer,
): StreamRoute {
  const requestClass = classOf(method);
  const toMessage = (item: unknown) => create(method.output, encode(item as T));
  return {
    kind: 'stream',
    method,
    open: async (call, request) => {
      call.admission?.admit(requestClass, call, request);
      call.method = method.name;
      call.uncheckedRequest = request;
      return call.limits.decoded.run(request, () =>
        scopeOf(call)(() => open(call, request as MessageShape<I>)),
      );
    },
    encode: toMessage,
    toBytes: (item) => toBytes?.(item as T) ?? encodeBinary(method.output, encode(item as T)),
  };
}
