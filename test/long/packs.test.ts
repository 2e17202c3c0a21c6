import { randomBytes } from 'node:crypto';
import { readdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import { noLimits } from '../../harness/no-limits.js';
import { CommandLine } from '../testkit/cli/command-line.js';
import { refusalOf, join as signUp, type withToken } from '../testkit/client/api-client.js';
import { TestCluster, type TestNode } from '../testkit/cluster/test-cluster.js';
import { startMinio } from '../testkit/external/minio.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';

type Login = ReturnType<typeof withToken>;

const target = { case: 'username' as const, value: 'ben' };
const long = 120_000;
const eager = { interval_seconds: 1, keep_replaced_hours: 0.01 };

let sent = 0;

async function send({ client }: TestNode, login: Login, text: string) {
  sent += 1;
  return (await client.messages.sendMessage({ target, text, clientMessageId: `m${sent}` }, login)).message;
}

/** The texts of the first 200 messages. Repeats the call while the nodes elect a leader. */
async function firstPage({ client, id }: TestNode, login: Login): Promise<string[]> {
  let texts: string[] | undefined;
  await eventually(`${id} reads the first page`, async () => {
    const page = await client.messages
      .listMessages({ target, afterSeq: 0n, pageSize: 200 }, login)
      .catch(() => undefined);
    texts = page?.messages.map(({ text }) => text);
    return texts !== undefined;
  });
  return texts ?? [];
}

async function packsIn(folder: string): Promise<string[]> {
  const paths = await readdir(folder, { recursive: true });
  return paths.flatMap((path) => /[\w-]{22}-pack\d{7}$/.exec(path) ?? []).sort();
}

const packsOf = async ({ dataFolder }: TestNode) => packsIn(join(dataFolder, 'files'));

it('a full cluster gets its room back, and its first message is read, found and deleted for good with two nodes dead', async () => {
  // Each start of a node writes its configuration anew.
  const packing = { ...eager, enabled: false };
  const cluster = await TestCluster.start(5, {
    store_quota_bytes: 32 * 1_024 * 1_024,
    limits: noLimits,
    packing,
  });
  await cluster.pagesKnowAll();
  const [first, last] = [cluster.node(0), cluster.node(4)];
  const ann = await signUp(first.client, 'ann');
  await signUp(first.client, 'ben');
  const conversationId = (await send(first, ann, 'the zqxfirstday'))?.conversationId ?? '';
  const fill = async () => {
    while (
      (await refusalOf(send(first, ann, randomBytes(1_500).toString('hex')))) !==
      'ResourceExhausted STORE_FULL'
    );
  };
  await Promise.all(Array.from({ length: 16 }, fill));
  const before = await firstPage(last, ann);

  packing.enabled = true;
  for (const node of cluster.nodes) {
    await node.stop();
    await node.start();
  }
  await eventually(
    'there is room again, and all is packed',
    async () => {
      const status = await last.client.cluster.getStatus({}, ann).catch(() => undefined);
      const isDone = status?.packs?.waitingMessages === 0n && status.packs.messages > 2_048n;
      return isDone && status.nodes.every(({ databaseBytes: bytes }) => bytes > 0n && bytes < 20_000_000n);
    },
    long,
  );
  await eventually(
    'sends work again',
    async () => (await refusalOf(send(last, ann, 'again'))) === 'not refused',
    long,
  );
  const old = await packsOf(first);

  const dead = [first, cluster.node(1)];
  await Promise.all(dead.map(async (node) => node.kill()));
  for (const node of cluster.others(0, 1)) expect(await firstPage(node, ann)).toEqual(before);
  await eventually('the first message is found', async () => {
    const found = await last.client.messages
      .searchMessages({ query: 'zqxfirstday' }, ann)
      .catch(() => undefined);
    return found?.hits[0]?.message?.seq === 1n;
  });
  const deletion = { conversationId, seqs: [1n], forEveryone: true };
  await eventually(
    'it is deleted',
    async () => (await refusalOf(last.client.messages.deleteMessages(deletion, ann))) === 'not refused',
  );
  await eventually('its pack is written anew', async () =>
    (await packsOf(last)).some((name) => !old.includes(name)),
  );

  // One comes back with the old pack, and one without any.
  await rm(join(cluster.node(1).dataFolder, 'files'), { recursive: true });
  await cluster.revive();
  for (const node of cluster.nodes) expect(await firstPage(node, ann)).toEqual(['', ...before.slice(1)]);
  await eventually(
    'all disks have the same packs, without the replaced one',
    async () => {
      const all = await Promise.all(cluster.nodes.map(packsOf));
      return new Set(all.map(String)).size === 1 && old.some((name) => !all[0]?.includes(name));
    },
    long,
  );

  // A backup of one node brings the packs to all nodes of a new cluster.
  const folder = await temporaryFolder();
  const [shell, file] = [new CommandLine(folder, 'localhost:1'), join(folder, 'a.backup')];
  expect(await shell.start(['backup', file, first.configPath, '--node-id', first.id])).toMatchObject({
    status: 0,
  });
  const count = (await packsOf(first)).length;
  await cluster.close();
  const copy = await TestCluster.start(3);
  await copy.pagesKnowAll();
  const one = copy.node(0);
  expect(await shell.start(['restore', file, one.configPath, '--node-id', one.id])).toMatchObject({
    status: 0,
  });
  for (const node of copy.nodes)
    await eventually(`${node.id} has all packs`, async () => (await packsOf(node)).length === count);
  await one.kill();
  expect(await firstPage(copy.node(1), ann)).toEqual(['', ...before.slice(1)]);
}, 600_000);

it('packs go into a bucket, are read from there, and leave it after a deletion', async () => {
  const minio = await startMinio();
  const { endpoint, bucket, accessKey, secretKey } = await minio.newBucket();
  const files = { s3: { endpoint, bucket, access_key: accessKey, secret_key: secretKey } };
  const cluster = await TestCluster.start(3, {
    files,
    limits: noLimits,
    packing: { ...eager, keep_messages: 8 },
  });
  await cluster.pagesKnowAll();
  const first = cluster.node(0);
  const ann = await signUp(first.client, 'ann');
  await signUp(first.client, 'ben');
  const texts = Array.from({ length: 16 }, (_, i) => `text ${i}`);
  let conversationId = '';
  for (const text of texts) conversationId = (await send(first, ann, text))?.conversationId ?? '';
  await eventually(
    'messages are packed',
    async () => (await first.client.cluster.getStatus({}, ann)).packs?.messages === 8n,
  );
  const inBucket = async () => packsIn(join(minio.folder, bucket));
  const [old = ''] = await inBucket();
  expect([old.length, await packsOf(first)]).toEqual([34, []]);
  await first.client.messages.deleteMessages({ conversationId, seqs: [1n], forEveryone: true }, ann);
  await eventually('the old pack has left the bucket', async () => !(await inBucket()).includes(old), long);
  for (const node of cluster.nodes) expect(await firstPage(node, ann)).toEqual(['', ...texts.slice(1)]);
}, 300_000);
