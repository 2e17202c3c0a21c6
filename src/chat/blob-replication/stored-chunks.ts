import { chunkName, type Chunk } from '../../storage/blobs/blob-store.js';
import { keyAfter } from '../../storage/kv/key-codec.js';
import type { Store } from '../../storage/kv/store.js';
import { yieldToEventLoop } from '../concurrency/yield-to-event-loop.js';
import { packFileOf } from '../packs/pack-tables.js';
import { UploadReader } from '../packs/upload-reader.js';
import { partitions } from '../tables/partitions.js';
import { tables } from '../tables/tables.js';

/**
 * The chunks of all packs, then those of all files, always in the same order. `from`: the name of a chunk, which need not
 * exist any more. The list begins with that chunk, or with the first one of its file.
 */
export async function* storedChunks(
  store: Pick<Store, 'read'>,
  packed: readonly Chunk[],
  from = '',
): AsyncGenerator<Chunk, undefined> {
  const fileId = packFileOf(from) === undefined ? chunkName.exec(from)?.[1] : undefined;
  if (fileId === undefined)
    yield* packed.filter(({ name }) => name >= from).sort((a, b) => (a.name < b.name ? -1 : 1));
  const { end } = partitions.file.all();
  for (let { start } = fileId === undefined ? partitions.file.all() : tables.piece.range(fileId); ;) {
    const [rows = []] = (await new UploadReader(store).read([{ start, end }])).results;
    for (const { key, value } of rows) if (tables.piece.has(key)) yield tables.piece.decode(value);
    const last = rows.at(-1);
    if (!last) return;
    start = keyAfter(last.key);
    await yieldToEventLoop();
  }
}
