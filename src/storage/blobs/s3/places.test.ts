import { randomBytes } from 'node:crypto';
import { expect, it } from 'vitest';
import { bytesOf, inChunks } from '../../../../test/testkit/domain/files.js';
import { temporaryFolder } from '../../../../test/testkit/temporary-folder.js';
import { BlobError, type BlobStore, type Chunk } from '../blob-store.js';
import { newName } from '../contract/blobs-contract.js';
import { DiskBlobs } from '../disk-blobs.js';
import { FromBucket } from './from-bucket.js';
import { readInTurn, type Places } from './places.js';
import { ToBucket } from './to-bucket.js';

/** Where the bucket is does not matter here, so it is a folder. */
async function newPlaces(disks = 1) {
  const open = async () => DiskBlobs.open(await temporaryFolder());
  const bucket = await open();
  const all = await Promise.all(Array.from({ length: disks }, open));
  const places = all.map((disk): Places => {
    const read = (chunk: Chunk, from: number, to: number) => readInTurn([disk, ...all], chunk, from, to);
    const nodes = Object.assign(Object.create(disk) as BlobStore, { read });
    return { disk, nodes, bucket, isMyTurn: () => disk === all[0] };
  });
  const [first] = places;
  if (!first) throw new Error('there is a disk');
  return { places, first, bucket };
}

const size = 300_000;

async function namesIn(contents: BlobStore): Promise<string[]> {
  const names: string[] = [];
  for await (const { name } of contents.list()) names.push(name);
  return names.sort();
}

it('moves chunks to the bucket and back, and reads them all the time', async () => {
  const { first, bucket } = await newPlaces();
  const { disk } = first;
  const bytes = randomBytes(size);
  const old = await disk.put(newName(), inChunks(bytes));
  const there = new ToBucket(first);
  const expectWhole = async (contents: BlobStore, chunk: Chunk) =>
    expect((await bytesOf(contents.read(chunk, 7, size))).equals(bytes.subarray(7))).toBe(true);
  await expectWhole(there, old);
  const added = await there.put(newName(), inChunks(bytes));
  expect([await there.has(old), await there.has(added)]).toEqual([false, true]);
  expect([await there.repair(old), await there.repair(old), await there.repair(added)]).toEqual([
    true,
    false,
    false,
  ]);
  expect([await namesIn(disk), await namesIn(bucket)]).toEqual([[], [old.name, added.name].sort()]);
  for (const chunk of [old, added]) await expectWhole(there, chunk);

  const back = new FromBucket(first);
  await expectWhole(back, old);
  const newest = await back.put(newName(), inChunks(bytes));
  for (const chunk of [old, added, newest]) await back.repair(chunk);
  expect(await namesIn(disk)).toEqual([old.name, added.name, newest.name].sort());
  // Other nodes may still need these.
  expect(await namesIn(bucket)).toEqual([old.name, added.name].sort());
  // Whoever removes the bucket from the configuration has all files.
  for (const chunk of [old, added, newest]) await expectWhole(disk, chunk);
});

it('keeps the copy on the disk until the bucket has the chunk', async () => {
  const { first, bucket } = await newPlaces();
  const chunk = await first.disk.put(newName(), inChunks(randomBytes(size)));
  const put = async () => Promise.reject(new BlobError('UNAVAILABLE', 'the bucket is away'));
  const away = Object.assign(Object.create(bucket) as BlobStore, { put });
  await expect(new ToBucket({ ...first, bucket: away }).repair(chunk)).rejects.toThrow('away');
  expect(await first.disk.has(chunk)).toBe(true);
  expect(await new ToBucket(first).repair(chunk)).toBe(true);
});

it('loses nothing while some nodes move files to the bucket and others move them back', async () => {
  const { places, first, bucket } = await newPlaces(3);
  const bytes = randomBytes(1_000);
  const chunks = await Promise.all(
    Array.from({ length: 30 }, async (_, i) => (i % 2 ? bucket : first.disk).put(newName(), inChunks(bytes))),
  );
  const nodes = places.map((own, i) => (i === 1 ? new FromBucket(own) : new ToBucket(own)));
  await Promise.all(
    nodes.map(async (node) => {
      for (let round = 0; round < 3; round += 1) {
        for (const chunk of chunks) {
          await node.repair(chunk);
          expect((await bytesOf(node.read(chunk, 0, 1_000))).equals(bytes)).toBe(true);
        }
      }
    }),
  );
});

it('deletes in both places, and one node looks through the bucket', async () => {
  const { places, bucket } = await newPlaces(2);
  const nodes = places.map((own) => new ToBucket(own));
  const stored = await bucket.put(newName(), inChunks(randomBytes(5)));
  const [one, other] = nodes;
  if (!one || !other) throw new Error('there are two nodes');
  expect([await namesIn(one), await namesIn(other)]).toEqual([[stored.name], []]);
  const twice = await places[1]?.disk.put(stored.name, inChunks(randomBytes(5)));
  expect(await namesIn(other)).toEqual([twice?.name]);
  await other.remove([stored.name]);
  expect([await namesIn(one), await namesIn(other)]).toEqual([[], []]);
});

it('reads what other nodes have not moved yet while the bucket is away', async () => {
  const { places, first, bucket } = await newPlaces(2);
  const bytes = randomBytes(9);
  const chunk = await first.disk.put(newName(), inChunks(bytes));
  bucket.read = () => {
    throw new BlobError('UNAVAILABLE', 'the bucket is away');
  };
  for (const own of places) expect(await bytesOf(new ToBucket(own).read(chunk, 0, 9))).toEqual(bytes);
});
