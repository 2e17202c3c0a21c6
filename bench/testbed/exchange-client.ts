// A client of StreamService.Exchange with minimal work: requests and responses stay encoded.
import { once } from 'node:events';
import { Client, Metadata, credentials } from '@grpc/grpc-js';
import { WebSocket } from 'ws';
import {
  ExchangeRequestSchema,
  ExchangeResponseSchema,
  type ExchangeError,
} from '../../src/api/holdfast/v1/stream_pb.js';
import { decodeBinary, encodeBinary } from '../../src/platform/protobuf/binary.js';

const path = '/holdfast.v1.StreamService/Exchange';
const same = (bytes: Buffer) => bytes;

type Call = {
  readonly resolve: (body: Uint8Array) => void;
  readonly reject: (error: Error) => void;
  readonly onItem: ((body: Uint8Array) => void) | undefined;
};

/** The error of a call that the server has answered. */
export class Refused extends Error {
  readonly code: number;
  readonly reason: string;
  readonly retryDelayMs: number | undefined;

  constructor({ code, reason, message, retryDelayMs }: ExchangeError) {
    super(`${reason}: ${message}`);
    this.code = code;
    this.reason = reason;
    this.retryDelayMs = retryDelayMs;
  }
}

export class ExchangeClient {
  private readonly calls = new Map<number, Call>();
  private lastId = 0;
  private failure: Error | undefined;

  private constructor(
    private readonly write: (frame: Buffer) => void,
    /** Calls in flight fail. */
    readonly close: () => void,
  ) {}

  /** `address`: HOST:PORT. `authorization`: "Bearer TOKEN". */
  static overGrpc(address: string, authorization: string): ExchangeClient {
    const grpc = new Client(address, credentials.createInsecure(), { 'grpc.use_local_subchannel_pool': 1 });
    const metadata = new Metadata();
    metadata.set('authorization', authorization);
    const stream = grpc.makeBidiStreamRequest(path, same, same, metadata);
    const client = new ExchangeClient(
      (frame) => stream.write(frame),
      () => {
        stream.cancel();
        grpc.close();
      },
    );
    stream.on('data', (frame: Buffer) => client.receive(frame));
    stream.on('error', (error) => client.fail(error));
    stream.on('end', () => client.fail(new Error('the exchange has ended')));
    return client;
  }

  /** `webAddress`: URL of the web port. */
  static async overWebSocket(webAddress: string, authorization: string): Promise<ExchangeClient> {
    const socket = new WebSocket(new URL(path, webAddress), { perMessageDeflate: false });
    const client = new ExchangeClient(
      (frame) => socket.send(frame),
      () => socket.terminate(),
    );
    socket.on('message', (frame: Buffer) => client.receive(frame));
    socket.on('error', (error) => client.fail(error));
    socket.on('close', () => client.fail(new Error('the exchange has ended')));
    await once(socket, 'open');
    socket.send(encodeBinary(ExchangeRequestSchema, { authorization }));
    return client;
  }

  get isOpen(): boolean {
    return this.failure === undefined;
  }

  /** `method`: such as "holdfast.v1.MessageService/SendMessage". A streaming method resolves at its end. */
  call(method: string, body: Uint8Array, onItem?: (body: Uint8Array) => void): Promise<Uint8Array> {
    if (this.failure) return Promise.reject(this.failure);
    return new Promise((resolve, reject) => {
      this.lastId += 1;
      this.calls.set(this.lastId, { resolve, reject, onItem });
      this.write(encodeBinary(ExchangeRequestSchema, { id: this.lastId, method, body }));
    });
  }

  private receive(frame: Buffer): void {
    const { id, body, more, closing, error: refusal } = decodeBinary(ExchangeResponseSchema, frame);
    const error = refusal && new Refused(refusal);
    const call = this.calls.get(id);
    if (closing && error) this.fail(error);
    else if (more) call?.onItem?.(body);
    else {
      this.calls.delete(id);
      if (error) call?.reject(error);
      else call?.resolve(body);
    }
  }

  private fail(error: Error): void {
    this.failure ??= error;
    for (const { reject } of this.calls.values()) reject(this.failure);
    this.calls.clear();
  }
}
