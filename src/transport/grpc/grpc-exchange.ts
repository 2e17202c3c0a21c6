import { constants } from 'node:http2';
import type { ServerDuplexStream } from '@grpc/grpc-js';
import { closeTimeout } from '../exchange/exchange-limits.js';
import type { ExchangePeer, ExchangeTransport } from '../exchange/exchange-transport.js';
import type { Exchanges } from '../exchange/exchanges.js';
import { setHighWaterMark } from '../../rpc/limits/receive-windows.js';
import type { Refusal } from '../../rpc/refusal.js';
import { installFramer, prefixBytes, streamOf, type Framer } from './grpc-internals.js';
import { meterInput } from './grpc-memory.js';
import { toStatus } from './grpc-status.js';

type Call = ServerDuplexStream<Buffer, Buffer>;

/** grpc-js sends one message in each turn of the event loop, so it gets many as one, with their prefixes. */
const alreadyFramed: Framer = (batch) => batch;

export function serveExchange(exchanges: Exchanges, call: Call, peer: ExchangePeer): void {
  const { memory } = exchanges.base.limits;
  const stream = streamOf(call);
  const input = meterInput(stream, memory);
  installFramer(call, () => alreadyFramed);
  // grpc-js would keep 16 messages of any size beside the window.
  setHighWaterMark(call, 2);
  const exchange = exchanges.open(new GrpcTransport(call), peer, memory.begin(stream.session));
  call.on('data', (bytes: Buffer) => {
    input.remove(prefixBytes + bytes.length);
    exchange.receive(bytes);
  });
  call.on('end', () => exchange.halfClose());
  call.on('cancelled', () => exchange.close());
  exchange.authorize(call.metadata.get('authorization')[0]?.toString() ?? '');
}

class GrpcTransport implements ExchangeTransport {
  constructor(private readonly call: Call) {}

  headerBytes(): number {
    return prefixBytes;
  }

  writeHeader(target: Buffer, offset: number, length: number): void {
    target[offset] = 0;
    target.writeUInt32BE(length, offset + 1);
  }

  write(bytes: Buffer, done: () => void): void {
    this.call.write(bytes, done);
  }

  pause(): void {
    this.call.pause();
  }

  resume(): void {
    this.call.resume();
  }

  close(refusal: Refusal | undefined): void {
    const { call } = this;
    const stream = streamOf(call);
    if (stream.destroyed) return;
    if (refusal) call.emit('error', toStatus(refusal));
    else call.end();
    // The stream stays open until the client has read the status and ended its own side.
    const timer = setTimeout(() => {
      stream.close(constants.NGHTTP2_ENHANCE_YOUR_CALM);
      stream.destroy();
    }, closeTimeout).unref();
    stream.once('close', () => clearTimeout(timer));
  }
}
