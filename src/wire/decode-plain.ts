// Converts the API's types to plain values, by the descriptors (docs/development/routes.md#plain-values).
import {
  create,
  type DescField,
  type DescMessage,
  type Message,
  type MessageShape,
} from '@bufbuild/protobuf';
import { TimestampSchema, timestampMs, type Timestamp } from '@bufbuild/protobuf/wkt';
import type { Time } from '../model/types.js';
import { namesOf, type EnumName } from './enum-names.js';

/** Leaves a field out while it is false, 0 or empty. */
export const ifSet = Symbol();
/** Always leaves a field out. */
export const omitted = Symbol();

type FieldName<M> = Exclude<keyof M, keyof Message>;
type Item<V> = V extends readonly (infer One)[] ? One : V;

/**
 * The exceptions, by field: `ifSet`, `omitted`, a default for an unset time or an unknown enum value, the rules of a nested
 * message, or a function that converts the field instead.
 */
type Rules<M> = { readonly [Name in FieldName<M>]?: Rule<M[Name]> };

type Rule<V> =
  | typeof ifSet
  | typeof omitted
  | Extract<Value<NonNullable<V>, unknown>, string | number>
  | null
  | Nested<Item<V>>
  | ((value: V) => unknown);

type Nested<V> = V extends Timestamp ? never : V extends Message ? Rules<V> : never;
type RuleOf<R, Name> = Name extends keyof R ? R[Name] : undefined;

type Value<V, R> = [EnumName<V>] extends [never]
  ? V extends bigint
    ? number
    : V extends Timestamp
      ? Time
      : V extends Message
        ? Plain<V, R>
        : V extends readonly (infer One)[]
          ? readonly Value<One, R>[]
          : V
  : EnumName<V>;

/** Includes `undefined` if the field can be left out. */
type Result<V, R> = R extends (value: never) => infer Converted
  ? Converted
  : R extends typeof ifSet
    ? Exclude<Value<NonNullable<V>, R>, false> | undefined
    : R extends string | number | null
      ? Value<NonNullable<V>, R> | Extract<R, null>
      : Value<NonNullable<V>, R> | ([EnumName<V>] extends [never] ? Extract<V, undefined> : undefined);

type Results<M, R> = {
  [Name in FieldName<M> as RuleOf<R, Name> extends typeof omitted ? never : Name]: Result<
    M[Name],
    RuleOf<R, Name>
  >;
};

type WithOptional<T> = { readonly [Name in keyof T as undefined extends T[Name] ? never : Name]: T[Name] } & {
  readonly [Name in keyof T as undefined extends T[Name] ? Name : never]?: Exclude<T[Name], undefined>;
};

/** The result of `decodePlain`. Return it as a type of `src/model`, so that the compiler compares the two. */
type Plain<M, R = unknown> = WithOptional<Results<M, R>>;

/**
 * Converts 64-bit integers to numbers, times to milliseconds, and enums to names. Leaves out unset fields, and enum values
 * that this version doesn't know. A missing message counts as an empty one. A oneof needs a rule.
 */
export function decodePlain<Schema extends DescMessage>(
  schema: Schema,
  message: MessageShape<Schema> | undefined,
): Plain<MessageShape<Schema>>;
export function decodePlain<Schema extends DescMessage, const R extends Rules<MessageShape<Schema>>>(
  schema: Schema,
  message: MessageShape<Schema> | undefined,
  rules: R,
): Plain<MessageShape<Schema>, NoInfer<R>>;
export function decodePlain(schema: DescMessage, message: object | undefined, rules?: object): object {
  return decodeFields(schema, message ?? create(schema), rules);
}

function decodeFields(schema: DescMessage, message: object, rules: object = {}): object {
  const plain: Record<string, unknown> = {};
  for (const member of schema.members) {
    const name = member.localName;
    const value = decodeField(member as DescField, Reflect.get(message, name), Reflect.get(rules, name));
    if (value !== undefined) plain[name] = value;
  }
  return plain;
}

function decodeField(field: DescField, value: unknown, rule: unknown): unknown {
  if (typeof rule === 'function') return (rule as (value: unknown) => unknown)(value);
  if (rule === omitted || (rule === ifSet && (Array.isArray(value) ? value.length === 0 : !value)))
    return undefined;
  const nested = typeof rule === 'object' && rule ? rule : undefined;
  if (Array.isArray(value)) return value.flatMap((item) => decodeValue(field, item, nested) ?? []);
  return decodeValue(field, value, nested) ?? (nested || rule === ifSet ? undefined : rule);
}

function decodeValue(field: DescField, value: unknown, rules: object | undefined): unknown {
  if (value === undefined || field.fieldKind === 'map') return value;
  if (field.enum) return namesOf(field.enum).nameOf(value as number);
  if (field.message?.typeName === TimestampSchema.typeName) return timestampMs(value as Timestamp);
  if (field.message) return decodeFields(field.message, value as object, rules);
  return typeof value === 'bigint' ? Number(value) : value;
}
