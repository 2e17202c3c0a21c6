import { decodeKey, encodeKey, keyAfter, rangeOf, type KeyPart } from '../../storage/kv/key-codec.js';
import type { Entry, Key, KeyRange, Revision } from '../../storage/kv/store.js';
import type { Caller, FeatureEvent } from '../context/types.js';
import { partitions, type KeyLayout } from './partitions.js';
import type { RecordType } from './record.js';

/** Everything that the program knows about one kind of stored row (docs/development/features.md). */
export type TableOptions<K extends KeyPart[], T> = {
  readonly key: KeyLayout<K>;
  readonly record: RecordType<T>;
  /** The first schema in which all nodes know the table. `transact` writes no row before. Omit it once the schema is released. */
  readonly sinceSchema?: number;
  /**
   * false: backups leave the rows out. 'lasting': they are numerous and seldom change, so a repository stores them
   * apart. 'last': they are restored after all others. Default: true.
   */
  readonly backup?: boolean | 'lasting' | 'last';
  /**
   * Needed for a table of a user's partition that backups have, unless a part of the export lists it. 'custom': other
   * code exports the rows. 'derived': an import computes them, or needs none. false: they are left out on purpose.
   */
  readonly export?: 'custom' | 'derived' | false;
  /** What a person's account file says about each row. The keys must begin with the account's id. Default: nothing. */
  readonly accountExport?: AccountExport<K, T>;
  /** What clients are told when a row is written: the name of a list, or the details. Default: nothing. */
  readonly changeEvent?: string | ChangeEvent<K, T>;
};

/** Tells clients to read a list again: at once, or when their stream resumes. Deleting a row tells nobody. */
export type ChangeEvent<K extends KeyPart[], T> = {
  /** A field of `PersonalChanged` in the API. */
  readonly list: string;
  /** Also for streams that have not asked for personal events. */
  readonly always?: true;
  /** Tells all accounts. Default: only the owner of the user's partition. */
  readonly everybody?: true;
  /** Tells the members of the conversation in whose partition the row is. It needs `live` and `catchUp: false`. */
  readonly members?: true;
  /** The one account that is told of a row outside the users' partitions. It needs `catchUp: false`. */
  recipient?(...parts: K): string;
  /** Default: every row concerns every session. */
  concerns?(caller: Caller, row: Row<K, T>): boolean;
  /** Open streams get this event, which carries the change, in place of the list's. Undefined: they get none. */
  live?(row: Row<K, T>): FeatureEvent | undefined;
  /** false: a resuming stream does not read this table, because another one has the same list. */
  readonly catchUp?: false;
};

/** Adds to the file of docs/api/account-file.md. `ownOnly`: not to the file that an administrator makes of a person. */
export type AccountExport<K extends KeyPart[], T> = { readonly ownOnly?: true } & (
  | {
      /** Orders the lines of all tables and of the hook `accountFile`. They come before the conversations. */
      readonly position: number;
      lines(row: Row<K, T>): readonly object[];
    }
  | {
      /** The keys continue with the conversation's id, and for a message with its number. */
      readonly addsTo: 'conversation' | 'message';
      fields(row: Row<K, T>): object;
    }
);

/** The leading parts of a key, without the last. */
type Prefix<K extends KeyPart[]> = K extends [...infer Head extends KeyPart[], KeyPart]
  ? Head | Prefix<Head>
  : never;

/** A typed view of the keys and records of one kind. */
export class Table<K extends KeyPart[], T> implements RecordType<T> {
  /** The partition's letter and the kind, such as 'up'. */
  readonly name: string;
  readonly changeEvent: ChangeEvent<K, T> | undefined;
  /** The encoded parts before the partition's id, and after it. */
  private readonly start: Key;
  private readonly afterId: Key;

  constructor(readonly options: TableOptions<K, T>) {
    const { key, changeEvent } = options;
    const { partition, constant, hasId } = key;
    this.name = partition.letter + (constant.at(-1) ?? '');
    this.changeEvent = typeof changeEvent === 'string' ? { list: changeEvent } : changeEvent;
    if (this.changeEvent && !hasAudience(this.changeEvent, key))
      throw new TypeError(`the change event of the table '${this.name}' does not say who is told`);
    this.start = encodeKey([partition.letter, ...(hasId ? [] : constant)]);
    this.afterId = encodeKey(hasId ? constant : []);
  }

  key(...parts: K): Key {
    return encodeKey(this.allParts(parts));
  }

  /** One row, to read or to write. */
  at(...parts: K): RowRef<K, T> {
    return new RowRef(this, this.key(...parts));
  }

  /** The rows whose keys begin with these parts. They include the partition's id, if it has one. */
  range(...prefix: Prefix<K>): RowRange<K, T> {
    return new RowRange(this, rangeOf(this.allParts(prefix)));
  }

