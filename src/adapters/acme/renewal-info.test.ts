import { X509Certificate } from 'node:crypto';
import { once } from 'node:events';
import type { ServerResponse } from 'node:http';
import { createServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import { json } from 'node:stream/consumers';
import { expect, it, onTestFinished } from 'vitest';
import { makeCertificate, readCertificate } from '../../../test/testkit/server/certificates.js';
import { AcmeAuthority } from './acme-authority.js';
import { newPrivateKey } from './certificate-authority.js';
import { certificateId, readRenewalInfo } from './renewal-info.js';

/** Has the key identifier and serial number of the example in RFC 9773, 4.1. */
const chain = `-----BEGIN CERTIFICATE-----
MIIBPjCB5KADAgECAgUAh2VDITAKBggqhkjOPQQDAjAUMRIwEAYDVQQDDAljaGF0
LnRlc3QwHhcNMjYxMjMxMDE0MzMxWhcNMjcwMTMwMDE0MzMxWjAUMRIwEAYDVQQD
DAljaGF0LnRlc3QwWTATBgcqhkjOPQIBBggqhkjOPQMBBwNCAASLuKA0ew0+20AW
kqCpMF5sLgVPxSfSmPGfRFp06RxivULvG/KusaMi7Vc+kAnvsUoEb4fPzDYaNUU8
CUr4BYRToyMwITAfBgNVHSMEGDAWgBRpiFtrh0ZAQeGze4R7oK4s3gHI1DAKBggq
hkjOPQQDAgNJADBGAiEApVlmzhUZGIeK1XTaoP6/Ay8ypx9Zeo3W8h/ye4x/hccC
IQCjoeHmIlB0teq7aGJ8SAku6acvXe8siasgsXqoY7KIrA==
-----END CERTIFICATE-----`;
const id = 'aYhba4dGQEHhs3uEe6CuLN4ByNQ.AIdlQyE';
const { signal } = new AbortController();

type Behavior = {
  /** Undefined: the directory has no `renewalInfo`. */
  readonly info?: (response: ServerResponse) => void;
  /** For an order with `replaces`. */
  readonly refusal?: number;
};

async function startAuthority({ info, refusal }: Behavior) {
  const { cert, key, ca } = await readCertificate(await makeCertificate());
  const replaced: unknown[] = [];
  const server = createServer({ cert, key }, (request, response) => {
    const at = (path: string) => `https://${request.headers.host ?? ''}/${path}`;
    const send = (status: number, body: object) =>
      void response
        .writeHead(status, { 'replay-nonce': 'n', location: at('order') })
        .end(JSON.stringify(body));
    if (request.url === `/info/${id}`) return info?.(response);
    if (request.url !== '/new-order')
      return send(request.url === '/new-account' ? 201 : 200, {
        newNonce: at('nonce'),
        newAccount: at('new-account'),
        newOrder: at('new-order'),
        renewalInfo: info && at('info/'),
        status: 'valid',
        certificate: at('chain'),
      });
    void json(request).then((body) => {
      const payload = Buffer.from((body as { payload: string }).payload, 'base64url').toString();
      const { replaces } = JSON.parse(payload) as { replaces?: string };
      replaced.push(replaces);
      if (replaces !== undefined && refusal !== undefined) send(refusal, { detail: 'no' });
      else send(201, { status: 'ready', finalize: at('finalize') });
    });
  }).listen(0, '127.0.0.1');
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  const directory = `https://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const settings = { directory, email: undefined, ca, now: () => 0 };
  const order = async () =>
    new AcmeAuthority(settings).order({
      name: 'chat.test',
      replaces: chain,
      accountKey: newPrivateKey(),
      signal,
      publish: async () => Promise.resolve(),
    });
  return { replaced, order, read: async () => readRenewalInfo(settings, chain, signal) };
}

const answering = (status: number, body: string) => (response: ServerResponse) =>
  void response.writeHead(status, { 'retry-after': '120' }).end(body);
const window =
  '{"suggestedWindow":{"start":"1970-01-01T00:00:01.123456789Z","end":"1970-01-01T01:00:02+01:00"}}';

it('keeps the leading zero of a serial number in the ID', () => {
  expect([new X509Certificate(chain).serialNumber, certificateId(chain)]).toEqual(['87654321', id]);
});

it('reads the window and the time until the next request', async () => {
  const { read } = await startAuthority({ info: answering(200, window) });
  expect(await read()).toEqual({ start: 1_123, end: 2_000, retryAfter: 120_000 });
});

it.each([
  ['no such service', undefined],
  ['an unknown certificate', answering(404, window)],
  ['a page', answering(200, '<html>')],
  ['other times', answering(200, '{"suggestedWindow":{"start":1,"end":"soon"}}')],
  ['a huge response', answering(200, window + ' '.repeat(100_000))],
])('finds no window in %s', async (_, info) => {
  const { read } = await startAuthority({ ...(info && { info }) });
  expect(await read()).toBeUndefined();
});

it.each([
  ['status 503', answering(503, '')],
  ['status 429', answering(429, '')],
  ['hang up', (response: ServerResponse) => void response.destroy()],
  ['aborted', (response: ServerResponse) => void response.write('{', () => response.destroy())],
])('reports a passing failure: %s', async (message, info) => {
  await expect((await startAuthority({ info })).read()).rejects.toThrow(message);
});

it.each([
  ['a CA that supports it', { info: answering(200, window) }, [id]],
  ['no other CA', {}, [undefined]],
  [
    'a CA only once if it was replaced before',
    { info: answering(200, window), refusal: 409 },
    [id, undefined],
  ],
  ['a CA only once if it fails', { info: answering(200, window), refusal: 500 }, [id, undefined]],
])('names the replaced certificate to %s', async (_, behavior, expected) => {
  const { order, replaced } = await startAuthority(behavior);
  await order();
  expect(replaced).toEqual(expected);
});

it('does not repeat an order that is rate-limited', async () => {
  const { order, replaced } = await startAuthority({ info: answering(200, window), refusal: 429 });
  await expect(order()).rejects.toMatchObject({ retryAfter: 3_600_000 });
  expect(replaced).toEqual([id]);
});
