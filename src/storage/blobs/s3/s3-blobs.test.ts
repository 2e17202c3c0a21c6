import { createHash, randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { Readable } from 'node:stream';
import { expect, it, onTestFinished, vi } from 'vitest';
import { bytesOf, inChunks } from '../../../../test/testkit/domain/files.js';
import { newLockedBucket, startMinio } from '../../../../test/testkit/external/minio.js';
import { shared } from '../../../../test/testkit/lifetime.js';
import { HttpProxy, s3Refusal, type CannedResponse } from '../../../../test/testkit/network/http-proxy.js';
import { TcpProxy } from '../../../../test/testkit/network/tcp-proxy.js';
import { temporaryFolder } from '../../../../test/testkit/temporary-folder.js';
import { blockBytes, chunkBytes } from '../blob-store.js';
import { blobsContract, newName } from '../contract/blobs-contract.js';
import { DiskBlobs } from '../disk-blobs.js';
import { S3Blobs, type S3Options } from './s3-blobs.js';
import { S3Client } from './s3-client.js';
import type { S3Settings } from './s3-settings.js';
import { Spool } from './s3-spool.js';
import { ToBucket } from './to-bucket.js';

const minio = shared(startMinio);

async function open(settings: S3Settings, options: S3Options = {}): Promise<S3Blobs> {
  const spool = new Spool(await temporaryFolder());
  await spool.open();
  return new S3Blobs(settings, spool, options);
}

async function replace(settings: S3Settings, name: string, bytes: Uint8Array): Promise<void> {
  const hash = createHash('sha256').update(bytes).digest('hex');
  const md5 = createHash('md5').update(bytes).digest('base64');
  const body = { size: bytes.length, hash, md5, open: () => Readable.from([bytes]) };
  await new S3Client(settings).call({ method: 'PUT', name, body });
}

blobsContract('a bucket', async () => {
  const settings = { ...(await minio().newBucket()), prefix: 'chat/files/' };
  return { contents: await open(settings), damage: async (name, bytes) => replace(settings, name, bytes) };
});

/** A bucket, and the way to it. */
async function throughProxy() {
  const settings = await minio().newBucket();
  const proxy = await TcpProxy.start(new URL(settings.endpoint).host);
  onTestFinished(async () => proxy.close());
  return { proxy, settings: { ...settings, endpoint: `http://${proxy.address}` } };
}

it('lists the chunks of many pages, and no other objects', async () => {
  const settings = await minio().newBucket();
  const contents = await open(settings, { pageSize: 2 });
  const names = Array.from({ length: 5 }, newName).sort();
  for (const name of names) await contents.put(name, inChunks(Buffer.from(name)));
  for (const name of ['readme.txt', `old/${newName()}`])
    await new S3Client(settings).call({ method: 'PUT', name });
  const found: string[] = [];
  for await (const { name } of contents.list()) found.push(name);
  expect(found.sort()).toEqual(names);
});

it('continues to read where a connection was cut, however often', async () => {
  const { proxy, settings } = await throughProxy();
  const contents = await open(settings);
  const bytes = randomBytes(chunkBytes);
  const chunk = await contents.put(newName(), inChunks(bytes));
  const parts: Uint8Array[] = [];
  for await (const part of contents.read(chunk, 5, chunkBytes)) {
    if (parts.length % 8 === 0) proxy.cut();
    parts.push(Buffer.from(part));
  }
  expect(Buffer.concat(parts).equals(bytes.subarray(5))).toBe(true);
});

it('sends a chunk again whose connection was cut before the answer', async () => {
  const { proxy, settings } = await throughProxy();
  const contents = await open(settings);
  const bytes = randomBytes(2 * blockBytes);
  proxy.blockAnswers();
  const storing = contents.put(newName(), inChunks(bytes));
  await expect.poll(() => proxy.heldBack).toBeGreaterThan(0);
  proxy.cut();
  const chunk = await storing;
  expect((await bytesOf(contents.read(chunk, 0, chunk.size))).equals(bytes)).toBe(true);
});

it('gives up when the store is silent or away, and says so', async () => {
  const { proxy, settings } = await throughProxy();
  const faults: unknown[] = [];
  const contents = await open(settings, { deadline: 200, onFault: (error) => faults.push(error) });
  const patient = await open(settings);
  const chunk = await patient.put(newName(), inChunks(randomBytes(5)));
  const expectRefusals = async () => {
    const refusal = { code: 'UNAVAILABLE' };
    await expect(contents.put(newName(), inChunks(randomBytes(5)))).rejects.toMatchObject(refusal);
    await expect(bytesOf(contents.read(chunk, 0, 5))).rejects.toMatchObject(refusal);
    await expect(contents.has(chunk)).rejects.toMatchObject(refusal);
    await expect(contents.remove([chunk.name])).rejects.toMatchObject(refusal);
  };
  proxy.blockRequests();
  await expectRefusals();
  expect(faults.filter((error) => String(error).includes('has not responded for'))).toHaveLength(4);
  proxy.cut();
  expect(await patient.has(chunk)).toBe(true);
  await proxy.close();
  await expectRefusals();
});

it.each([0, blockBytes])('calls an object missing that was cut to %i bytes', async (size) => {
  const settings = await minio().newBucket();
  const contents = await open(settings);
  const bytes = randomBytes(2 * blockBytes);
  const chunk = await contents.put(newName(), inChunks(bytes));
  await replace(settings, chunk.name, bytes.subarray(0, size));
  await expect(bytesOf(contents.read(chunk, 0, chunk.size))).rejects.toMatchObject({ code: 'MISSING' });
});

it('passes its check if another node has deleted the object first, which Google refuses', async () => {
  const server = createServer(({ method }, response) => {
    if (method === 'DELETE') response.writeHead(404).end('<Error><Code>NoSuchKey</Code></Error>');
    else response.end(method === 'GET' ? '<ListBucketResult></ListBucketResult>' : '');
  }).listen(0, '127.0.0.1');
  onTestFinished(() => server.close().closeAllConnections());
  await once(server, 'listening');
  const endpoint = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const faults: unknown[] = [];
  const contents = await open(
    { ...(await minio().newBucket()), endpoint },
    { onFault: (error) => faults.push(error) },
  );
  await contents.check();
  await contents.remove([newName()]);
  expect(faults).toEqual([]);
});

async function behindHttpProxy(options: S3Options = { deadline: 0, timeout: 60_000 }) {
  const settings = await minio().newBucket();
  const proxy = await HttpProxy.start(settings.endpoint);
  const contents = await open({ ...settings, endpoint: proxy.url }, options);
  return { proxy, contents };
}

const page = '<html>Back soon</html>';
const pageHeaders = {
  'content-type': 'text/html',
  'content-length': page.length,
  etag: `"${'a'.repeat(32)}"`,
};

it.each<[string, CannedResponse]>([
  ['a plain 404', { status: 404, body: '404 page not found' }],
  ['a page that quotes an error', { status: 404, body: '<html><Code>NoSuchKey</Code></html>' }],
  ['a page as long as the object', { status: 200, headers: pageHeaders, body: page }],
  ['a range of a page', { status: 206, headers: { 'content-range': 'bytes 0-21/900' }, body: page }],
  ['an empty 200', { status: 200 }],
  ['an empty 204', { status: 204 }],
  ['a plain 416', { status: 416 }],
  ['NoSuchBucket', s3Refusal(404, 'NoSuchBucket')],
])('does not take %s for a lost, stored or deleted object', async (_, canned) => {
  const { proxy, contents } = await behindHttpProxy();
  const bytes = randomBytes(page.length);
  const chunk = await contents.put(newName(), inChunks(bytes));
  const disk = await DiskBlobs.open(await temporaryFolder());
  const unmoved = await disk.put(newName(), inChunks(bytes));
  const moving = new ToBucket({ disk, nodes: disk, bucket: contents, isMyTurn: () => true });
  const read = async () => bytesOf(moving.read(chunk, 0, chunk.size));
  proxy.intercept = () => canned;
  const results = await Promise.allSettled([
    ...[read(), contents.has(chunk), contents.list().next()],
    ...[contents.put(newName(), inChunks(bytes)), contents.remove([chunk.name]), moving.repair(unmoved)],
  ]);
  expect(results).toMatchObject(results.map(() => ({ reason: { code: 'UNAVAILABLE' } })));
  expect(await disk.has(unmoved)).toBe(true);
  // Behind a load balancer, some requests may still reach the store.
  proxy.intercept = ({ url }) => (url?.includes('?') ? undefined : canned);
  await expect(read()).rejects.toMatchObject({ code: 'UNAVAILABLE' });
  proxy.heal();
  expect(await read()).toEqual(bytes);
  expect(await moving.repair(unmoved)).toBe(true);
});

it('reads through a proxy that ignores ranges', async () => {
  const { proxy, contents } = await behindHttpProxy();
  const bytes = randomBytes(3 * blockBytes);
  const chunk = await contents.put(newName(), inChunks(bytes));
  proxy.intercept = ({ headers }) => {
    delete headers.range;
    return undefined;
  };
  const [from, to] = [blockBytes + 1, blockBytes + 9];
  expect(await bytesOf(contents.read(chunk, from, to))).toEqual(bytes.subarray(from, to));
});

it('sends a chunk again after passing errors of the store and of its proxy', async () => {
  const { proxy, contents } = await behindHttpProxy({});
  const errors = [{ status: 404 }, s3Refusal(200, 'InternalError'), s3Refusal(503, 'SlowDown')];
  proxy.intercept = ({ method }) => (method === 'PUT' ? errors.shift() : undefined);
  expect(await contents.has(await contents.put(newName(), inChunks(randomBytes(9))))).toBe(true);
});

it('ends hanging requests when it is closed', async () => {
  const { proxy, contents } = await behindHttpProxy({ deadline: 3_600_000 });
  proxy.intercept = () => {
    contents.close();
    return 'hang';
  };
  await expect(contents.list().next()).rejects.toMatchObject({ code: 'UNAVAILABLE' });
});

it.each([1, -1, 365 * 24])(
  'works with a clock that is %i hours ahead, and after its correction',
  async (hours) => {
    const contents = await open(await minio().newBucket());
    vi.useFakeTimers({ toFake: ['Date'], now: Date.now() + hours * 3_600_000 });
    onTestFinished(() => void vi.useRealTimers());
    // The store refuses so large a body before it has read it.
    const chunk = await contents.put(newName(), inChunks(randomBytes(chunkBytes)));
    vi.useRealTimers();
    expect(await contents.has(chunk)).toBe(true);
  },
);

it('stores and deletes in a bucket with Object Lock, for which AWS wants a checksum with each object', async () => {
  const { settings } = await newLockedBucket(await minio().newBucket());
  const proxy = await HttpProxy.start(settings.endpoint);
  proxy.intercept = ({ method, headers }) =>
    method === 'PUT' && !headers['content-md5'] ? s3Refusal(400, 'InvalidRequest') : undefined;
  const faults: unknown[] = [];
  const contents = await open(
    { ...settings, endpoint: proxy.url },
    { onFault: (error) => faults.push(error) },
  );
  await contents.check();
  const chunk = await contents.put(newName(), inChunks(randomBytes(2 * blockBytes)));
  expect(await contents.has(chunk)).toBe(true);
  await contents.remove([chunk.name]);
  expect([await contents.has(chunk), (await contents.list().next()).done, faults]).toEqual([false, true, []]);
});
