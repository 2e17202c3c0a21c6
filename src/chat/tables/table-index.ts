import type { Key } from '../../storage/kv/store.js';
import type { AnyTable } from './table.js';

/** Finds the table of a key. */
export class TableIndex {
  /** By the first byte of the partition's letter, which is the second of a key. */
  private readonly byLetter = new Map<number | undefined, AnyTable[]>();

  /** Throws if two tables have the same keys. */
  constructor(readonly all: readonly AnyTable[]) {
    const names = new Set<string>();
    for (const table of all) {
      if (names.has(table.name)) throw new TypeError(`two tables have the kind '${table.name}'`);
      names.add(table.name);
      const letter = table.name.charCodeAt(0);
      this.byLetter.set(letter, [...(this.byLetter.get(letter) ?? []), table]);
    }
  }

  /** Undefined if no table has the key. */
  of(key: Key): AnyTable | undefined {
    return this.byLetter.get(key[1])?.find((table) => table.has(key));
  }
}
