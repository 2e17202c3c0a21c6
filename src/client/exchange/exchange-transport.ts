import {
  create,
  fromBinary,
  toBinary,
  type DescMessage,
  type DescMethod,
  type DescMethodStreaming,
  type DescMethodUnary,
  type MessageInitShape,
  type MessageShape,
} from '@bufbuild/protobuf';
import {
  Code,
  ConnectError,
  createContextKey,
  createContextValues,
  type ContextValues,
  type StreamResponse,
  type Transport,
  type UnaryResponse,
} from '@connectrpc/connect';
import { createAsyncIterable } from '@connectrpc/connect/protocol';
import { defaultTiming, type ExchangeConnection } from './exchange-connection.js';
import { abortError, lostError, type CallLimits } from './exchange-errors.js';
import { ExchangeSupport } from './exchange-support.js';
import type { OpenSocket } from './frame-socket.js';
import { silenceWatch } from './heartbeat.js';
import { LoginChannel, usageWindow, type ChannelDependencies } from './login-channel.js';
import type { Path } from './send-order.js';
import { StreamBuffer } from './stream-buffer.js';

type RequestHeaders = Parameters<Transport['unary']>[3];

export type ExchangeOptions = {
  readonly timing?: typeof defaultTiming;
  /** While it returns true, calls are ordinary requests. */
  readonly bypass?: () => boolean;
};

/** A larger request would delay the other calls, or end the exchange. */
const maxBodyBytes = 256 * 1_024;
const ordinary = createContextKey(false);

/**
 * Carries the calls and subscriptions of each login over one exchange with a server. All else, and everything while no
 * exchange is open, is an ordinary request of the fallback, which therefore also explains why a server cannot be reached.
 * A call takes one of the two paths, once.
 */
export class ExchangeTransport implements Transport {
  private readonly dependencies: ChannelDependencies;
  private readonly channels = new Map<string, LoginChannel>();
  private sweptAt = performance.now();

  constructor(
    fallback: Transport,
    open: OpenSocket,
    private readonly options: ExchangeOptions = {},
  ) {
    this.dependencies = {
      fallback,
      open,
      timing: options.timing ?? defaultTiming,
      support: new ExchangeSupport(),
    };
  }

  readonly unary = <I extends DescMessage, O extends DescMessage>(
    method: DescMethodUnary<I, O>,
    signal: AbortSignal | undefined,
    timeoutMs: number | undefined,
    headers: RequestHeaders,
    input: MessageInitShape<I>,
    values?: ContextValues,
  ): Promise<UnaryResponse<I, O>> => {
    const { fallback, support } = this.dependencies;
    const send = (path: Path, limits: CallLimits): Promise<UnaryResponse<I, O>> => {
      const body = path && encode(method.input, input);
      if (body) return call(path, method, body, limits);
      return support.observe(
        fallback.unary(method, signal, limits.timeoutMs, headers, input, values),
        signal,
      );
    };
    const isCarried = method.parent.typeName.startsWith('holdfast.v1.') && method.name !== 'ImportFile';
    const channel = isCarried && !signal?.aborted ? this.channelOf(headers, values) : undefined;
    if (channel && method.name === 'SendMessage') return channel.sends.run({ signal, timeoutMs }, send);
    return send(channel?.pathForCall(), { signal, timeoutMs });
  };

