import { once } from 'node:events';
import { createServer } from 'node:http2';
import type { AddressInfo } from 'node:net';
import { expect, it, onTestFinished } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import { WindowedSessionManager } from './windowed-session-manager.js';

it('opens the windows of the stream and the connection before a response is read', async () => {
  const body = Buffer.alloc(4_000_000);
  const server = createServer((_, response) => response.end(body));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const manager = new WindowedSessionManager(
    `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    {},
  );
  onTestFinished(() => {
    manager.abort();
    server.close();
  });
  const stream = (await manager.request('GET', '/', {}, {})).on('error', () => undefined);
  const { session } = stream;
  await eventually('all has arrived', () => stream.readableLength === body.length);
  expect(session?.state.effectiveLocalWindowSize).toBeGreaterThan(65_535);
});
