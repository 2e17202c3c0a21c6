import { once } from 'node:events';
import { createServer } from 'node:http2';
import { createServer as createTcpServer, type AddressInfo, type Socket } from 'node:net';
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

it('gives up a connection that is still being made, which would keep the process alive', async () => {
  const frozen = createTcpServer({ allowHalfOpen: true });
  await once(frozen.listen(0, '127.0.0.1'), 'listening');
  const sockets = () => process.getActiveResourcesInfo().filter((kind) => kind === 'TCPSocketWrap').length;
  const manager = new WindowedSessionManager(
    `https://127.0.0.1:${(frozen.address() as AddressInfo).port}`,
    {},
  );
  const connecting = manager.connect();
  const [accepted] = (await once(frozen, 'connection')) as [Socket];
  onTestFinished(() => {
    accepted.destroy();
    frozen.close();
  });
  accepted.unref();
  const before = sockets();
  manager.abort();
  await connecting;
  await eventually('the socket is closed', () => sockets() < before);
});
