import { sideKindOf } from '../../chat/packs/side-keys.js';
import { isTombstone } from '../../chat/packs/tombstones.js';
import { partitions } from '../../chat/tables/partitions.js';
import type { AnyTable } from '../../chat/tables/table.js';
import { allTables } from '../../features/features.js';
import { decodeKey } from '../../storage/kv/key-codec.js';
import type { Key, KeyRange } from '../../storage/kv/store.js';

/** The table of a stored entry, and the part of a backup that contains the entry. Undefined: no part does. */
export type BackupKind = { readonly table: AnyTable; readonly part: BackupPart | undefined };

export type BackupPart = { readonly range: KeyRange };

const parts = new Map(
  Object.values(partitions).flatMap((one) => (one === partitions.store ? [] : [[one, { range: one.all() }]])),
);

/** Comes last, so that everything is restored before anybody can use a session. */
export const sessionsPart: BackupPart = { range: partitions.user.all() };

/** The parts of a backup in their order. */
export const backupParts: readonly BackupPart[] = [...parts.values(), sessionsPart];

const byName = new Map(
  allTables.flatMap((table): [string, BackupKind][] => {
    const { key, backup } = table.options;
    const part = backup === 'last' ? sessionsPart : parts.get(key.partition);
    return part ? [[table.name, { table, part: backup === false ? undefined : part }]] : [];
  }),
);

/** The record in an entry; undefined for the tombstone of a packed row. Throws CORRUPT. */
export function recordOf(kind: BackupKind, key: Key, value: Uint8Array): object | undefined {
  return isTombstone(value) && sideKindOf(key) ? undefined : (kind.table.decode(value) as object);
}

/** Undefined if this program does not know the key. Throws CORRUPT if it is malformed. */
export function kindOf(key: Key): BackupKind | undefined {
  const [first, , third] = decodeKey(key);
  return byName.get(`${String(first)}${third === undefined ? '' : String(third)}`);
}
