import { ScalarType, isMessage } from '@bufbuild/protobuf';
import type { DescField, DescMessage, DescOneof, Message, MessageInitShape } from '@bufbuild/protobuf';
import { TimestampSchema, timestampFromMs } from '@bufbuild/protobuf/wkt';
import type { Timestamp } from '@bufbuild/protobuf/wkt';
import type { Time } from '../types.js';

/** The fields of an API message, with numbers for its 64-bit integers and milliseconds for its times. */
export type RequestFields<M> = {
  readonly [Name in Exclude<keyof M, keyof Message>]?: FieldValue<M[Name]> | undefined;
};

type FieldValue<V> = V extends bigint
  ? number | bigint
  : V extends Timestamp
    ? Time | MessageInitShape<typeof TimestampSchema>
    : V extends Message
      ? RequestFields<V>
      : V extends readonly (infer Item)[]
        ? readonly FieldValue<Item>[]
        : V extends { case: infer Case; value: infer Chosen }
          ? { readonly case: Case; readonly value: FieldValue<Chosen> }
          : V;

const bigints = new Set<ScalarType | undefined>([
  ScalarType.INT64,
  ScalarType.UINT64,
  ScalarType.SINT64,
  ScalarType.FIXED64,
  ScalarType.SFIXED64,
]);

/**
 * Converts `RequestFields` to the API's types. Ignores properties that the message does not have. Missing fields stay
 * missing, without defaults: `refuseNumberedWrites` would take an empty list of `seqs` for message numbers.
 */
export function encodeRequest<Schema extends DescMessage>(
  schema: Schema,
  fields: object,
): MessageInitShape<Schema> {
  const encoded: Record<string, unknown> = {};
  for (const member of schema.members) {
    const value: unknown = Reflect.get(fields, member.localName);
    if (value !== undefined && value !== null) encoded[member.localName] = encodeMember(member, value);
  }
  return encoded as MessageInitShape<Schema>;
}

function encodeMember(member: DescField | DescOneof, value: unknown): unknown {
  if (member.kind === 'oneof') {
    const chosen = value as { readonly case?: string; readonly value?: unknown };
    const field = member.fields.find(({ localName }) => localName === chosen.case);
    return field && { case: chosen.case, value: encodeValue(field, chosen.value) };
  }
  if (member.fieldKind === 'list') return [...(value as unknown[])].map((item) => encodeValue(member, item));
  return member.fieldKind === 'map' ? value : encodeValue(member, value);
}

function encodeValue(field: DescField, value: unknown): unknown {
  if (!field.message) return bigints.has(field.scalar) ? BigInt(value as number) : value;
  if (isMessage(value, field.message)) return value;
  if (field.message.typeName === TimestampSchema.typeName) return timestampFromMs(Math.round(value as Time));
  return encodeRequest(field.message, value as object);
}
