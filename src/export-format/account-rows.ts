import type { AnyRow, AnyTable, Row, Table } from '../chat/tables/table.js';
import type { KeyPart } from '../storage/kv/key-codec.js';

/** One account's rows in the tables of a part. */
export class AccountRows {
  constructor(
    readonly accountId: string,
    private readonly declared: readonly AnyTable[],
    /** They may include rows of other tables. */
    private readonly rows: readonly AnyRow[],
  ) {}

  /** In the order of their keys. */
  all<K extends KeyPart[], T>(table: Table<K, T>): readonly Row<K, T>[] {
    if (!this.declared.includes(table))
      throw new TypeError(`the part does not list the table '${table.name}'`);
    return this.rows.filter((row): row is Row<K, T> => row.table === table);
  }

  /** For a table with at most one row for each account. */
  one<T>(table: Table<[string], T>): T | undefined {
    return this.all(table)[0]?.record;
  }
}
