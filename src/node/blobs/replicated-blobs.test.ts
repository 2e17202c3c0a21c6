import { randomBytes } from 'node:crypto';
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { bytesOf, inChunks } from '../../../test/testkit/domain/files.js';
import { temporaryFolder } from '../../../test/testkit/temporary-folder.js';
import { BlobError, type Chunk } from '../../storage/blobs/blob-store.js';
import { DiskBlobs } from '../../storage/blobs/disk-blobs.js';
import type { NodeAddress } from '../peers/node-client.js';
import { ReplicatedBlobs } from './replicated-blobs.js';

type State = 'up' | 'dead' | 'hanging' | 'full';

/** Five nodes in this process that call each other directly. */
async function startNodes(voters = 'abcde') {
  const ids = ['a', 'b', 'c', 'd', 'e'];
  const states = new Map<string, State>(ids.map((id) => [id, 'up']));
  const folders = new Map<string, string>();
  const nodes = new Map<string, ReplicatedBlobs>();
  const reach = async ({ address }: NodeAddress): Promise<ReplicatedBlobs> => {
    const state = states.get(address);
    if (state === 'hanging') return new Promise(() => undefined);
    const node = nodes.get(address);
    if (state === 'full') throw new BlobError('FULL', `${address} has no space`);
    if (state === 'dead' || !node) throw new Error(`${address} does not answer`);
    return node;
  };
  const calls = {
    take: async (to: NodeAddress, chunk: Chunk, holder: string) => (await reach(to)).take(chunk, holder),
    async *read(from: NodeAddress, chunk: Chunk, begin: number, end: number) {
      yield* (await reach(from)).readHere(chunk, begin, end);
      return undefined;
    },
    remove: async (to: NodeAddress, names: readonly string[]) => (await reach(to)).removeHere(names),
  };
  for (const self of ids) {
    const others = ids.filter((id) => id !== self);
    const addresses = new Map(
      others.map((id) => [id, { address: id, nodeId: id, clusterId: '', raftHost: '', secret: '' }]),
    );
    const folder = await temporaryFolder();
    const disk = await DiskBlobs.open(folder);
    const logger = { debug: () => undefined };
    folders.set(self, folder);
    nodes.set(
      self,
      new ReplicatedBlobs(disk, calls, () => ({ addresses, voters: new Set(voters), self }), logger, 20),
    );
  }
  const node = (id: string) => {
    const found = nodes.get(id);
    if (!found) throw new Error(`there is no node ${id}`);
    return found;
  };
  return { node, states, folders };
}

const nameOf = (letter: string) => `${letter.repeat(22)}-${letter.repeat(11)}`;

it('stores a chunk when a majority has it, whoever is dead or hangs, and not otherwise', async () => {
  const { node, states } = await startNodes();
  const bytes = randomBytes(600_000);
  const copies = async (chunk: Chunk) =>
    (await Promise.all(['a', 'b', 'c', 'd', 'e'].map(async (id) => node(id).has(chunk)))).filter(Boolean)
      .length;
  states.set('b', 'dead').set('c', 'hanging');
  const chunk = await node('a').put(nameOf('p'), inChunks(bytes));
  expect(await copies(chunk)).toBe(3);
  states.set('b', 'up').set('c', 'up');
  // Those that come back read it from the others, and keep a copy.
  expect(bytes.equals(await bytesOf(node('b').read(chunk, 0, bytes.length)))).toBe(true);
  await expect.poll(async () => node('b').has(chunk)).toBe(true);
  expect(await node('c').repair(chunk)).toBe(true);
  expect(await node('c').repair(chunk)).toBe(false);
  for (const id of ['b', 'c', 'd']) states.set(id, 'dead');
  const put = async () => node('a').put(nameOf('q'), inChunks(bytes));
  await expect(put()).rejects.toMatchObject({ code: 'UNAVAILABLE' });
  for (const id of ['b', 'c', 'd']) states.set(id, 'full');
  await expect(put()).rejects.toMatchObject({ code: 'FULL' });
  states.set('d', 'up');
  await put();
});

it('counts only the copies of voters', async () => {
  const { node, states } = await startNodes('abc');
  const put = async (id: string) => node(id).put(nameOf(id), inChunks(randomBytes(10)));
  states.set('b', 'dead').set('c', 'dead');
  for (const id of ['a', 'd']) await expect(put(id)).rejects.toMatchObject({ code: 'UNAVAILABLE' });
  states.set('b', 'up');
  expect(await node('b').has(await put('a'))).toBe(true);
});

it('reads around damage, in any part, and replaces the damaged copy', async () => {
  const { node, folders } = await startNodes();
  const bytes = randomBytes(1_000_000);
  const chunk = await node('a').put(nameOf('p'), inChunks(bytes));
  const copies = async () => Promise.all(['b', 'c', 'd', 'e'].map(async (id) => node(id).has(chunk)));
  await expect.poll(copies).not.toContain(false);
  const path = (id: string) => join(folders.get(id) ?? '', 'pp', chunk.name);
  const damaged = Buffer.from(bytes);
  damaged[700_000] = (damaged[700_000] ?? 0) ^ 1;
  // The first one that the reader asks has the same damage.
  await Promise.all([writeFile(path('e'), damaged), writeFile(path('a'), damaged)]);
  for (const [from, to] of [
    [0, 1_000_000],
    [699_999, 700_002],
    [262_143, 999_999],
  ] as const) {
    await writeFile(path('e'), damaged);
    expect(bytes.subarray(from, to).equals(await bytesOf(node('e').read(chunk, from, to)))).toBe(true);
    // The copy is replaced after the answer.
    await expect.poll(async () => bytes.equals(await readFile(path('e')))).toBe(true);
  }
  expect(await node('a').repair(chunk)).toBe(true);
  await node('a').remove([chunk.name]);
  await expect.poll(copies).not.toContain(true);
  await expect(bytesOf(node('e').read(chunk, 0, 10))).rejects.toMatchObject({ code: 'MISSING' });
});

it('reads a chunk that it misses past two nodes that hang', async () => {
  const { node, states } = await startNodes();
  const bytes = randomBytes(300_000);
  states.set('e', 'dead');
  const chunk = await node('d').put(nameOf('p'), inChunks(bytes));
  states.set('a', 'hanging').set('b', 'hanging');
  expect(bytes.equals(await bytesOf(node('e').read(chunk, 0, bytes.length)))).toBe(true);
  await expect.poll(async () => node('e').has(chunk)).toBe(true);
});
