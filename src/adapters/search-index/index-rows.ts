import Database from 'libsql';
import type { IndexedPart } from '../../features/messaging/search/search-index.js';

// Each message is a row of a full-text index without its text. The number of the row is made of the number of its
// conversation and its own. Later messages have lower rows, because SQLite reads forwards much faster than backwards.

/** Raise it when the tables or the words of messages change: an index of another format is built anew. */
const format = 2;
const perConversation = 2 ** 30;
/** The highest message number that can be indexed. */
export const endOfLog = perConversation - 1;

/** With small pages, SQLite skips most of a long list of messages: a search of many conversations is five times faster. */
const tables = `
  CREATE TABLE conversation (number INTEGER PRIMARY KEY, id TEXT UNIQUE NOT NULL, first INTEGER NOT NULL,
    last INTEGER NOT NULL, changes INTEGER NOT NULL, revision INTEGER NOT NULL);
  CREATE TABLE message (place INTEGER PRIMARY KEY, time INTEGER NOT NULL);
  CREATE VIRTUAL TABLE words USING fts5(parts, content='', contentless_delete=1, detail=none, tokenize='ascii');
  INSERT INTO words (words, rank) VALUES ('pgsz', 500);
  PRAGMA user_version = ${format};
`;

/**
 * Freed pages are overwritten, so that deleted words leave the disk. After a crash of the machine, the latest changes
 * can be missing, but nothing is damaged. The cache is small, because the system caches the file too. Checkpoints are
 * rare, because their syncs compete with the store's.
 */
const settings = `
  PRAGMA busy_timeout = 10000;
  PRAGMA journal_mode = WAL;
  PRAGMA synchronous = NORMAL;
  PRAGMA secure_delete = ON;
  PRAGMA cache_size = -4000;
  PRAGMA wal_autocheckpoint = 4000;
  PRAGMA journal_size_limit = 20000000;
`;

type Value = string | number;
export type Row = Record<string, Value>;
export type KnownConversation = IndexedPart & { readonly number: number };

export function placeOf(number: number, seq: number): number {
  return number * perConversation + (endOfLog - seq);
}

/** The number of the conversation, and that of the message. */
export function numbersAt(place: number): readonly [number, number] {
  const number = Math.floor(place / perConversation);
  return [number, endOfLog - (place - number * perConversation)];
}

/** The tables of the index. libsql passes numbers as floating-point ones, hence the casts in the queries. */
export class IndexRows {
  private readonly db: Database.Database;
  /** The file had no tables. */
  readonly isNew: boolean;
  private readonly statements = new Map<string, Database.Statement>();

  /** Creates the tables if the file has none. Throws an error if it has others or is damaged. */
  constructor(path: string) {
    this.db = new Database(path);
    this.db.exec(settings);
    const found = this.one('PRAGMA user_version')?.user_version;
    if (found !== 0 && found !== format)
      throw new Error(`the search index has an unsupported format (${found ?? '?'})`);
    this.isNew = found === 0;
    if (this.isNew) this.db.exec(`BEGIN; ${tables} COMMIT;`);
  }

  close(): void {
    this.db.close();
  }

  conversation(id: string): KnownConversation | undefined {
    const sql = 'SELECT number, first, last, changes, revision FROM conversation WHERE id = ?';
    return this.one(sql, id) as KnownConversation | undefined;
  }

  timeAt(place: number): number {
    return Number(this.one('SELECT time FROM message WHERE place = CAST(? AS INTEGER)', place)?.time ?? 0);
  }

  all(sql: string, ...values: readonly Value[]): Row[] {
    return this.statement(sql).all(...values) as Row[];
  }

  one(sql: string, ...values: readonly Value[]): Row | undefined {
    try {
      return this.statement(sql).get(...values) as Row | undefined;
    } catch (error) {
      // After an error, libsql would answer the next call for the values of this one.
      this.statements.delete(sql);
      throw error;
    }
  }

  run(sql: string, ...values: readonly Value[]): void {
    this.statement(sql).run(...values);
  }

  /** All of it happens, or nothing. */
  together(act: () => void): void {
    this.db.exec('BEGIN IMMEDIATE');
    try {
      act();
      this.db.exec('COMMIT');
    } catch (error) {
      if (this.db.inTransaction) this.db.exec('ROLLBACK');
      throw error;
    }
  }

  private statement(sql: string): Database.Statement {
    const known = this.statements.get(sql);
    if (known) return known;
    const statement = this.db.prepare(sql);
    this.statements.set(sql, statement);
    return statement;
  }
}
