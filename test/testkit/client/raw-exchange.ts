// A client of StreamService.Exchange that shows every frame, and uses only the generated code.
import { once } from 'node:events';
import {
  create,
  fromBinary,
  toBinary,
  type DescMethod,
  type MessageInitShape,
  type MessageShape,
} from '@bufbuild/protobuf';
import { Client, Metadata, credentials, type StatusObject } from '@grpc/grpc-js';
import { onTestFinished } from 'vitest';
import { WebSocket, type ClientOptions } from 'ws';
import { ErrorInfoSchema } from '../../../src/api/google/rpc/error_details_pb.js';
import { StatusSchema } from '../../../src/api/google/rpc/status_pb.js';
import {
  ExchangeErrorSchema,
  ExchangeRequestSchema,
  ExchangeResponseSchema,
  type ExchangeError,
  type ExchangeResponse,
} from '../../../src/api/holdfast/v1/stream_pb.js';

export const exchangePath = '/holdfast.v1.StreamService/Exchange';
export const exchangeTransports = ['grpc', 'websocket'] as const;
export type ExchangeTransportName = (typeof exchangeTransports)[number];

/** `address`: HOST:PORT. `webAddress`: a URL. */
export type ExchangeTarget = { readonly address: string; readonly webAddress: string };
type Frame = MessageInitShape<typeof ExchangeRequestSchema>;
type Wire = {
  write(bytes: Buffer): void;
  pause(): void;
  resume(): void;
  /** Only gRPC has this. */
  halfClose?(): void;
  close(): void;
};

const same = (bytes: Buffer): Buffer => bytes;
const helloId = 2 ** 32 - 1;

export function frameOf<M extends DescMethod>(
  id: number,
  method: M,
  request: MessageInitShape<M['input']>,
): { id: number; method: string; body: Uint8Array } {
  const body = toBinary(method.input, create(method.input, request));
  return { id, method: `${method.parent.typeName}/${method.name}`, body };
}

export class RawExchange {
  /** Those that `next` has not returned. */
  readonly frames: ExchangeResponse[] = [];
  /** Resolves with the reason; '' if the server has named none. */
  readonly ended: Promise<string>;
  private error: ExchangeError | undefined;
  private over = false;
  private finish = (): void => undefined;
  private waiting: (() => void)[] = [];
  private lastId = 1_000_000;

  private constructor(readonly wire: Wire) {
    onTestFinished(() => wire.close());
    this.ended = new Promise((resolve) => {
      this.finish = () => {
        this.over = true;
        this.wake();
        resolve(this.error?.reason ?? '');
      };
    });
  }

  static async open(
    transport: ExchangeTransportName,
    target: ExchangeTarget,
    authorization: string,
    headers: Record<string, string> = {},
  ): Promise<RawExchange> {
    if (transport === 'grpc') return RawExchange.overGrpc(target.address, { authorization, ...headers });
    const { exchange } = await RawExchange.overWebSocket(target.webAddress, { headers });
    exchange.send({ id: helloId, authorization });
    return exchange;
  }

  /** Sends no first frame. */
  static async overWebSocket(
    webAddress: string,
    options: ClientOptions = {},
    query = '',
  ): Promise<{ exchange: RawExchange; socket: WebSocket }> {
    const socket = new WebSocket(new URL(exchangePath + query, webAddress), options);
    const exchange = new RawExchange({
      write: (bytes) => socket.send(bytes),
      pause: () => socket.pause(),
      resume: () => socket.resume(),
      close: () => socket.terminate(),
    });
    socket.on('message', (bytes: Buffer) => exchange.receive(bytes));
    socket.on('error', () => undefined).on('close', exchange.finish);
    await once(socket, 'open');
    return { exchange, socket };
  }

  private static overGrpc(address: string, headers: Record<string, string>): RawExchange {
    const client = new Client(address, credentials.createInsecure(), { 'grpc.enable_http_proxy': 0 });
    const stream = client.makeBidiStreamRequest(exchangePath, same, same, Metadata.fromHttp2Headers(headers));
    const exchange = new RawExchange({
      write: (bytes) => stream.write(bytes),
      pause: () => stream.pause(),
      resume: () => stream.resume(),
      halfClose: () => stream.end(),
      close: () => {
        stream.cancel();
        client.close();
      },
    });
    stream.on('data', (bytes: Buffer) => exchange.receive(bytes)).on('error', () => undefined);
    stream.on('status', ({ code, metadata }: StatusObject) => {
      const [status] = metadata.get('grpc-status-details-bin');
      const [info] = status ? fromBinary(StatusSchema, status as Buffer).details : [];
      if (info)
        exchange.error = create(ExchangeErrorSchema, {
          code,
          reason: fromBinary(ErrorInfoSchema, info.value).reason,
        });
      setImmediate(exchange.finish);
    });
    return exchange;
  }

  send(frame: Frame): void {
    this.wire.write(Buffer.from(toBinary(ExchangeRequestSchema, create(ExchangeRequestSchema, frame))));
  }

  /** The next frame with this id. After the last one, a closing frame with the error of the exchange. */
  async next(id: number): Promise<ExchangeResponse> {
    for (;;) {
      const at = this.frames.findIndex((frame) => frame.id === id);
      const [frame] = at < 0 ? [] : this.frames.splice(at, 1);
      if (frame) return frame;
      if (this.over) return create(ExchangeResponseSchema, { closing: true, error: this.error ?? {} });
      await new Promise<void>((resolve) => this.waiting.push(resolve));
    }
  }

  /** "OK", or the reason in the next frame with this id. */
  async outcome(id: number): Promise<string> {
    const { error, closing } = await this.next(id);
    return `${closing ? 'closed: ' : ''}${error?.reason ?? 'OK'}`;
  }

  /** Rejects with the reason as its message. */
  async call<M extends DescMethod>(
    method: M,
    request: MessageInitShape<M['input']>,
  ): Promise<MessageShape<M['output']>> {
    this.send(frameOf((this.lastId += 1), method, request));
    const { error, body } = await this.next(this.lastId);
    if (error) throw new Error(error.reason);
    return fromBinary<M['output']>(method.output, body);
  }

  /** Resolves once the server has read all earlier frames. */
  async ping(): Promise<string> {
    this.send({ id: (this.lastId += 1) });
    return this.outcome(this.lastId);
  }

  private receive(bytes: Buffer): void {
    const frame = fromBinary(ExchangeResponseSchema, bytes);
    if (frame.closing) this.error = frame.error;
    else if (frame.id !== helloId) this.frames.push(frame);
    this.wake();
  }

  private wake(): void {
    for (const resolve of this.waiting.splice(0)) resolve();
  }
}
