// Random requests for the rows of uploads, to a store that packs them and to a plain model. Uploads are packed between
// the steps of requests, and requests run between the steps of packing.
import { expect, it } from 'vitest';
import { Random } from '../../robustness/random.js';
import { PackFiles } from '../../src/chat/packs/pack-files.js';
import { PackedStore } from '../../src/chat/packs/packed-store.js';
import { allBlocks } from '../../src/chat/packs/upload-block.js';
import { uploadMerges } from '../../src/chat/packs/upload-merges.js';
import { unpackedUploads } from '../../src/chat/packs/upload-reader.js';
import { readRange } from '../../src/chat/store-access/read-all.js';
import { partitions } from '../../src/chat/tables/partitions.js';
import { tables } from '../../src/chat/tables/tables.js';
import { noBlobs } from '../../src/storage/blobs/no-blobs.js';
import { keyAfter } from '../../src/storage/kv/key-codec.js';
import type { Entry, ReadRequest, Store, Write } from '../../src/storage/kv/store.js';
import { times } from '../testkit/domain/side-rows.js';
import { howOften } from '../testkit/runner/how-often.js';
import { MemoryStore } from '../testkit/store/memory-store.js';
import { storeOver } from '../testkit/store/store-over.js';

const show = (rows: readonly Entry[]) =>
  rows.map(
    ({ key, value }) => `${Buffer.from(key).toString('latin1')} ${Buffer.from(value).toString('base64')}`,
  );
const put = (row: Pick<Entry, 'key' | 'value'>): Write => ({ type: 'put', ...row });

function interrupted(store: Store, before: () => Promise<void>): Store {
  return storeOver(store, {
    read: async (requests, options) => before().then(async () => store.read(requests, options)),
    commit: async (commit) => before().then(async () => store.commit(commit)),
  });
}

async function packAll(store: Store): Promise<void> {
  for await (const commit of uploadMerges(store, { usedBefore: Infinity })) await store.commit(commit);
}

function fileRow(random: Random, id: string): Write {
  return put(
    tables.file.at(id).with({
      ownerId: random.pick(['ann', 'ben']),
      name: random.pick(['a.txt', '\ufeffb', '写真.jpg', '']),

      type: 'text/plain',
      size: random.int(0, 2 ** 31),
      width: 0,
      height: 0,
      preview: random.chance(0.5),
      state: 'complete',
      keepsDetails: false,
      createTime: 1.7e12 + random.int(0, 1e9),
      useTime: 1.8e12 + random.int(0, 1e9),
      kind: random.chance(0.1) ? { type: 'sticker', id: '0000000a' } : null,
      ...(random.chance(0.1) && { reach: 'all' }),
    }),
  );
}

/** Many hashes, so that a few uploads fill a block. */
function chunkRows(random: Random, id: string): Write[] {
  return times(random.int(0, 4), (number) => {
    const hashes = Buffer.from(times(32 * random.int(1, 32), () => random.int(0, 256)));
    const chunk = { name: `${id}-${String(random.int(0, 1e9)).padStart(11, '0')}`, hashes };
    return put(
      tables.piece.at(id, number - 1).with({ ...chunk, size: hashes.length, time: random.int(0, 2e12) }),
    );
  });
}

it.each(times(howOften(1, 40), (seed) => seed))(
  'packing uploads changes no read and no check (seed %i)',
  async (seed) => {
    const random = new Random(seed);
    const [store, model] = [new MemoryStore(), new MemoryStore()];
    const over = (below: Store) => new PackedStore(below, new PackFiles(noBlobs));
    const ids = times(120, (i) => `${random.pick(['-', '0', 'A', '_', 'z'])}${String(i).padStart(21, '0')}`);
    /** Of each file's row in `store`. */
    const revisions = new Map<string, number>();
    const commit = async (own: Store, id = random.pick(ids)) => {
      const known = revisions.get(id) ?? null;
      const revision = random.chance(0.9) ? known : random.pick([null, 1, (known ?? 0) + 1]);
      const use = put(
        tables.fileUse.at(id, random.pick(['g1', '@ann', 'emoji'])).with({ time: random.int(0, 9) }),
      );
      const isDeletion = known !== null && random.chance(0.3);
      const writes: Write[] = isDeletion
        ? [{ type: 'deleteRange', ...partitions.file.of(id) }]
        : [fileRow(random, id), ...(known === null ? chunkRows(random, id) : []), use];
      const result = await own.commit({ checks: [{ key: tables.file.key(id), revision }], writes });
      expect(result.ok).toBe(revision === known);
      if (!result.ok) return;
      await model.commit({ checks: [], writes });
      if (isDeletion) revisions.delete(id);
      else revisions.set(id, result.revision);
    };
    const someRequest = (): ReadRequest => {
      const [id, other] = [random.pick(ids), random.pick(ids)].sort() as [string, string];
      const limit = random.pick([1, 2, 50, 1_000]);
      return random.pick<ReadRequest>([
        { key: tables.file.key(id) },
        { key: tables.piece.key(id, 1) },
        tables.piece.range(id).first(limit),
        { ...partitions.file.all(), limit },
        { start: keyAfter(tables.piece.key(id, 0)), end: partitions.file.all().end, limit },
        { start: tables.file.key(id), end: tables.piece.key(other, 1), limit },
      ]);
    };
    const read = async (own: Store) => {
      const requests = times(random.pick([1, 4]), someRequest);
      const { results } = await own.read(requests);
      expect(results.map(show)).toEqual((await model.read(requests)).results.map(show));
      for (const { key, revision } of results.flat().filter((row) => tables.file.has(row.key)))
        expect(revision).toBe(revisions.get(tables.file.partsOf(key)[0]));
    };
    const calm = over(store);
    const overtaken = over(
      interrupted(store, async () => (random.chance(0.15) ? packAll(store) : undefined)),
    );
    const disturbed = interrupted(store, async () => {
      for (let i = random.int(0, 6); i > 0; i -= 1) await commit(calm);
      if (random.chance(0.1)) await packAll(store);
    });

    for (const id of ids) await commit(calm, id);
    for (let step = 0; step < 200; step += 1) {
      if (random.chance(0.05)) await packAll(disturbed);
      else await random.pick([commit, read])(random.pick([calm, overtaken]));
    }

    await packAll(store);
    expect(await store.count(unpackedUploads)).toBe(0);
    expect(await store.count(allBlocks)).toBeGreaterThan(2);
    const all = partitions.file.all();
    expect(show(await readRange(calm, all))).toEqual(show(await readRange(model, all)));
    while (revisions.size > 0) await commit(calm, random.pick([...revisions.keys()]));
    expect([await store.count(all), await readRange(calm, all)]).toEqual([1, []]);
  },
);
