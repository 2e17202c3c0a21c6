// A client of StreamService.Exchange with minimal work: requests and responses stay encoded.
import { once } from 'node:events';
import { fromBinary } from '@bufbuild/protobuf';
import { BinaryReader } from '@bufbuild/protobuf/wire';
import { Client, Metadata, credentials } from '@grpc/grpc-js';
import { WebSocket } from 'ws';
import { ExchangeErrorSchema, ExchangeRequestSchema } from '../../src/api/holdfast/v1/stream_pb.js';
import type { ExchangeError } from '../../src/api/holdfast/v1/stream_pb.js';
import { encode } from './api.js';

const path = '/holdfast.v1.StreamService/Exchange';
const same = (bytes: Buffer) => bytes;
const empty = Buffer.alloc(0);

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
    socket.send(encode(ExchangeRequestSchema, { authorization }));
    return client;
  }

  /** `method`: such as "holdfast.v1.MessageService/SendMessage". A streaming method resolves at its end. */
  call(method: string, body: Uint8Array, onItem?: (body: Uint8Array) => void): Promise<Uint8Array> {
    if (this.failure) return Promise.reject(this.failure);
    return new Promise((resolve, reject) => {
      this.lastId += 1;
      this.calls.set(this.lastId, { resolve, reject, onItem });
      this.write(encodeRequest(this.lastId, method, body));
    });
  }

  private receive(frame: Buffer): void {
    const reader = new BinaryReader(frame);
    let [id, more, closing] = [0, false, false];
    let body: Uint8Array = empty;
    let error: Refused | undefined;
    while (reader.pos < reader.len) {
      const [field, type] = reader.tag();
      if (field === 1) id = reader.uint32();
      else if (field === 2) body = reader.bytes();
      else if (field === 3) error = new Refused(fromBinary(ExchangeErrorSchema, reader.bytes()));
      else if (field === 4) more = reader.bool();
      else if (field === 6) closing = reader.bool();
      else reader.skip(type);
    }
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

function encodeRequest(id: number, method: string, body: Uint8Array): Buffer {
  const frame = Buffer.allocUnsafe(18 + method.length + body.length);
  let at = 0;
  const begin = (tag: number, value: number) => {
    frame[at++] = tag;
    let rest = value;
    for (; rest > 0x7f; rest >>>= 7) frame[at++] = rest | 0x80;
    frame[at++] = rest;
  };
  begin(0x08, id);
  begin(0x12, method.length);
  at += frame.write(method, at, 'latin1');
  begin(0x1a, body.length);
  frame.set(body, at);
  return frame.subarray(0, at + body.length);
}
