// Converts plain values to the API's types, by the descriptors (docs/development/routes.md#plain-values).
import {
  ScalarType,
  isMessage,
  type DescField,
  type DescMessage,
  type DescOneof,
  type Message,
  type MessageInitShape,
} from '@bufbuild/protobuf';
import { TimestampSchema, timestampFromMs, type Timestamp } from '@bufbuild/protobuf/wkt';
import type { Time } from '../model/types.js';
import { namesOf, type EnumName } from './enum-names.js';

/** Hand-written encoders, by the full name of their message type. */
type Encoders = Readonly<Record<string, (value: never) => object>>;

/**
 * The fields of an API message, with numbers for its 64-bit integers, milliseconds for its times and names for its
 * enums. A time of `null` stays unset. The API's own types are accepted too.
 */
export type PlainFields<M, Own = unknown> = {
  readonly [Name in Exclude<keyof M, keyof Message>]?: Field<NonNullable<M[Name]>, Own> | undefined;
};

type Field<V, Own> = EnumName<V> | FieldValue<V, Own>;

type FieldValue<V, Own> = V extends bigint
  ? number | bigint
  : V extends Timestamp
    ? Time | null | MessageInitShape<typeof TimestampSchema>
    : V extends Message
      ? Own extends Record<V['$typeName'], (value: infer Value) => object>
        ? Value
        : PlainFields<V, Own>
      : V extends readonly (infer Item)[]
        ? readonly Field<Item, Own>[]
        : V extends { case: infer Case; value: infer Chosen }
          ? { readonly case: Case; readonly value: Field<Chosen, Own> }
          : V;

const bigints = new Set<ScalarType | undefined>([
  ScalarType.INT64,
  ScalarType.UINT64,
  ScalarType.SINT64,
  ScalarType.FIXED64,
  ScalarType.SFIXED64,
]);

/**
 * Converts `PlainFields` to the API's types. Ignores properties that the message does not have. Missing fields stay
 * missing, without defaults: `refuseNumberedWrites` would take an empty list of `seqs` for message numbers.
 */
export function encodePlain<Schema extends DescMessage>(
  schema: Schema,
  fields: object,
  own?: Encoders,
): MessageInitShape<Schema> {
  const encoded: Record<string, unknown> = {};
  for (const member of schema.members) {
    const value: unknown = Reflect.get(fields, member.localName);
    if (value !== undefined && value !== null) encoded[member.localName] = encodeMember(member, value, own);
  }
  return encoded as MessageInitShape<Schema>;
}

function encodeMember(member: DescField | DescOneof, value: unknown, own?: Encoders): unknown {
  if (member.kind === 'oneof') {
    const chosen = value as { readonly case?: string; readonly value?: unknown };
    const field = member.fields.find(({ localName }) => localName === chosen.case);
    return field && { case: chosen.case, value: encodeValue(field, chosen.value, own) };
  }
  if (member.fieldKind === 'list')
    return [...(value as unknown[])].map((item) => encodeValue(member, item, own));
  return member.fieldKind === 'map' ? value : encodeValue(member, value, own);
}

function encodeValue(field: DescField, value: unknown, own?: Encoders): unknown {
  if (field.enum) return typeof value === 'number' ? value : namesOf(field.enum).valueOf(value as never);
  if (!field.message) return bigints.has(field.scalar) ? BigInt(value as number) : value;
  const { typeName } = field.message;
  if (isMessage(value, field.message)) return value;
  if (typeName === TimestampSchema.typeName && !Object.hasOwn(value as object, 'seconds'))
    return timestampFromMs(Math.round(value as Time));
  return own?.[typeName]?.(value as never) ?? encodePlain(field.message, value as object, own);
}

/** For a union whose `type` names the case of a oneof, and whose other properties are that case's fields. */
export function oneofOf<Union extends { readonly type: string }>(value: Union) {
  return { case: value.type, value } as Union extends unknown ? { case: Union['type']; value: Union } : never;
}
