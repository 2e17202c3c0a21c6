import { conversationIds } from '../../chat/store-access/conversation-ids.js';
import { firstIn, messageSeries } from '../../chat/packs/pack-keys.js';
import { chunksOf, packTables, sizeOf, type PackRecord } from '../../chat/packs/pack-tables.js';
import { readRow } from '../../chat/store-access/read-rows.js';
import { partitions } from '../../chat/tables/partitions.js';
import { tables } from '../../chat/tables/tables.js';
import type { LostPack } from '../../data/store-io/missing-content.js';
import { MomentReader } from '../../data/store-io/moment-reader.js';
import { putCopy, type BlobStore, type Chunk } from '../../storage/blobs/blob-store.js';
import { isMissing } from '../../storage/blobs/s3/places.js';
import type { Moment } from '../../storage/kv/moment.js';
import { wait } from '../backup/export-import.js';
import type { Data } from '../backup/lost-packs.js';

/** Rows per read, and chunks that are handled at the same time. */
const pageSize = 500;
const concurrency = 8;

export type MissingFile = {
  readonly id: string;
  readonly name: string;
  /** A username; '' if the account was deleted. */
  readonly owner: string;
  readonly size: number;
};

/** `conversation`: its name for people. */
export type LostMessages = LostPack & { readonly conversation: string };

export type Inventory = {
  readonly fileBytes: number;
  readonly packBytes: number;
  readonly missingFiles: readonly MissingFile[];
  readonly lostMessages: readonly LostMessages[];
};

/** Finds what no survivor has. Of an upload it reads only the end of each chunk. Throws BlobError. */
export async function takeInventory({ moment, blobs }: Data): Promise<Inventory> {
  const read = async (chunk: Chunk, from: number): Promise<void> => {
    const blocks = blobs.read(chunk, from, chunk.size)[Symbol.asyncIterator]();
    while (!(await blocks.next()).done);
  };
  let [fileBytes, packBytes] = [0, 0];
  const missingFiles = await visitUploads(moment, async (chunk) => {
    await read(chunk, Math.max(0, chunk.size - 1));
    fileBytes += chunk.size;
  });
  const lostMessages: LostMessages[] = [];
  for await (const { pack, ...messages } of packsOf(moment)) {
    packBytes += sizeOf(pack);
    try {
      for (const chunk of chunksOf(pack)) await read(chunk, 0);
    } catch (error) {
      if (!isMissing(error)) throw error;
      lostMessages.push({
        ...messages,
        conversation: await conversationName(moment, messages.conversationId),
      });
    }
  }
  return { fileBytes, packBytes, missingFiles, lostMessages };
}

/** Copies the uploads and packs that `target` lacks. Returns the uploads without a whole copy. Throws BlobError. */
export async function copyBlobs({ moment, blobs }: Data, target: BlobStore): Promise<MissingFile[]> {
  const copy = async (chunk: Chunk): Promise<void> => {
    if (!(await target.has(chunk))) await putCopy(chunk, blobs.read(chunk, 0, chunk.size), target);
  };
  for await (const { pack } of packsOf(moment)) for (const chunk of chunksOf(pack)) await copy(chunk);
  return visitUploads(moment, copy);
}

async function* packsOf(moment: Moment): AsyncGenerator<LostPack & { readonly pack: PackRecord }> {
  const reader = new MomentReader(moment, wait, pageSize);
  for await (const conversationId of conversationIds(reader))
    for await (const { key, value } of reader.entries(packTables.pack.range(conversationId))) {
      const pack = packTables.pack.decode(value);
      yield {
        conversationId,
        first: firstIn(messageSeries, packTables.pack.partsOf(key)[1]),
        last: pack.last,
        pack,
      };
    }
}

/** Returns the files for which `visit` has thrown MISSING. */
async function visitUploads(moment: Moment, visit: (chunk: Chunk) => Promise<void>): Promise<MissingFile[]> {
  const ids = new Set<string>();
  const reader = new MomentReader(moment, wait, pageSize);
  for await (const { entries } of reader.pages(partitions.file.all())) {
    const chunks = entries.filter(({ key }) => tables.piece.has(key));
    while (chunks.length > 0) {
      const some = chunks.splice(0, concurrency);
      const outcomes = await Promise.allSettled(
        some.map(async ({ value }) => visit(tables.piece.decode(value))),
      );
      for (const [i, { key }] of some.entries()) {
        const outcome = outcomes[i];
        if (outcome?.status !== 'rejected') continue;
        if (!isMissing(outcome.reason)) throw outcome.reason;
        ids.add(tables.piece.partsOf(key)[0]);
      }
    }
  }
  const files: MissingFile[] = [];
  for (const id of ids) {
    const file = (await readRow(reader, tables.file.at(id)))?.record;
    if (!file) continue;
    const owner = await readRow(moment, tables.profile.at(file.ownerId));
    files.push({ id, name: file.name, owner: owner?.record.username ?? '', size: file.size });
  }
  return files;
}

export async function conversationName(moment: Moment, id: string): Promise<string> {
  const group = (await readRow(moment, tables.group.at(id)))?.record;
  if (group) return group.handle === '' ? group.title : `#${group.handle}`;
  const names = (await readRow(moment, tables.info.at(id)))?.record.memberNames;
  return names?.map((name) => name || 'a deleted account').join(' and ') ?? id;
}
