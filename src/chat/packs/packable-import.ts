// An export can have more messages than the store of a cluster. So the nodes pack each conversation of a large import once
// it is complete. This is safe because an import only creates rows: one that it creates again overrides its equal copy.
import type { Store } from '../../storage/kv/store.js';
import { read } from '../store-access/read-rows.js';
import { tryTransact } from '../store-access/transaction.js';
import { tables } from '../tables/tables.js';
import { packTables } from './pack-tables.js';

/** `file`: the SHA-256 of the export, as in the marker of its import. */
export async function allowPacking(store: Store, file: string): Promise<void> {
  await tryTransact(store, (tx) => {
    tx.put(packTables.packable.at(), { file });
    tx.useReserve();
  });
}

/** Whether an import or a restore is unfinished, and if so, whether it allows packing. A restore brings its own packs. */
export async function readImport(store: Pick<Store, 'read'>): Promise<'none' | 'packable' | 'closed'> {
  const [marker, packable] = await read(store, [tables.importMarker.at(), packTables.packable.at()]);
  if (marker?.record.state !== 'unfinished') return 'none';
  return packable?.record.file === marker.record.file ? 'packable' : 'closed';
}
