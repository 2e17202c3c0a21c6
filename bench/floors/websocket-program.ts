// A bare server of the library `ws`. It answers each frame with one frame, and keeps the connection open.
import type { AddressInfo } from 'node:net';
import { WebSocketServer, type WebSocket } from 'ws';

// Has the size of the first heartbeat, and ends like an ExchangeResponse with `more`.
const message = Buffer.alloc(80, Buffer.of(0x20, 1));
const ignore = (): void => undefined;

function answer(this: WebSocket): void {
  this.send(message);
}

const server = new WebSocketServer({ host: '127.0.0.1', port: 0, clientTracking: false }, () => {
  const { port } = server.address() as AddressInfo;
  process.stdout.write(`listens on 127.0.0.1:${port}\n`);
});
server.on('connection', (socket) => socket.on('message', answer).on('error', ignore));
process.once('SIGTERM', () => process.exit(0));
