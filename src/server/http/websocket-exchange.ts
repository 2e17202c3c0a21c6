import type { IncomingMessage } from 'node:http';
import { createRequire } from 'node:module';
import type { Duplex } from 'node:stream';
import type * as library from 'ws';
import { ChatError } from '../../chat/errors/chat-error.js';
import {
  closeTimeout,
  firstFrameTimeout,
  maxFirstFrameBytes,
  maxFrameBytes,
  pingInterval,
  silenceTimeout,
  sweepInterval,
} from '../exchange/exchange-limits.js';
import type { ExchangePeer, ExchangeTransport } from '../exchange/exchange-transport.js';
import type { Exchange } from '../exchange/exchange.js';
import type { Exchanges } from '../exchange/exchanges.js';
import { encodeRefusal } from '../exchange/frame-codec.js';
import { InputMeter } from '../exchange/input-meter.js';
import type { Refusal } from '../rpc/refusal.js';

// RFC 6455, sections 5.2 and 7.4.1.
const finalBinaryFrame = 0x82;
const maskBytes = 4;
const maxHeaderBytes = 14;
const normalClosure = 1_000;

const options = {
  noServer: true,
  clientTracking: false,
  perMessageDeflate: false,
  autoPong: false,
  maxPayload: maxFrameBytes,
  closeTimeout,
};
/** Loaded with the first WebSocket. It only makes handshakes, and keeps nothing. */
let handshakes: library.WebSocketServer | undefined;

/** Accepts every origin and ignores cookies: only the token in the first frame gives access. */
export function acceptWebSocket(
  exchanges: Exchanges,
  request: IncomingMessage,
  head: Buffer,
  address: string,
): void {
  const { socket, headers } = request;
  if (!handshakes) {
    const { WebSocketServer } = createRequire(import.meta.url)('ws') as typeof library;
    handshakes = new WebSocketServer(options);
  }
  handshakes.handleUpgrade(request, socket, head, (webSocket) => {
    const peer = { address, userAgent: headers['user-agent'] ?? '' };
    const transport = new WebSocketTransport(webSocket, socket, exchanges, peer);
    transports.set(webSocket, transport).set(socket, transport);
    // Before and after the library's own listener.
    socket.prependListener('data', beforeChunk).on('data', afterChunk);
    webSocket.on('message', onMessage).on('ping', onPing).on('pong', onPong);
    webSocket.on('error', onError).on('close', onClose);
  });
}

// Shared functions instead of closures, because there are many connections, most of them idle.
const transports = new WeakMap<object, WebSocketTransport>();

function beforeChunk(this: object, chunk: Buffer): void {
  transports.get(this)?.beforeChunk(chunk.length);
}

function afterChunk(this: object): void {
  transports.get(this)?.afterChunk();
}

function onMessage(this: object, data: library.RawData, isBinary: boolean): void {
  transports.get(this)?.onMessage(data as Buffer, isBinary);
}

function onPing(this: object, data: Buffer): void {
  const transport = transports.get(this);
  transport?.onControl(data.length);
  transport?.pong(data);
}

function onPong(this: object, data: Buffer): void {
  transports.get(this)?.onControl(data.length);
}

/** The library has already told the client, with a close code. */
function onError(this: object, { code }: NodeJS.ErrnoException): void {
  const reason = code === 'WS_ERR_UNSUPPORTED_MESSAGE_LENGTH' ? 'REQUEST_TOO_LARGE' : 'REQUEST_MALFORMED';
  transports.get(this)?.exchange.close(new ChatError(reason));
}

function onClose(this: object): void {
  transports.get(this)?.onClose();
}

class WebSocketTransport implements ExchangeTransport {
  readonly exchange: Exchange;
  private readonly input: InputMeter;
  private hasFirstFrame = false;
  /** Milliseconds since the client was last heard; before its first frame, since the handshake. */
  private silence = 0;
  /** Of the chunk that is being read. */
  private chunkBytes = 0;
  private chunkHadControl = false;
  /** Defined while a pong is being written. */
  private latestPing: Uint8Array | undefined;

