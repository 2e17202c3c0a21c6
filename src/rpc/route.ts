import {
  create,
  type DescMessage,
  type DescMethod,
  type DescMethodBiDiStreaming,
  type DescMethodClientStreaming,
  type DescMethodServerStreaming,
  type DescMethodUnary,
  type Message,
  type MessageInitShape,
  type MessageShape,
} from '@bufbuild/protobuf';
import type { TakenStream } from '../chat/delivery/delivery.js';
import { ChatError } from '../chat/errors/chat-error.js';
import { encodeBinary } from '../platform/protobuf/binary.js';
import { withReadBarrier, type ScopeRunner } from '../storage/kv/read-barrier.js';
import { encodeResponse, type ResponseFields } from './codec/encode-response.js';
import type { RequestKind } from './limits/request-deadline.js';
import type { Policy, Rules } from './policy.js';
import type { RequestContext } from './request-context.js';

export type UnaryRoute = {
  readonly kind: 'unary';
  readonly method: DescMethodUnary;
  readonly policy: Rules;
  readonly handle: (call: RequestContext, request: Message) => Promise<MessageInitShape<DescMessage>>;
};

export type StreamRoute = {
  readonly kind: 'stream';
  readonly method: DescMethodServerStreaming;
  readonly policy: Rules;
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
  /** Called once when the stream has ended for any reason. */
  close?(): void;
}

/** For calls between nodes, over gRPC only. */
export type DuplexRoute = {
  readonly kind: 'duplex';
  readonly method: DescMethodBiDiStreaming;
  readonly policy: Rules;
  readonly open: (call: RequestContext, answer: (bytes: Buffer) => void) => Promise<DuplexHandler>;
};

/** Receives a stream of requests and answers once. Over gRPC only; the web port takes files over HTTP. */
export type UploadRoute = {
  readonly kind: 'upload';
  readonly method: DescMethodClientStreaming;
  readonly policy: Rules;
  /** `requests`: each still has to be parsed. */
  readonly handle: (call: RequestContext, requests: AsyncIterable<Buffer>) => Promise<Message>;
};

/** Carries calls of the other routes of its port, over gRPC or a WebSocket. */
type ExchangeRoute = {
  readonly kind: 'exchange';
  readonly method: DescMethodBiDiStreaming;
  readonly policy: Rules;
};

/** `uses` is never set: it lets the compiler check that a route's feature has the services that the route calls. */
export type Uses<Services, Server = object> = {
  readonly uses?: (services: Services, server: Server) => void;
};

export type Route = ExchangeRoute | UnaryRoute | StreamRoute | DuplexRoute | UploadRoute;

/** Routes whose handlers find these services of features in `call.chat`, and `Server` in `call.server`. */
export type Routes<Services, Server = object> = readonly (Route & Uses<Services, Server>)[];

/** Throws METHOD_UNKNOWN. */
export type PolicyLookup = (method: DescMethod) => Rules;

/** For other protocols, whose requests stand for one of the routes. */
export function policyLookup(routes: readonly Route[]): PolicyLookup {
  const policies = new Map<DescMethod, Rules>(routes.map(({ method, policy }) => [method, policy]));
  return (method) => {
    const policy = policies.get(method);
    if (!policy) throw new ChatError('METHOD_UNKNOWN');
    return policy;
  };
}

type Awaitable<T> = T | Promise<T>;

function scopeOf({ screening }: RequestContext): ScopeRunner {
  return screening?.inScope ?? withReadBarrier;
}

/**
 * `kind`: what happens when the request takes too long. `handle` gets the caller whom the policy has authenticated, and
 * returns plain values.
 */
export function unary<I extends DescMessage, O extends DescMessage, Who, Services = object, Server = object>(
  method: DescMethodUnary<I, O>,
  kind: RequestKind,
  policy: Policy<Who, MessageShape<NoInfer<I>>>,
  handle: (
    call: RequestContext<Services, Server>,
    request: MessageShape<I>,
    who: Who,
  ) => Awaitable<ResponseFields<NoInfer<O>>>,
): UnaryRoute & Uses<Services, Server> {
  return {
    kind: 'unary',
    method,
    policy,
    handle: async (call, message) => {
      const request = message as MessageShape<I>;
      const work = () =>
        scopeOf(call)(() =>
          policy.guard(call, policy, request, (who) =>
            handle(call as RequestContext<Services, Server>, request, who),
          ),
        );
      const began = call.admission?.admit(policy, call, request);
      let response;
      try {
        response = await call.time.apply(kind, work);
      } finally {
        if (began !== undefined) call.admission?.finish(policy, began, response !== undefined);
      }
      return encodeResponse(method.output, response);
    },
  };
}

export function upload<I extends DescMessage, O extends DescMessage, Who, Services = object, Server = object>(
  method: DescMethodClientStreaming<I, O>,
  policy: Policy<Who, undefined>,
  handle: (
    call: RequestContext<Services, Server>,
    requests: AsyncIterable<Buffer>,
    who: Who,
  ) => Awaitable<MessageInitShape<O>>,
): UploadRoute & Uses<Services, Server> {
  return {
    kind: 'upload',
    method,
    policy,
    handle: async (call, requests) => {
      const work = () =>
        policy.guard(call, policy, undefined, (who) =>
          handle(call as RequestContext<Services, Server>, requests, who),
        );
      return create(method.output, await withReadBarrier(work));
    },
  };
}

export function duplex<Who, Services = object, Server = object>(
  method: DescMethodBiDiStreaming,
  policy: Policy<Who, undefined>,
  open: (call: RequestContext<Services, Server>, answer: (bytes: Buffer) => void, who: Who) => DuplexHandler,
): DuplexRoute & Uses<Services, Server> {
  return {
    kind: 'duplex',
    method,
    policy,
    open: (call, answer) =>
      policy.guard(call, policy, undefined, (who) =>
        open(call as RequestContext<Services, Server>, answer, who),
      ),
  };
}

export function stream<
  I extends DescMessage,
  O extends DescMessage,
  T,
  Who,
  Services = object,
  Server = object,
>(
  method: DescMethodServerStreaming<I, O>,
  policy: Policy<Who, MessageShape<NoInfer<I>>>,
  open: (
    call: RequestContext<Services, Server>,
    request: MessageShape<I>,
    who: Who,
  ) => Awaitable<OpenedStream<T>>,
  encode: (item: T) => MessageInitShape<O>,
  /** Default: what `encode` returns, in Protobuf's binary form. */
  toBytes?: (item: T) => Buffer,
): StreamRoute & Uses<Services, Server> {
  const toMessage = (item: unknown) => create(method.output, encode(item as T));
  return {
    kind: 'stream',
    method,
    policy,
    open: async (call, message) => {
      const request = message as MessageShape<I>;
      call.admission?.admit(policy, call, request);
      return scopeOf(call)(() =>
        policy.guard(call, policy, request, (who) =>
          open(call as RequestContext<Services, Server>, request, who),
        ),
      );
    },
    encode: toMessage,
    toBytes: (item) => toBytes?.(item as T) ?? encodeBinary(method.output, encode(item as T)),
  };
}
