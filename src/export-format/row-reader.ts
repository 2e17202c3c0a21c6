import type { Row, RowRange } from '../chat/tables/table.js';
import type { KeyPart } from '../storage/kv/key-codec.js';
import type { ReadRequest, Snapshot } from '../storage/kv/store.js';

/** Reads the store as it was when the export began. */
export interface RowReader {
  read(requests: readonly ReadRequest[]): Promise<Snapshot>;
  /** All rows of a range. */
  rows<K extends KeyPart[], T>(range: RowRange<K, T>): AsyncGenerator<Row<K, T>>;
}