  constructor(
    private readonly webSocket: library.WebSocket,
    private readonly socket: Duplex,
    exchanges: Exchanges,
    peer: ExchangePeer,
  ) {
    const { memory } = exchanges.base.limits;
    this.input = new InputMeter(memory.begin(socket));
    const hold = memory.begin(socket);
    // The limit of connections covers an idle one.
    hold.settle();
    this.exchange = exchanges.open(this, peer, hold);
  }

  beforeChunk(length: number): void {
    if (this.hasFirstFrame) this.silence = 0;
    this.chunkBytes = length;
    this.chunkHadControl = false;
    this.input.add(length);
  }

  afterChunk(): void {
    if (this.hasFirstFrame || this.input.bytes <= maxFirstFrameBytes + maxHeaderBytes) return;
    this.exchange.close(new ChatError('FIRST_FRAME_TOO_LARGE'));
    // The library would go on to collect the frame.
    this.pause();
    this.socket.end();
  }

  onMessage(data: Buffer, isBinary: boolean): void {
    const { input, exchange, hasFirstFrame } = this;
    // However the message was fragmented, at most the current chunk is left.
    input.remove(Math.max(this.wireBytes(data.length), input.bytes - this.chunkBytes));
    this.hasFirstFrame = true;
    this.silence = 0;
    if (!hasFirstFrame && data.length > maxFirstFrameBytes)
      exchange.close(new ChatError('FIRST_FRAME_TOO_LARGE'));
    else if (isBinary) exchange.receive(data);
    else exchange.end(new ChatError('REQUEST_MALFORMED'));
  }

  /** Only one for each chunk, because a tiny fragment among many pings keeps their whole chunk in memory. */
  onControl(length: number): void {
    if (!this.chunkHadControl) this.input.remove(this.wireBytes(length));
    this.chunkHadControl = true;
  }

  /** One at a time, or pongs would pile up for a client that does not read (RFC 6455, section 5.5.3). */
  pong(data: Uint8Array): void {
    const isWriting = this.latestPing !== undefined;
    // The copy frees the larger buffer in which the ping arrived.
    const ping = new Uint8Array(data);
    this.latestPing = ping;
    if (isWriting) return;
    this.webSocket.pong(ping, false, () => {
      const { latestPing } = this;
      this.latestPing = undefined;
      if (latestPing && latestPing !== ping) this.pong(latestPing);
    });
  }

  onClose(): void {
    this.input.end();
    this.exchange.close();
  }

  headerBytes(length: number): number {
    if (length < 126) return 2;
    return length < 65_536 ? 4 : 10;
  }

  writeHeader(target: Buffer, offset: number, length: number): void {
    target[offset] = finalBinaryFrame;
    if (length < 126) target[offset + 1] = length;
    else if (length < 65_536) {
      target[offset + 1] = 126;
      target.writeUInt16BE(length, offset + 2);
    } else {
      target[offset + 1] = 127;
      target.writeBigUInt64BE(BigInt(length), offset + 2);
    }
  }

  /** Bypasses the library, which makes two writes for each frame. Without compression it queues none of its own. */
  write(bytes: Buffer, done: () => void): void {
    if (this.webSocket.readyState === this.webSocket.OPEN) this.socket.write(bytes, done);
  }

  pause(): void {
    this.webSocket.pause();
  }

  resume(): void {
    this.webSocket.resume();
  }

  keepAlive(busy: boolean): void {
    this.silence = busy ? 0 : this.silence + sweepInterval;
    if (!this.hasFirstFrame) {
      if (this.silence > firstFrameTimeout) this.exchange.close(new ChatError('FIRST_FRAME_LATE'));
    } else if (this.silence >= silenceTimeout) this.webSocket.terminate();
    else if (this.silence === pingInterval) this.webSocket.ping();
  }

  close(refusal: Refusal | undefined): void {
    const { webSocket } = this;
    if (webSocket.readyState !== webSocket.OPEN) return;
    if (refusal) webSocket.send(encodeRefusal(0, refusal, true));
    webSocket.close(normalClosure, refusal?.error.reason);
    // For the client's close frame.
    webSocket.resume();
  }

  private wireBytes(length: number): number {
    return this.headerBytes(length) + maskBytes + length;
  }
}
