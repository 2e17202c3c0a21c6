import { randomBytes, randomUUID } from 'node:crypto';
import { once } from 'node:events';
import type { IncomingMessage } from 'node:http';
import { connect as connectHttp2 } from 'node:http2';
import { request as httpsRequest } from 'node:https';
import type { Readable, Writable } from 'node:stream';
import { text } from 'node:stream/consumers';
import { beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import { chunkBytes } from '../../src/storage/blobs/blob-store.js';
import { connect, join } from '../testkit/client/api-client.js';
import { startMinio } from '../testkit/external/minio.js';
import { shared } from '../testkit/lifetime.js';
import { HttpProxy, s3Refusal } from '../testkit/network/http-proxy.js';
import { makeCertificate, readCertificate } from '../testkit/server/certificates.js';
import { startServer } from '../testkit/server/running-server.js';

const service = shared(async () => {
  const { endpoint, bucket, accessKey, secretKey } = await (await startMinio()).newBucket();
  const proxy = await HttpProxy.start(endpoint);
  const tls = await makeCertificate();
  const { ca } = await readCertificate(tls);
  const s3 = { endpoint: proxy.url, bucket, access_key: accessKey, secret_key: secretKey };
  const { address, webAddress } = await startServer({ tls, files: { s3 } });
  const client = connect(address, ca);
  return { proxy, ca, webAddress, client, ann: await join(client, 'ann') };
});

beforeEach(() => service().proxy.heal());

/** Returns the path of the file. */
async function createFile(size: number): Promise<string> {
  const { client, ann } = service();
  const { file } = await client.files.createFile(
    { name: 'a', size: BigInt(size), clientFileId: randomUUID() },
    ann,
  );
  return `/files/${file?.id ?? ''}`;
}

type Exchange = { outgoing: Writable; response: Promise<{ status: number | undefined; body: Readable }> };

describe.each(['HTTP/1.1', 'HTTP/2'])('over %s', (protocol) => {
  function begin(method: string, path: string): Exchange {
    const { webAddress, ca, ann } = service();
    if (protocol === 'HTTP/1.1') {
      const outgoing = httpsRequest(`${webAddress}${path}`, { method, ca, ...ann });
      const head = once(outgoing, 'response') as Promise<[IncomingMessage]>;
      return { outgoing, response: head.then(([body]) => ({ status: body.statusCode, body })) };
    }
    const session = connectHttp2(webAddress, { ca, maxSessionMemory: 100 });
    onTestFinished(() => session.destroy());
    const outgoing = session.request(
      { ':method': method, ':path': path, ...ann.headers },
      { endStream: false },
    );
    const head = once(outgoing, 'response') as Promise<[{ ':status': number }]>;
    return { outgoing, response: head.then(([headers]) => ({ status: headers[':status'], body: outgoing })) };
  }

  /** Like a browser, reads the response only after the whole body was sent. Returns status and body. */
  async function send(method: string, path: string, bytes?: Buffer): Promise<string> {
    const { outgoing, response } = begin(method, path);
    const [{ status = 0, body }] = await Promise.all([response, once(outgoing.end(bytes), 'finish')]);
    return `${status} ${await text(body)}`;
  }

  async function metric(name: string): Promise<number> {
    const lines = (await send('GET', '/metrics')).split('\n');
    return Number(lines.find((line) => line.startsWith(name))?.slice(name.length) ?? 0);
  }

  const count = async (method: string, status: string) =>
    metric(`holdfast_calls_total{method="${method}",status="${status}"}`);

  it.each([
    ['after its last byte', 1_000],
    ['long before its last byte', 4 * chunkBytes],
  ])('answers and counts an upload that is refused %s', async (_, size) => {
    const before = await count('PutFile', 'RESOURCE_EXHAUSTED');
    service().proxy.intercept = () => s3Refusal(507, 'XMinioStorageFull');
    expect(await send('PUT', await createFile(size), Buffer.alloc(size))).toMatch(
      /^429 .*out of file storage/,
    );
    expect(await count('PutFile', 'RESOURCE_EXHAUSTED')).toBe(before + 1);
  });

  it('lets an upload continue whose stored bytes could not be examined', async () => {
    const { proxy } = service();
    const path = await createFile(9);
    proxy.intercept = ({ method }) => (method === 'GET' ? s3Refusal(403, 'AccessDenied') : undefined);
    expect(await send('PUT', path, Buffer.from('some text'))).toMatch(/^503 .*Try again/);
    proxy.heal();
    expect(await send('PUT', `${path}?offset=9`)).toMatch(/^200 .*"complete":true/);
    expect(await send('GET', path)).toBe('200 some text');
  });

  it('counts downloads that fail, and gives the reason if nothing was sent yet', async () => {
    const { proxy } = service();
    const path = await createFile(chunkBytes + 1);
    // By name, because background jobs use the bucket too.
    let lastChunk: string | undefined;
    proxy.intercept = ({ method, url }) => {
      if (method === 'PUT') lastChunk = url;
      return undefined;
    };
    expect(await send('PUT', path, Buffer.alloc(chunkBytes + 1, 'a'))).toMatch(/^200 /);
    const before = await count('ReadFile', 'UNAVAILABLE');
    const refusal = s3Refusal(404, 'NoSuchBucket');
    proxy.intercept = ({ url }) => (url === lastChunk ? refusal : undefined);
    await expect(send('GET', path)).rejects.toThrow(/aborted|NGHTTP2_INTERNAL_ERROR/);
    proxy.intercept = () => refusal;
    expect(await send('GET', path)).toMatch(/^503 .*Try again/);
    expect(await count('ReadFile', 'UNAVAILABLE')).toBe(before + 2);
  });

  it('ends the transfers of a client that leaves, and counts no failure', async () => {
    const size = 2 * chunkBytes;
    const path = await createFile(size);
    const running = async (method: string) => metric(`holdfast_calls_running{method="${method}"}`);
    const upload = begin('PUT', path);
    upload.response.catch(() => undefined);
    upload.outgoing.write('a');
    await expect.poll(async () => running('PutFile')).toBe(1);
    upload.outgoing.destroy();
    await expect.poll(async () => running('PutFile')).toBe(0);
    await send('PUT', path, Buffer.alloc(size, 'a'));
    const download = begin('GET', path);
    download.outgoing.end();
    (await download.response).body.destroy();
    await expect.poll(async () => running('ReadFile')).toBe(0);
    expect([await count('PutFile', 'INTERNAL'), await count('ReadFile', 'INTERNAL')]).toEqual([0, 0]);
  });

  it('refuses a sign-in form that is too large', async () => {
    expect(await send('POST', '/sign-in', randomBytes(1_000_000))).toMatch(/^400 /);
  });
});
