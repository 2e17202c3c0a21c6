import { create } from '@bufbuild/protobuf';
import Database from 'libsql';
import { KeyValueSchema, type KeyValue } from '../../cluster/etcd-client/api/mvccpb/kv_pb.js';
import type { KeySink } from './member-files.js';

/** As in etcd's requests: without an end, the key alone. */
export type EtcdRange = { readonly key: Uint8Array; readonly rangeEnd?: Uint8Array };

type Row = {
  readonly key: ArrayBuffer;
  readonly value: ArrayBuffer;
  readonly created: number;
  readonly modified: number;
  readonly version: number;
};

const inRange = 'FROM entry WHERE key >= ? AND key < ?';

/**
 * etcd's keys in a temporary table of SQLite. Its file, in TMPDIR or /var/tmp, has no name, so it vanishes with this
 * process. Throws SQLite's errors.
 */
export class ScratchTable implements KeySink {
  private readonly statements = new Map<string, Database.Statement>();

  private constructor(private readonly database: Database.Database) {}

  static open(): ScratchTable {
    const database = new Database(':memory:');
    database.exec(`
      PRAGMA temp_store = FILE;
      PRAGMA temp.cache_size = -32768;
      BEGIN;
      CREATE TEMP TABLE entry (key BLOB PRIMARY KEY, created INTEGER, modified INTEGER, version INTEGER, value BLOB);
    `);
    return new ScratchTable(database);
  }

  put({ key, createRevision, modRevision, version, value }: KeyValue): void {
    const numbers = [createRevision, modRevision, version].map(Number);
    this.prepare('REPLACE INTO entry VALUES (?, ?, ?, ?, ?)').run([
      Buffer.from(key),
      ...numbers,
      Buffer.from(value),
    ]);
  }

  delete(key: Uint8Array): void {
    this.deleteRange({ key });
  }

  /** Returns whether there was a key. */
  deleteRange(range: EtcdRange): boolean {
    return this.prepare(`DELETE ${inRange}`).run(bounds(range)).changes > 0;
  }

  range(range: EtcdRange, { limit = -1, reverse = false } = {}): KeyValue[] {
    const sql = `SELECT * ${inRange} ORDER BY key ${reverse ? 'DESC' : 'ASC'} LIMIT CAST(? AS INTEGER)`;
    return (this.prepare(sql).all([...bounds(range), limit]) as Row[]).map((row) =>
      create(KeyValueSchema, {
        key: Buffer.from(row.key),
        value: Buffer.from(row.value),
        createRevision: BigInt(row.created),
        modRevision: BigInt(row.modified),
        version: BigInt(row.version),
      }),
    );
  }

  count(range: EtcdRange): number {
    const [row] = this.prepare(`SELECT COUNT(*) AS count ${inRange}`).all(bounds(range)) as {
      count: number;
    }[];
    return row?.count ?? 0;
  }

  /** Idempotent. */
  close(): void {
    if (!this.database.open) return;
    // The file stays open until the statements are garbage, but a rollback frees its space now.
    if (this.database.inTransaction) this.database.exec('ROLLBACK');
    this.statements.clear();
    this.database.close();
  }

  private prepare(sql: string): Database.Statement {
    const statement = this.statements.get(sql) ?? this.database.prepare(sql);
    this.statements.set(sql, statement);
    return statement;
  }
}

function bounds({ key, rangeEnd }: EtcdRange): Buffer[] {
  return [Buffer.from(key), rangeEnd?.length ? Buffer.from(rangeEnd) : Buffer.concat([key, Buffer.of(0)])];
}
