import { once } from 'node:events';
import { createServer, type RequestListener } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, it, onTestFinished } from 'vitest';
import { AddressRules } from './address-rules.js';
import { ForbiddenAddress } from './allowed-lookup.js';
import { guardedFetch } from './guarded-fetch.js';

const request = { headers: {}, signal: new AbortController().signal };
const loopback = new AddressRules(['127.0.0.1']);

async function serve(listener: RequestListener): Promise<number> {
  const server = createServer(listener).listen(0, '127.0.0.1');
  onTestFinished(() => server.close().closeAllConnections());
  await once(server, 'listening');
  return (server.address() as AddressInfo).port;
}

it('reads a response, and follows no redirect', async () => {
  const port = await serve((_, response) => response.writeHead(302, { location: '/next' }).end('moved'));
  const { status, headers, body } = await guardedFetch(loopback)(`http://127.0.0.1:${port}/`, request);
  expect([status, headers.get('location'), await new Response(body).text()]).toEqual([302, '/next', 'moved']);
});

it('refuses an address that is not public, also behind a name', async () => {
  const port = await serve((_, response) => response.end());
  for (const host of ['127.0.0.1', 'localhost'])
    await expect(guardedFetch(new AddressRules([]))(`https://${host}:${port}/`, request)).rejects.toThrow(
      ForbiddenAddress,
    );
});

it('gives up on a silent server', async () => {
  const port = await serve(() => undefined);
  await expect(guardedFetch(loopback, 50)(`http://127.0.0.1:${port}/`, request)).rejects.toThrow('silent');
});
