import { compileFunction } from 'node:vm';
import { pack, unpack } from 'msgpackr';
import { StoreError } from '../../storage/kv/store-error.js';
import type { Time } from '../context/types.js';

type Kind<T> = (value: unknown) => value is T;

export const kinds = {
  text: (value: unknown): value is string => typeof value === 'string',
  number: (value: unknown): value is number => typeof value === 'number' && Number.isSafeInteger(value),
  time: (value: unknown): value is Time => Number.isSafeInteger(value),
  bytes: (value: unknown): value is Uint8Array => value instanceof Uint8Array,
  flag: (value: unknown): value is boolean => typeof value === 'boolean',
  maybe:
    <T>(kind: Kind<T>): Kind<T | null> =>
    (value): value is T | null =>
      value === null || kind(value),
  listOf:
    <T>(kind: Kind<T>): Kind<readonly T[]> =>
    (value): value is readonly T[] =>
      Array.isArray(value) && value.every(kind),
  oneOf:
    <T extends string>(...names: readonly T[]): Kind<T> =>
    (value): value is T =>
      (names as readonly unknown[]).includes(value),
};

const byteOrderMark = '\ufeff';

/**
 * Without its native part, msgpackr drops a byte order mark at the start of a text when decoding. Store such
 * a text as bytes.
 */
function markSafe(value: unknown): unknown {
  return typeof value === 'string' && value.startsWith(byteOrderMark) ? Buffer.from(value) : value;
}

function fromMarkSafe(value: unknown): unknown {
  return value instanceof Uint8Array ? Buffer.from(value).toString() : value;
}

/** Encodes and decodes records of one type as MessagePack: `[version, field, field, …]`. */
export type RecordType<T> = {
  encode(record: T): Uint8Array;
  /** Reads all versions. Throws StoreError `CORRUPT` for invalid bytes. */
  decode(bytes: Uint8Array): T;
};

/** The records of a `RecordType` or a table. */
export type RecordOf<Of extends RecordType<object>> = ReturnType<Of['decode']>;

type Field<T, IsOptional = boolean> = {
  readonly kind: Kind<T>;
  /** The first version of the record that has the field. */
  readonly version: number;
  /** An optional field is read as undefined from older versions, and any other as `blank`. */
  readonly isOptional: IsOptional;
  /** Stored in place of undefined. */
  readonly blank: T | undefined;
};

/** Fields are stored in this order. Add new ones at the end with `since` or `optionalSince`, and never reorder them. */
type Fields<T> = { readonly [K in keyof T]-?: Kind<T[K]> | Field<T[K]> };
type AnyFields = Readonly<Record<string, Kind<unknown> | Field<unknown>>>;

type ValueOf<F> = F extends Kind<infer T> | { readonly kind: Kind<infer T> } ? T : never;
type Optional = { readonly isOptional: true };
type Flat<T> = { [K in keyof T]: T[K] };
/** Mapped from the fields' own keys, so that editors show a field's comment, and find and rename its uses. */
type Inferred<F> = Flat<
  { readonly [K in keyof F as F[K] extends Optional ? never : K]: ValueOf<F[K]> } & {
    readonly [K in keyof F as F[K] extends Optional ? K : never]?: ValueOf<F[K]> | undefined;
  }
>;

/** A field that `version` of its record has added. `before`: its value in older records. */
export function since<T>(version: number, kind: Kind<T>, before: NoInfer<T>): Field<T, false> {
  return { kind, version, isOptional: false, blank: before };
}

/**
 * Like `since`, for a field that is undefined in older records. Unused optional fields at the end of a record aren't
 * stored, so the previous release can read a record that doesn't use a new one. `blank` counts as unused, and is stored
 * if only a later field is used.
 */
export function optionalSince<T>(version: number, kind: Kind<T>, blank?: NoInfer<T>): Field<T, true> {
  return { kind, version, isOptional: true, blank };
}