  readonly stream = async <I extends DescMessage, O extends DescMessage>(
    method: DescMethodStreaming<I, O>,
    signal: AbortSignal | undefined,
    timeoutMs: number | undefined,
    headers: RequestHeaders,
    input: AsyncIterable<MessageInitShape<I>>,
    values?: ContextValues,
  ): Promise<StreamResponse<I, O>> => {
    const { fallback, support } = this.dependencies;
    const request = (messages: typeof input): Promise<StreamResponse<I, O>> =>
      support.observe(fallback.stream(method, signal, timeoutMs, headers, messages, values), signal);
    const isCarried = nameOf(method) === 'holdfast.v1.MessageService/Subscribe';
    const channel = isCarried && !signal?.aborted ? this.channelOf(headers, values) : undefined;
    if (!channel || channel.hasSlowConsumer) return request(input);
    // The wait would prolong a deadline.
    if (!timeoutMs) await channel.prepareSubscription(signal);
    const messages: MessageInitShape<I>[] = [];
    for await (const message of input) messages.push(message);
    const connection = channel.usable();
    const body = connection && encode(method.input, messages[0]);
    if (!body || signal?.aborted) return request(createAsyncIterable(messages));

    const buffer = new StreamBuffer(() => (channel.hasSlowConsumer = true));
    const watch = values?.get(silenceWatch);
    if (watch) {
      watch.hasHeartbeat = true;
      buffer.onSilence = (silence) => {
        watch.onSilence(silence);
        void channel.replace(silence);
      };
    }
    const id = connection.begin(nameOf(method), body, { signal, timeoutMs }, buffer);
    // Like an ordinary response, this one begins when the server has answered.
    const first = await buffer.take();
    async function* items(): AsyncGenerator<MessageShape<O>> {
      try {
        for (let item = first; item; item = await buffer.take()) {
          if (signal?.aborted) throw abortError(signal);
          yield decode(method.output, item);
        }
      } finally {
        connection?.cancel(id, lostError());
      }
    }
    return {
      stream: true,
      service: method.parent,
      method,
      header: new Headers(),
      trailer: new Headers(),
      message: items(),
    };
  };

  /** Ends the exchanges and their calls. Later calls open new ones. */
  close(): void {
    for (const channel of this.channels.values()) channel.close();
    this.channels.clear();
  }

  /** Undefined without a login, and with headers for which a frame has no place. */
  private channelOf(headers: RequestHeaders, values: ContextValues | undefined): LoginChannel | undefined {
    if (!headers || values?.get(ordinary) || this.options.bypass?.()) return undefined;
    const { authorization, accept, ...others } = headers as Partial<Record<string, string>>;
    if (authorization === undefined || Object.keys(others).length > 0) return undefined;
    const key = `${authorization}\n${accept ?? ''}`;
    let channel = this.channels.get(key);
    if (!channel) {
      this.sweep();
      channel = new LoginChannel(this.dependencies, { authorization, ...(accept && { accept }) });
      this.channels.set(key, channel);
    }
    return channel;
  }

  private sweep(): void {
    if (performance.now() - this.sweptAt < usageWindow) return;
    this.sweptAt = performance.now();
    for (const [key, channel] of this.channels) if (channel.isUnused) this.channels.delete(key);
  }
}

/** Makes every call an ordinary request, even if there is an `ExchangeTransport` below. */
export function withoutExchange(transport: Transport): Transport {
  return {
    unary: (method, signal, timeoutMs, headers, input, values = createContextValues()) =>
      transport.unary(method, signal, timeoutMs, headers, input, values.set(ordinary, true)),
    stream: (method, signal, timeoutMs, headers, input, values = createContextValues()) =>
      transport.stream(method, signal, timeoutMs, headers, input, values.set(ordinary, true)),
  };
}

async function call<I extends DescMessage, O extends DescMessage>(
  connection: ExchangeConnection,
  method: DescMethodUnary<I, O>,
  body: Uint8Array,
  limits: CallLimits,
): Promise<UnaryResponse<I, O>> {
  const bytes = await new Promise<Uint8Array>((resolve, reject) => {
    connection.begin(nameOf(method), body, limits, { resolve, reject });
  });
  const message = decode(method.output, bytes);
  return {
    stream: false,
    service: method.parent,
    method,
    header: new Headers(),
    trailer: new Headers(),
    message,
  };
}

function nameOf({ parent, name }: Pick<DescMethod, 'parent' | 'name'>): string {
  return `${parent.typeName}/${name}`;
}

/** Undefined if the request is large or invalid. The fallback then sends it, or throws its usual error. */
function encode<I extends DescMessage>(
  schema: I,
  input: MessageInitShape<I> | undefined,
): Uint8Array | undefined {
  try {
    const body = toBinary(schema, create(schema, input));
    return body.length > maxBodyBytes ? undefined : body;
  } catch {
    return undefined;
  }
}

function decode<O extends DescMessage>(schema: O, bytes: Uint8Array): MessageShape<O> {
  try {
    return fromBinary(schema, bytes);
  } catch (cause) {
    throw ConnectError.from(cause, Code.Internal);
  }
}
