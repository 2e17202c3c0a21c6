import type { Chunk } from '../../storage/blobs/blob-store.js';
import { decodeKey, keyAfter } from '../../storage/kv/key-codec.js';
import { limits } from '../../storage/kv/limits.js';
import type { Entry, KeyRange, ReadRequest, Store } from '../../storage/kv/store.js';
import { readRange } from '../store-access/read-all.js';
import { conversationIds } from '../store-access/conversation-ids.js';
import { chunksOf, packTables, type PackRecord } from './pack-tables.js';

/** All files of one conversation's packs. */
export type ConversationPacks = {
  /** In their order. */
  readonly packs: readonly PackRecord[];
  /** Rows with a `LooseRecord`. */
  readonly loose: readonly Entry[];
};

/** A file that existed before the call and is or becomes a pack is in the result, even if that needs several reads. */
export async function readPacks(store: Pick<Store, 'read'>, id: string): Promise<ConversationPacks> {
  const ranges = [packTables.loose.range(id), packTables.pack.range(id)] as const;
  const [loose = [], packs = []] = (await store.read(ranges)).results;
  const decode = (rows: readonly Entry[]) => rows.map(({ value }) => packTables.pack.decode(value));
  if (loose.length < limits.readEntries) return { loose, packs: decode(await all(store, ranges[1], packs)) };
  // A file is loose before it is a pack, so the packs have to be read last.
  return { loose: await all(store, ranges[0], loose), packs: decode(await readRange(store, ranges[1])) };
}

/** The files of all conversations' packs. */
export type AllPacks = {
  /** What every node needs. */
  readonly chunks: readonly Chunk[];
  /**
   * The files that are packs or loose. One that existed before the call and is not among them is garbage for good, because
   * only a loose file can become a pack.
   */
  readonly fileIds: ReadonlySet<string>;
};

export async function readAllPacks(store: Pick<Store, 'read'>, signal: AbortSignal): Promise<AllPacks> {
  // Only the first read asks the majority. No other one may be older than the one before it.
  let { revision } = await store.read([]);
  const near = {
    read: async (requests: readonly ReadRequest[]) => {
      signal.throwIfAborted();
      const snapshot = await store.read(requests, { atLeast: revision });
      revision = snapshot.revision;
      return snapshot;
    },
  };
  const chunks: Chunk[] = [];
  const fileIds = new Set<string>();
  for await (const id of conversationIds(near)) {
    const { packs, loose } = await readPacks(near, id);
    for (const { key } of loose) fileIds.add(String(decodeKey(key)[3]));
    for (const pack of packs) {
      fileIds.add(pack.fileId);
      // Copied, because the hashes are a view of the whole answer.
      chunks.push(...chunksOf({ ...pack, hashes: Uint8Array.from(pack.hashes) }));
    }
  }
  return { chunks, fileIds };
}

async function all(store: Pick<Store, 'read'>, { end }: KeyRange, first: readonly Entry[]) {
  const last = first[limits.readEntries - 1];
  return last ? [...first, ...(await readRange(store, { start: keyAfter(last.key), end }))] : first;
}
