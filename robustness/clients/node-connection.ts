import {
  create,
  fromBinary,
  toBinary,
  type DescMessage,
  type DescMethodServerStreaming,
  type DescMethodUnary,
  type MessageInitShape,
  type MessageShape,
} from '@bufbuild/protobuf';
import type { Transport as ClientTransport } from '@connectrpc/connect';
import { status } from '@grpc/grpc-js';
import type { Traffic, Transport } from '../history/transport-record.js';
import type { Channel, Failure } from './transports/channel.js';
import { ExchangeChannel } from './transports/exchange-channel.js';
import { GrpcChannel } from './transports/grpc-channel.js';
import { openWebSocketLink } from './transports/websocket-link.js';

/** HOST:PORT of the gRPC port, and the URL of the web port. */
export type NodeAddresses = {
  readonly address: string;
  readonly webAddress: string;
  /** For a simulated node. */
  readonly inProcess?: { channel(): UnaryChannel; transport(): ClientTransport };
};

type UnaryChannel = Channel & Pick<GrpcChannel, 'ready'>;

export type CallOptions = {
  /** Empty for calls without a session. */
  readonly token: string;
  /** Milliseconds. */
  readonly deadline: number;
};

const unavailable: number = status.UNAVAILABLE;

/** Makes calls to one node over one transport, without retries and without trying other nodes. */
export class NodeConnection {
  readonly traffic: Traffic = { calls: 0, events: 0, interrupted: 0 };
  private readonly grpc: UnaryChannel;
  /** For calls with a token. */
  private readonly channel: Channel;

  constructor(
    { address, webAddress, inProcess }: NodeAddresses,
    readonly transport: Transport = 'unary',
  ) {
    if (inProcess) {
      this.channel = this.grpc = inProcess.channel();
      return;
    }
    const grpc = new GrpcChannel(address);
    this.grpc = grpc;
    this.channel =
      transport === 'unary'
        ? this.grpc
        : new ExchangeChannel((token, listener) =>
            transport === 'exchange'
              ? grpc.openLink(token, listener)
              : openWebSocketLink(webAddress, listener),
          );
  }

  /** Whether the node can be reached now. */
  async ready(): Promise<boolean> {
    return this.grpc.ready();
  }

  /** Rejects with a Failure. */
  async call<I extends DescMessage, O extends DescMessage>(
    method: DescMethodUnary<I, O>,
    request: MessageInitShape<I>,
    { token, deadline }: CallOptions,
  ): Promise<MessageShape<O>> {
    return new Promise((resolve, reject) => {
      (token === '' ? this.grpc : this.channel).start({
        ...encode(method, request),
        token,
        deadline,
        onBody: (body) => resolve(fromBinary(method.output, body)),
        onEnd: (failure) => {
          if (token !== '') this.count(failure);
          // oxlint-disable-next-line typescript/prefer-promise-reject-errors -- a value, as callers look at it only
          if (failure) reject(failure);
        },
      });
    });
  }

  /**
   * Calls `onEvent` until the stream ends or the signal aborts. Resolves to the reason of the end; undefined
   * if it was aborted.
   */
  async follow<I extends DescMessage, O extends DescMessage>(
    method: DescMethodServerStreaming<I, O>,
    request: MessageInitShape<I>,
    {
      token,
      signal,
      onEvent,
    }: { token: string; signal: AbortSignal; onEvent: (event: MessageShape<O>) => void },
  ): Promise<Failure | undefined> {
    return new Promise((resolve) => {
      const cancel = this.channel.start({
        ...encode(method, request),
        token,
        onBody: (body) => {
          // Events after the abort don't count as received.
          if (signal.aborted) return;
          this.traffic.events += 1;
          onEvent(fromBinary(method.output, body));
        },
        onEnd: (failure = { code: 0, reason: '' }) => {
          signal.removeEventListener('abort', cancel);
          this.count(failure);
          resolve(signal.aborted ? undefined : failure);
        },
      });
      signal.addEventListener('abort', cancel);
      if (signal.aborted) cancel();
    });
  }

  close(): void {
    if (this.channel !== this.grpc) this.channel.close();
    this.grpc.close();
  }

  private count(failure: Failure | undefined): void {
    if (!failure) this.traffic.calls += 1;
    else if (failure.code === unavailable && failure.reason !== 'NOT_CONNECTED')
      this.traffic.interrupted += 1;
  }
}

function encode<I extends DescMessage>(
  { parent, name, input }: DescMethodUnary<I> | DescMethodServerStreaming<I>,
  request: MessageInitShape<I>,
): { method: string; body: Uint8Array } {
  return { method: `${parent.typeName}/${name}`, body: toBinary(input, create(input, request)) };
}
