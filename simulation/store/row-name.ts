import { packTables } from '../../src/chat/packs/pack-tables.js';
import type { AnyTable } from '../../src/chat/tables/table.js';
import { tables } from '../../src/chat/tables/tables.js';
import { features } from '../../src/features/features.js';
import type { Key } from '../../src/storage/kv/store.js';

const named = [tables, packTables, ...features.map((feature) => feature.tables ?? {})].flatMap((some) =>
  Object.entries<AnyTable>(some),
);

/** The name of the key's table in the source. */
export function rowName(key: Key): string {
  return named.find(([, table]) => table.has(key))?.[0] ?? 'rows';
}
