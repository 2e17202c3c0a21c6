import { once } from 'node:events';
import { createServer, type ServerHttp2Stream } from 'node:http2';
import type { AddressInfo } from 'node:net';
import { afterEach, expect, it } from 'vitest';
import { Subscribers } from './subscribers.js';

const streams: ServerHttp2Stream[] = [];
const server = createServer();
server.on('stream', (stream) => {
  stream.on('error', () => undefined);
  stream.respond({ ':status': 200, 'content-type': 'application/grpc+proto' }, { waitForTrailers: true });
  stream.on('wantTrailers', () => stream.sendTrailers({ 'grpc-status': '14' }));
  stream.write(Buffer.alloc(5));
  streams.push(stream);
});
server.listen(0, '127.0.0.1');
await once(server, 'listening');
const subscribers = new Subscribers(`127.0.0.1:${(server.address() as AddressInfo).port}`);

afterEach(async () => {
  await subscribers.close();
  server.close();
});

it('notices when a subscriber is closed long after it was opened', async () => {
  await subscribers.open(['a', 'b', 'c']);
  await subscribers.requireAll();
  expect(subscribers.count).toBe(3);
  const [, stream] = streams;
  await new Promise<void>((resolve) => stream?.once('close', resolve).end());
  // The other program may not have received the end of the stream yet.
  await expect(untilNotAll()).rejects.toThrow('has ended: 1');
});

async function untilNotAll(): Promise<never> {
  for (;;) await subscribers.requireAll();
}