  /** The rows with from <= key < to. */
  between(from: K | Prefix<K>, to: K | Prefix<K>): RowRange<K, T> {
    return new RowRange(this, { start: encodeKey(this.allParts(from)), end: encodeKey(this.allParts(to)) });
  }

  /** The row with these parts and all rows that begin with them, for code that does not know the table's keys. */
  startingWith(...prefix: KeyPart[]): RowRange<K, T> {
    const parts = this.allParts(prefix);
    return new RowRange(this, { start: encodeKey(parts), end: rangeOf(parts).end });
  }

  /** Compares bytes instead of decoding them, because the feed asks this for every change. */
  has(key: Key): boolean {
    if (!hasAt(key, 0, this.start)) return false;
    if (this.afterId.length === 0) return true;
    let endOfId = this.start.length;
    while (key[endOfId]) endOfId += 1;
    return hasAt(key, endOfId + 1, this.afterId);
  }

  /** The arguments of `key`. */
  partsOf(key: Key): K {
    const { constant, hasId } = this.options.key;
    const parts = decodeKey(key).slice(1);
    parts.splice(hasId ? 1 : 0, constant.length);
    return parts as K;
  }

  row(entry: Entry): Row<K, T> {
    return new Row(this, entry);
  }

  encode(record: T): Uint8Array {
    return this.options.record.encode(record);
  }

  decode(bytes: Uint8Array): T {
    return this.options.record.decode(bytes);
  }

  private allParts(given: readonly KeyPart[]): KeyPart[] {
    const { partition, constant, hasId } = this.options.key;
    if (!hasId) return [partition.letter, ...constant, ...given];
    const [id, ...rest] = given;
    if (id === undefined) throw new TypeError(`a range of the table '${this.name}' needs a partition's id`);
    return [partition.letter, id, ...constant, ...rest];
  }
}

// oxlint-disable-next-line typescript/no-explicit-any -- every table can be assigned to it
export type AnyTable = Table<any, any>;

export function defineTable<K extends KeyPart[], T>(options: TableOptions<K, T>): Table<K, T> {
  return new Table(options);
}

/** The place of a row, which may not exist. */
export class RowRef<K extends KeyPart[], T> {
  constructor(
    readonly table: Table<K, T>,
    readonly key: Key,
  ) {}

  get parts(): K {
    return this.table.partsOf(this.key);
  }

  /** The stored form of this row with the record. */
  with(record: T): Pick<Entry, 'key' | 'value'> {
    return { key: this.key, value: this.table.encode(record) };
  }
}

/** A row as it was read. */
export class Row<K extends KeyPart[], T> extends RowRef<K, T> {
  readonly value: Uint8Array;
  readonly revision: Revision;
  #record: T | undefined;

  constructor(table: Table<K, T>, { key, value, revision }: Entry) {
    super(table, key);
    this.value = value;
    this.revision = revision;
  }

  /** Throws CORRUPT. It is decoded on demand, so a damaged row fails only the code that needs its record. */
  get record(): T {
    return (this.#record ??= this.table.decode(this.value));
  }
}

export type RefOf<Of> = Of extends Table<infer K, infer T> ? RowRef<K, T> : never;
export type AnyRow = Row<KeyPart[], unknown>;

export type RowOf<Of> = Of extends Table<infer K, infer T> ? Row<K, T> : never;

/** Rows of one table, in the order of their keys. It can be used wherever the store takes a range. */
export class RowRange<K extends KeyPart[], T> implements KeyRange {
  readonly start: Key;
  readonly end: Key;
  declare readonly limit?: number;
  declare readonly reverse?: boolean;
  // Private, so that a spread range has only what the store expects.
  readonly #table: Table<K, T>;

  constructor(table: Table<K, T>, { start, end }: KeyRange) {
    this.#table = table;
    this.start = start;
    this.end = end;
  }

  get table(): Table<K, T> {
    return this.#table;
  }

  /** The part of this range after a row, with the same limit. Undefined: all of it. */
  after(row: { readonly key: Key } | undefined): RowRange<K, T> {
    return Object.assign(new RowRange(this.table, this), this, row && { start: keyAfter(row.key) });
  }

  first(limit: number): RowRange<K, T> {
    return Object.assign(new RowRange(this.table, this), { limit });
  }

  /** The last row comes first. */
  last(limit: number): RowRange<K, T> {
    return Object.assign(new RowRange(this.table, this), { limit, reverse: true });
  }
}

function hasAudience<K extends KeyPart[], T>(
  event: ChangeEvent<K, T>,
  { partition, hasId }: KeyLayout<K>,
): boolean {
  if (partition === partitions.user) return !event.everybody;
  if (event.members) return partition === partitions.conversation && event.catchUp === false;
  return 'recipient' in event ? event.catchUp === false : event.everybody === true && !hasId;
}

function hasAt(key: Key, at: number, bytes: Key): boolean {
  for (let i = 0; i < bytes.length; i += 1) if (key[at + i] !== bytes[i]) return false;
  return true;
}
