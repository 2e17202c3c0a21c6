import { randomBytes } from 'node:crypto';
import { readdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import Database from 'libsql';
import { expect, it } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import type { withToken } from '../testkit/client/api-client.js';
import { joinSurely, patient } from '../testkit/client/patient-client.js';
import { untilAvailable } from '../testkit/client/until-available.js';
import { readWeb, uploadWeb } from '../testkit/client/web-files.js';
import { TestCluster, type TestNode } from '../testkit/cluster/test-cluster.js';

/** Parts of words and names, and what they lead to: a text, or the name of a file. */
const sought = [
  ['dampfschiff', 'Die Donaudampfschifffahrt beginnt im April'],
  ['東京', '明日は東京に行きます'],
  ['vertrag.pdf', 'Mietvertrag.pdf'],
] as const;

/** Milliseconds. Each try may bring the whole file, from other nodes too. */
const readPause = 200;

/** While the machine is busy, an answer may say that something is missing. */
async function findsAll({ client }: TestNode, caller: ReturnType<typeof withToken>): Promise<void> {
  for (const [query, found] of sought) {
    const search = async () => {
      const { hits, missingBefore } = await client.messages.searchMessages({ query }, caller);
      if (missingBefore) return undefined;
      return hits.map(({ message }) => message?.files[0]?.name ?? message?.text);
    };
    await expect.poll(search).toEqual([found]);
  }
}

/** Whether the node's own index has a conversation. */
async function hasIndexed({ dataFolder }: TestNode, conversation: string): Promise<boolean> {
  const folder = join(dataFolder, 'search');
  const name = (await readdir(folder)).find((one) => one.endsWith('.db'));
  if (name === undefined) return false;
  const index = new Database(join(folder, name), { readonly: true });
  const row: unknown = index.prepare('SELECT last FROM conversation WHERE id = ?').get(conversation);
  index.close();
  return row !== undefined;
}

it('reads every file and finds every message through every node when any two die, and brings back what a node has lost', async () => {
  const cluster = await TestCluster.start(5);
  await cluster.pagesKnowAll();
  const client = patient(cluster.node(0).client);
  const [ann, ben] = [await joinSurely(client, 'ann'), await joinSurely(client, 'ben')];
  const photo = randomBytes(9_000_000);
  const create = async (clientFileId: string, name = 'a.bin') =>
    (await client.files.createFile({ name, size: BigInt(photo.length), clientFileId }, ann)).file?.id ?? '';
  const fileId = await create('photo', 'Mietvertrag.pdf');
  await uploadWeb(cluster.node(0).webAddress, ann, { fileId, offset: 0, bytes: photo });
  const target = { case: 'username' as const, value: 'ben' };
  const { message } = await client.messages.sendMessage(
    { target, text: 'look', clientMessageId: 'm', fileIds: [fileId] },
    ann,
  );
  const place = { fileId, conversationId: message?.conversationId ?? '', seq: message?.seq ?? 0n };
  for (const [i, [, text]] of sought.slice(0, 2).entries())
    await client.messages.sendMessage({ target, text, clientMessageId: `text${i}` }, ann);
  const half = await create('half');
  const first = photo.subarray(0, 5_000_000);
  await uploadWeb(cluster.node(1).webAddress, ann, { fileId: half, offset: 0, bytes: first });

  // The copies on the other nodes may not be complete yet.
  await Promise.all([cluster.node(0).kill(), cluster.node(1).kill()]);
  const others = cluster.others(0, 1);
  for (const { webAddress } of others)
    await eventually(
      'it reads the whole file',
      async () => photo.equals(await readWeb(webAddress, ben, place).catch(() => Buffer.alloc(0))),
      30_000,
      readPause,
    );
  for (const node of others) await findsAll(node, ben);
  // What the dead node has taken is there, too.
  const [third] = others;
  if (!third) throw new Error('there is no third node');
  const { file } = await patient(third.client).files.getFile({ place: { fileId: half } }, ann);
  expect(file).toMatchObject({ storedBytes: 5_000_000n, complete: false });
  const rest = { fileId: half, offset: 5_000_000, bytes: photo.subarray(5_000_000) };
  expect(await uploadWeb(third.webAddress, ann, rest)).toMatchObject({ complete: true });

  await Promise.all([cluster.node(0).start(), cluster.node(1).start()]);
  await third.stop();
  for (const lost of ['files', 'search']) await rm(join(third.dataFolder, lost), { recursive: true });
  await third.start();
  await findsAll(third, ben);
  // It copies the files by itself.
  const pieces = async (node: typeof third) =>
    (await readdir(join(node.dataFolder, 'files'), { recursive: true }))
      .filter((name) => name.length > 30)
      .sort();
  await eventually('the node has everything again', async () => {
    const { nodes } = await untilAvailable(() => third.client.cluster.getStatus({}, ann));
    const status = nodes.find(({ id }) => id === third.id);
    const isWhole = status?.missingFileBytes === 0n && status.unindexedMessages === 0n;
    return isWhole && (await pieces(third)).length === 4 && (await hasIndexed(third, place.conversationId));
  });
  await cluster.healthy(ann, [third]);
  await Promise.all(
    cluster
      .others(0, 1)
      .slice(1)
      .map(async (node) => node.kill()),
  );
  // One of the two may have been the leader.
  await untilAvailable(() => third.client.messages.listMessages({ target }, ann));
  expect(photo.equals(await readWeb(third.webAddress, ben, place))).toBe(true);
  for (const node of [cluster.node(0), cluster.node(1), third]) await findsAll(node, ben);
});
