import type { IncomingMessage } from 'node:http';
import { createRequire } from 'node:module';
import type * as library from 'ws';
import { ChatError } from '../../chat/errors/chat-error.js';
import type { MemoryHold } from '../../rpc/limits/request-memory.js';
import { closeTimeout, maxFrameBytes } from './exchange-limits.js';
import { InputMeter } from './input-meter.js';

// RFC 6455, sections 5.2 and 7.4.1.
const maskBytes = 4;
export const normalClosure = 1_000;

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

/** Calls `create` if the handshake succeeds. */
export function upgradeToWebSocket(
  request: IncomingMessage,
  head: Buffer,
  create: (webSocket: library.WebSocket) => MeteredWebSocket,
): void {
  const { socket } = request;
  if (!handshakes) {
    const { WebSocketServer } = createRequire(import.meta.url)('ws') as typeof library;
    handshakes = new WebSocketServer(options);
  }
  handshakes.handleUpgrade(request, socket, head, (webSocket) => {
    const transport = create(webSocket);
    transports.set(webSocket, transport).set(socket, transport);
    // Before and after the library's own listener.
    socket.prependListener('data', beforeChunk).on('data', afterChunk);
    webSocket.on('message', onMessage).on('ping', onPing).on('pong', onPong);
    webSocket.on('error', onError).on('close', onClose);
  });
}

// Shared functions instead of closures, because there are many connections, most of them idle.
const transports = new WeakMap<object, MeteredWebSocket>();

function beforeChunk(this: object, chunk: Buffer): void {
  transports.get(this)?.beforeChunk(chunk.length);
}

function afterChunk(this: object): void {
  transports.get(this)?.afterChunk?.();
}

function onMessage(this: object, data: library.RawData, isBinary: boolean): void {
  transports.get(this)?.receive(data as Buffer, isBinary);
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
  transports.get(this)?.onError(new ChatError(reason));
}

function onClose(this: object): void {
  const transport = transports.get(this);
  transport?.input.end();
  transport?.onClose();
}

/** Counts a WebSocket's unfinished input towards the server's memory, and answers its pings. */
export abstract class MeteredWebSocket {
  readonly input: InputMeter;
  /** Of the chunk that is being read. */
  private chunkBytes = 0;
  private chunkHadControl = false;
  /** Defined while a pong is being written. */
  private latestPing: Uint8Array | undefined;

  constructor(
    protected readonly webSocket: library.WebSocket,
    hold: MemoryHold,
  ) {
    this.input = new InputMeter(hold);
  }

  abstract onMessage(data: Buffer, isBinary: boolean): void;
  abstract onError(error: ChatError): void;
  abstract onClose(): void;
  afterChunk?(): void;

  beforeChunk(length: number): void {
    this.chunkBytes = length;
    this.chunkHadControl = false;
    this.input.add(length);
  }

  receive(data: Buffer, isBinary: boolean): void {
    const { input } = this;
    // However the message was fragmented, at most the current chunk is left.
    input.remove(Math.max(this.wireBytes(data.length), input.bytes - this.chunkBytes));
    this.onMessage(data, isBinary);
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

  headerBytes(length: number): number {
    if (length < 126) return 2;
    return length < 65_536 ? 4 : 10;
  }

  private wireBytes(length: number): number {
    return this.headerBytes(length) + maskBytes + length;
  }
}
