import { once } from 'node:events';
import type { RequestListener } from 'node:http';
import { createServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import { expect, it, onTestFinished } from 'vitest';
import { makeCertificate, readCertificate } from '../../../test/testkit/server/certificates.js';
import { AcmeAuthority } from './acme-authority.js';
import { newPrivateKey } from './certificate-authority.js';

async function orderAt(respond: RequestListener, signal = new AbortController().signal): Promise<unknown> {
  const { cert, key, ca } = await readCertificate(await makeCertificate());
  const server = createServer({ cert, key }, respond).listen(0, '127.0.0.1');
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  const directory = `https://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const order = {
    name: 'chat.test',
    accountKey: newPrivateKey(),
    publish: async () => Promise.resolve(),
    signal,
  };
  return new AcmeAuthority({ directory, email: undefined, ca, now: () => 0 }).order(order);
}

it.each([
  [429, { 'retry-after': '7200' }, 7_200_000],
  [503, { 'retry-after': new Date(60_000).toUTCString() }, 60_000],
  [429, {}, 3_600_000],
  [500, {}, 0],
])('reports status %d with %o at once, with the time to wait', async (status, headers, retryAfter) => {
  const order = orderAt((_, response) => response.writeHead(status, headers).end('{"detail":"not now"}'));
  await expect(order).rejects.toMatchObject({ message: 'the CA rejected the request: not now', retryAfter });
});

it('refuses a response that is too large', async () => {
  await expect(orderAt((_, response) => response.end(Buffer.alloc(100_000)))).rejects.toThrow('exceeded');
});

it('says so if the URL is no directory', async () => {
  await expect(orderAt((_, response) => response.end('<html>'))).rejects.toThrow('ACME directory');
});

it('ends a request when the signal aborts', async () => {
  const closing = new AbortController();
  await expect(orderAt(() => closing.abort(), closing.signal)).rejects.toThrow('canceled');
});

/** A CA whose first response at `path` fails, after the request has had its effect. Status 0 cuts the connection. */
function failingOnce(path: string, status: number, headers = {}): RequestListener {
  let hasFailed = false;
  let isIssued = false;
  return ({ url = '', headers: { host = '' }, socket }, response) => {
    const at = (name: string): string => `https://${host}/${name}`;
    if (url === '/finalize' && isIssued) return void response.writeHead(403).end();
    const fails = url === path && !hasFailed;
    hasFailed ||= fails;
    isIssued ||= url === '/finalize' && !(fails && status === 404);
    if (fails && status === 0) return void socket.destroy();
    if (fails) return void response.writeHead(status, headers).end();
    const directory = { newNonce: at('nonce'), newAccount: at('new-account'), newOrder: at('new-order') };
    const order = {
      status: isIssued ? 'valid' : 'ready',
      finalize: at('finalize'),
      certificate: at('chain'),
    };
    response.writeHead(url.startsWith('/new-') ? 201 : 200, { 'replay-nonce': 'n', location: at('order') });
    return void response.end(
      url === '/chain' ? 'the chain' : JSON.stringify(url === '/' ? directory : order),
    );
  };
}

it.each([
  ['/finalize', 0],
  ['/finalize', 404],
  ['/order', 503],
  ['/chain', 404],
])('gets the certificate of its order although %s fails with status %d', async (path, status) => {
  await expect(orderAt(failingOnce(path, status))).resolves.toMatchObject({ chain: 'the chain' });
});

it('gives up an order after a refusal, or if the CA asks for a long wait', async () => {
  await expect(orderAt(failingOnce('/finalize', 400))).rejects.toThrow('status 400');
  const limited = orderAt(failingOnce('/finalize', 429, { 'retry-after': '7200' }));
  await expect(limited).rejects.toMatchObject({ retryAfter: 7_200_000 });
});
