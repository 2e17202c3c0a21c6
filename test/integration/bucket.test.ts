import { randomBytes } from 'node:crypto';
import { readdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { inspect } from 'node:util';
import { expect, it } from 'vitest';
import { freePorts } from '../../harness/free-port.js';
import { readIncarnation } from '../../src/chat/store-access/incarnation.js';
import { openBucket } from '../../src/node/blobs/open-bucket.js';
import { withBlobs } from '../../src/node/blobs/with-blobs.js';
import { readConfig } from '../../src/config/config.js';
import type { S3Config } from '../../src/config/files-config.js';
import type { BlobStore } from '../../src/storage/blobs/blob-store.js';
import { newName } from '../../src/storage/blobs/contract/blobs-contract.js';
import { DiskBlobs } from '../../src/storage/blobs/disk-blobs.js';
import { connect, join as joinServer } from '../testkit/client/api-client.js';
import { bytesOf, filesOnDisk, inChunks, uploadTo } from '../testkit/domain/files.js';
import { startChat } from '../testkit/domain/test-chat.js';
import { startMinio } from '../testkit/external/minio.js';
import { shared } from '../testkit/lifetime.js';
import { HttpProxy, s3Refusal } from '../testkit/network/http-proxy.js';
import { startServer } from '../testkit/server/running-server.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';
import { TestLog } from '../testkit/test-log.js';

const minio = shared(startMinio);

/** The keys of `files.s3` for a new bucket. */
async function newConfig() {
  const { endpoint, bucket, accessKey, secretKey } = await minio().newBucket();
  return { endpoint, bucket, access_key: accessKey, secret_key: secretKey };
}

async function open(
  s3: S3Config,
  disk: BlobStore,
  { incarnation = 'one', logger = new TestLog() } = {},
): Promise<BlobStore> {
  const folder = await temporaryFolder();
  return openBucket({ s3, folder, disk, nodes: disk, incarnation, isMyTurn: () => true, logger });
}

it('moves the files of a running service to a bucket and back', async () => {
  const s3 = { ...(await minio().newBucket()), retire: false };
  const { contents: disk, ...options } = await filesOnDisk();
  const { chat, store, join: joinChat } = await startChat({ files: { ...options, contents: disk } });
  const ann = await joinChat('ann');
  const content = randomBytes(9_000_000);
  const { id: fileId } = await uploadTo(chat, ann, content);
  const inBucket = async () => readdir(join(minio().folder, s3.bucket, 'one')).catch(() => []);
  const onDisk = async () => {
    const found = [];
    for await (const piece of disk.list()) found.push(piece);
    return found.length;
  };
  for (const retire of [false, true]) {
    const left: number[] = [];
    const reconciler = { first: 0, onMissing: ({ bytes }: { bytes: number }) => void left.push(bytes) };
    const contents = await open({ ...s3, retire }, disk);
    const { chat: moving } = await startChat({ store, files: { ...options, contents, reconciler } });
    const { read } = await moving.files.open(ann, { fileId });
    expect((await bytesOf(read(0, content.length))).equals(content)).toBe(true);
    await expect.poll(() => left.at(-1)).toBe(0);
    expect(Math.max(...left)).toBe(content.length);
    expect([await onDisk(), (await inBucket()).length]).toEqual([retire ? 2 : 0, 2]);
    expect((await bytesOf(read(0, content.length))).equals(content)).toBe(true);
    if (retire) await moving.files.delete(ann, fileId);
  }
  expect([await onDisk(), (await inBucket()).length]).toEqual([0, 0]);
});

it('lets a backup read what is in the bucket', async () => {
  const s3 = { ...(await minio().newBucket()), retire: false };
  const { store } = await startChat();
  const serverData = await temporaryFolder();
  const config = { ...readConfig(undefined, {}), serverData, files: { file: 1, person: 1, s3 } };
  const incarnation = await readIncarnation({ store, random: (count) => randomBytes(count) });
  const bytes = randomBytes(500_000);
  const disk = await DiskBlobs.open(join(serverData, 'files'));
  const piece = await (await open(s3, disk, { incarnation })).put(newName(), inChunks(bytes));
  await withBlobs(config, store, async (beside) => {
    expect((await bytesOf(beside.read(piece, 0, piece.size))).equals(bytes)).toBe(true);
    // What a restore adds is moved by the server.
    expect(await disk.has(await beside.put(newName(), inChunks(bytes)))).toBe(true);
  });
});

it.each([
  [{ accessKey: 'nobody' }, 'files.s3.access_key: is not recognized by the S3 service'],
  [{ secretKey: 'guessed' }, 'files.s3.secret_key: does not match the access key'],
  [{ bucket: 'nowhere' }, 'files.s3.bucket: nowhere does not exist (create it, or use another bucket)'],
])('names the wrong setting %j at the start, and never a secret', async (change, line) => {
  const s3 = { ...(await minio().newBucket()), retire: false, ...change };
  const logger = new TestLog();
  await open(s3, await DiskBlobs.open(await temporaryFolder()), { logger });
  await expect.poll(() => logger.find('warn', line)).toHaveLength(1);
  expect(inspect(logger.lines, { depth: 9 })).not.toContain(s3.secretKey);
});

it.each([
  ['is full', s3Refusal(400, 'XMinioAdminBucketQuotaExceeded')],
  ['refuses the key', s3Refusal(403, 'AccessDenied')],
  ['is away behind a proxy', { status: 404 }],
  ['hangs', 'hang'],
] as const)('starts while the bucket %s, and takes files once it is back', async (_, canned) => {
  const { secret_key: secret, ...s3 } = await newConfig();
  const secretFile = join(await temporaryFolder(), 'secret');
  await writeFile(secretFile, `${secret}\n`);
  const proxy = await HttpProxy.start(s3.endpoint);
  proxy.intercept = () => canned;
  const { address, webAddress } = await startServer({
    files: { s3: { ...s3, endpoint: proxy.url, secret_key_file: secretFile } },
  });
  const client = connect(address);
  const ann = await joinServer(client, 'ann');
  const { file } = await client.files.createFile({ name: 'a', size: 1n, clientFileId: 'a' }, ann);
  proxy.heal();
  const response = await fetch(`${webAddress}/files/${file?.id ?? ''}`, { method: 'PUT', body: 'a', ...ann });
  expect(await response.json()).toMatchObject({ file: { complete: true } });
});

it('logs that the bucket is full, and that it works again', async () => {
  const s3 = { ...(await minio().newBucket()), retire: false };
  const proxy = await HttpProxy.start(s3.endpoint);
  proxy.intercept = ({ method }) => (method === 'PUT' ? s3Refusal(403, 'QuotaExceeded') : undefined);
  const logger = new TestLog();
  const contents = await open({ ...s3, endpoint: proxy.url }, await DiskBlobs.open(await temporaryFolder()), {
    logger,
  });
  const put = async () => contents.put(newName(), inChunks(randomBytes(1)));
  await expect(put()).rejects.toMatchObject({ code: 'FULL' });
  expect(logger.find('warn', 'is full or over its quota')).toHaveLength(1);
  proxy.heal();
  await put();
  expect(logger.find('info', 'the bucket works again')).toHaveLength(1);
});

it('starts without the store, which may be back soon', async () => {
  const [port = 0] = await freePorts(1);
  const log = new TestLog();
  const disk = await DiskBlobs.open(await temporaryFolder());
  const s3 = { ...(await minio().newBucket()), retire: false, endpoint: `http://127.0.0.1:${port}` };
  await open(s3, disk, { logger: log });
  await expect.poll(() => log.find('warn', `http://127.0.0.1:${port} is unavailable`)).toHaveLength(1);
});
