import { randomBytes } from 'node:crypto';
import { existsSync } from 'node:fs';
import { readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import { BlobReconciler, nothingMissing } from '../../src/chat/blob-replication/blob-reconciler.js';
import type { BlobScrubberOptions } from '../../src/chat/blob-replication/blob-scrubber.js';
import { storedChunks } from '../../src/chat/blob-replication/stored-chunks.js';
import { readAllPacks } from '../../src/chat/packs/conversation-packs.js';
import { ScrubFile } from '../../src/node/blobs/scrub-file.js';
import type { BlobStore, Chunk } from '../../src/storage/blobs/blob-store.js';
import { DiskBlobs } from '../../src/storage/blobs/disk-blobs.js';
import { FromBucket } from '../../src/storage/blobs/s3/from-bucket.js';
import { uploadTo } from '../testkit/domain/files.js';
import { MemoryContents, packing } from '../testkit/domain/packs.js';
import { plainHasher, say, silentLogger, startChat } from '../testkit/domain/test-chat.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';

/** A node with a pack and four files. `other` is a second place with copies of them all. */
async function start() {
  const folder = await temporaryFolder();
  const disk = await DiskBlobs.open(join(folder, 'files'));
  const { chat, store, join: signUp } = await startChat(packing(disk));
  const ann = await signUp('ann');
  for (let i = 0; i < 40; i += 1) await say(chat, ann, 'ann', `text ${i}`);
  await chat.packer.survey();
  for (let i = 0; i < 4; i += 1) await uploadTo(chat, ann);
  await chat.close();
  const { chunks: packed } = await readAllPacks(store, new AbortController().signal);
  const chunks: Chunk[] = [];
  for await (const chunk of storedChunks(store, packed)) chunks.push(chunk);
  expect([packed.length, chunks.length]).toEqual([1, 5]);
  const pathOf = ({ name }: Chunk) => join(folder, 'files', name.slice(0, 2), name);
  const other = new MemoryContents();
  for (const chunk of chunks) other.pieces.set(chunk.name, await readFile(pathOf(chunk)));
  const damage = async (chunk: Chunk) => {
    const bytes = await readFile(pathOf(chunk));
    bytes.writeUInt8(bytes.readUInt8(10) ^ 1, 10);
    await writeFile(pathOf(chunk), bytes);
    return bytes;
  };
  const run = (contents: BlobStore, scrub: BlobScrubberOptions = {}) => {
    const seen = { missing: nothingMissing, unrepairable: nothingMissing, passes: 0, error: vi.fn() };
    const onRun = (name: string) => void (seen.passes += Number(name === 'blob_scrub'));
    const context = {
      store,
      now: Date.now,
      elapsed: Date.now,
      random: randomBytes,
      hasher: plainHasher,
      logger: { ...silentLogger, error: seen.error },
      jobObserver: { onStart: () => undefined, onRun },
    };
    const reconciler = new BlobReconciler(context, contents, {
      first: 0,
      interval: 10,
      onMissing: (missing) => (seen.missing = missing),
      onUnrepairable: (unrepairable) => (seen.unrepairable = unrepairable),
      scrub: { progress: new ScrubFile(folder, silentLogger), bytesPerSecond: 1e9, ...scrub },
    });
    reconciler.start();
    onTestFinished(() => reconciler.close());
    return { seen, close: async () => reconciler.close() };
  };
  const [pack, file, , , last] = chunks as [Chunk, Chunk, Chunk, Chunk, Chunk];
  const progress = join(folder, 'files', 'scrub.json');
  return { store, disk, other, chunks, pack, file, last, progress, pathOf, damage, run };
}

it('replaces every damaged copy that it can, keeps and reports the others, and writes nothing to the store', async () => {
  const { store, disk, other, pack, file, last, pathOf, damage, run } = await start();
  const [damaged] = await Promise.all([damage(pack), damage(file), damage(last)]);
  const intact = other.pieces.get(pack.name) ?? Buffer.of();
  other.pieces.delete(pack.name);
  const { revision } = await store.read([]);
  const { seen } = run(new FromBucket({ disk, nodes: disk, bucket: other, isMyTurn: () => false }));
  await eventually('the pack is reported', () => seen.passes === 1 && seen.unrepairable.packs === 1);
  expect(seen.missing).toEqual({ bytes: pack.size, files: 0, packs: 1 });
  expect(await readFile(pathOf(pack))).toEqual(damaged);
  for (const chunk of [file, last]) expect(await disk.repair(chunk)).toBe(false);

  other.pieces.set(pack.name, intact);
  await eventually('the report ends', () => seen.missing.bytes + seen.unrepairable.bytes === 0);
  expect(await readFile(pathOf(pack))).toEqual(intact);
  expect(seen.error.mock.calls).toMatchObject([[{ pieces: [pack.name] }, expect.any(String)]]);
  expect((await store.read([])).revision).toBe(revision);
});

it('reports a file that has vanished', async () => {
  const { disk, file, pathOf, run } = await start();
  await rm(pathOf(file));
  const { seen } = run(disk);
  await eventually('the file is reported', () => seen.unrepairable.files === 1);
});

it('gets through although each run ends after a few chunks, and remembers damage', async () => {
  const { disk, other, chunks, pack, last, progress, pathOf, damage, run } = await start();
  await damage(pack);
  const repair = vi.spyOn(disk, 'repair');
  const checked = () => new Set(repair.mock.calls.map(([{ name }]) => name));
  for (let count = 1; count < chunks.length; count += 1) {
    // At this rate, the rest after the first chunk lasts until the end of the run.
    const { close } = run(disk, { bytesPerSecond: 1 });
    await eventually('a further chunk is checked', () => checked().size >= count);
    await close();
    expect(checked().size).toBe(count);
  }
  const { seen, close } = run(disk);
  await eventually('the pass ends', () => seen.passes === 1);
  expect(checked()).toContain(last.name);
  expect(seen.unrepairable.packs).toBe(1);
  await writeFile(pathOf(pack), other.pieces.get(pack.name) ?? '');
  await eventually('the report ends', () => seen.unrepairable.packs === 0);
  await close();
  expect(existsSync(progress)).toBe(false);
});
