// An export can have more messages than the store of a cluster. So the nodes pack each conversation of a large import once
// it is complete. This is safe because an import only creates rows: one that it creates again overrides its equal copy.
import type { Store } from '../../storage/kv/store.js';
import { tables } from '../tables/tables.js';
import { storedRecord } from '../store-access/optimistic.js';
import { packTables } from './pack-tables.js';

/** `file`: the SHA-256 of the export, as in the marker of its import. */
export async function allowPacking(store: Pick<Store, 'commit'>, file: string): Promise<void> {
  const value = packTables.packable.encode({ file });
  await store.commit({
    reserve: true,
    checks: [],
    writes: [{ type: 'put', key: packTables.packable.key(), value }],
  });
}

/** Whether an import or a restore is unfinished, and if so, whether it allows packing. A restore brings its own packs. */
export async function readImport(store: Pick<Store, 'read'>): Promise<'none' | 'packable' | 'closed'> {
  const { results } = await store.read([
    { key: tables.importMarker.key() },
    { key: packTables.packable.key() },
  ]);
  const marker = storedRecord(results[0]?.[0], tables.importMarker)?.record;
  if (marker?.state !== 'unfinished') return 'none';
  return storedRecord(results[1]?.[0], packTables.packable)?.record.file === marker.file
    ? 'packable'
    : 'closed';
}