/** Infers the record's type from its fields. Pass the type only if other code owns it, such as the API's model. */
export function defineRecord<F extends AnyFields>(name: string, fields: F): RecordType<Inferred<F>>;
export function defineRecord<T extends object>(name: string, fields: Fields<T>): RecordType<T>;
export function defineRecord(name: string, fields: AnyFields): RecordType<object> {
  return recordType(name, fields, false);
}

/** For numerous or often written rows: the added fields at the end aren't stored while they have their defaults. */
export function defineCompactRecord<F extends AnyFields>(name: string, fields: F): RecordType<Inferred<F>>;
export function defineCompactRecord<T extends object>(name: string, fields: Fields<T>): RecordType<T>;
export function defineCompactRecord(name: string, fields: AnyFields): RecordType<object> {
  return recordType(name, fields, true);
}

function recordType<T extends object>(name: string, declared: AnyFields, isCompact: boolean): RecordType<T> {
  const names = Object.keys(declared) as (keyof T)[];
  const fields = Object.values(declared).map((field) =>
    typeof field === 'function' ? since(1, field, undefined) : field,
  );
  const newest = fields.at(-1)?.version ?? 1;
  /** The fields of each version, starting with version 1. */
  const versions = Array.from({ length: newest }, (_, i) => fields.filter(({ version }) => version <= i + 1));
  const defaults = fields.map(({ isOptional, blank }) => (isOptional ? undefined : blank));
  let layout: Layout<T> | undefined;
  return {
    encode: (record) => {
      const values = (layout ??= layoutOf(names)).valuesOf(record);
      const last = fields.findLast(
        (field, i) => !(isCompact || field.isOptional) || !isBlank(values[i + 1], field.blank),
      );
      const version = last?.version ?? 1;
      const stored = versions[version - 1] ?? fields;
      values[0] = version;
      values.length = 1 + stored.length;
      stored.forEach(({ kind, isOptional, blank }, i) => {
        const value = values[i + 1] === undefined ? blank : values[i + 1];
        if (isOptional && value === undefined && !kind(value))
          throw new TypeError(`version ${version} of a ${name} needs its ${String(names[i])}`);
        values[i + 1] = markSafe(value);
      });
      return pack(values);
    },
    decode: (bytes) => {
      let values: unknown;
      try {
        values = unpack(bytes);
      } catch (cause) {
        throw new StoreError('CORRUPT', `a stored ${name} cannot be decoded`, { cause });
      }
      const version: unknown = Array.isArray(values) ? values[0] : undefined;
      const stored = typeof version === 'number' ? versions[version - 1] : undefined;
      if (!Array.isArray(values) || !stored || values.length !== stored.length + 1) {
        throw new StoreError('CORRUPT', `a stored ${name} is not of version ${newest}`);
      }
      for (let i = 0; i < stored.length; i += 1) {
        const kind = stored[i]?.kind;
        const raw: unknown = values[i + 1];
        const value = kind === kinds.bytes ? raw : fromMarkSafe(raw);
        if (!kind?.(value)) {
          throw new StoreError('CORRUPT', `the ${String(names[i])} of a stored ${name} is malformed`);
        }
        values[i + 1] = value;
      }
      for (let i = stored.length; i < fields.length; i += 1) values.push(defaults[i]);
      return (layout ??= layoutOf(names)).recordOf(values);
    },
  };
}

/** The only list that can be a default is the empty one. */
function isBlank(value: unknown, blank: unknown): boolean {
  if (value === undefined || value === blank) return true;
  return Array.isArray(blank) && Array.isArray(value) && value.length === 0;
}

/** The values begin with a place for the version. */
type Layout<T> = { valuesOf(record: T): unknown[]; recordOf(values: readonly unknown[]): T };

/** V8 optimizes code that names each field, but not one loop that serves all types of records. */
function layoutOf<T>(names: readonly (keyof T)[]): Layout<T> {
  const quoted = names.map((field) => JSON.stringify(field));
  const make = compileFunction(`return {
    valuesOf: (record) => [0, ${quoted.map((field) => `record[${field}]`).join()}],
    recordOf: (values) => ({ ${quoted.map((field, i) => `${field}: values[${i + 1}]`).join()} }),
  };`) as () => Layout<T>;
  return make();
}
