// JSON Schemas by https://protobuf.dev/programming-guides/json/, in the form that the server writes.
import { ScalarType } from '@bufbuild/protobuf';
import { code } from '../markdown.js';
import { isPublic, nameOf } from './public-api.js';

/** @import { DescEnum, DescField, DescMessage } from '@bufbuild/protobuf' */
/** @import { PublicApi } from './public-api.js' */

const builtIn = {
  STRING: { type: 'string' },
  BOOL: { type: 'boolean' },
  BYTES: { type: 'string', contentEncoding: 'base64' },
  INT32: { type: 'integer', format: 'int32' },
  SINT32: { type: 'integer', format: 'int32' },
  UINT32: { type: 'integer', format: 'int64', minimum: 0, maximum: 2 ** 32 - 1 },
  INT64: { type: 'string', pattern: '^-?[0-9]+$' },
  SINT64: { type: 'string', pattern: '^-?[0-9]+$' },
  UINT64: { type: 'string', pattern: '^[0-9]+$' },
  FLOAT: { type: 'number', format: 'float' },
  DOUBLE: { type: 'number', format: 'double' },
  'google.protobuf.Timestamp': { type: 'string', format: 'date-time' },
};

const describe = (...parts) => parts.filter(Boolean).join('\n\n') || undefined;

/** @param {DescMessage | DescEnum} type */
export const referenceTo = (type) => ({ $ref: `#/components/schemas/${nameOf(type)}` });

/** @param {DescField} field */
function fieldSchema(field) {
  const named = field.message ?? field.enum;
  const value =
    named && isPublic(named) ? referenceTo(named) : builtIn[named?.typeName ?? ScalarType[field.scalar]];
  if (!value) throw new Error(`${field.toString()}: add its type to scripts/docs/api/json-schema.js`);
  if (field.fieldKind === 'map') return { type: 'object', additionalProperties: value };
  return field.fieldKind === 'list' ? { type: 'array', items: value } : value;
}

/**
 * @param {PublicApi} api
 * @param {DescMessage | DescEnum} type
 */
export function schemaOf({ commentOf }, type) {
  if (type.kind === 'enum') {
    const meanings = type.values
      .filter(commentOf)
      .map((value) => `- ${code(value.name)}: ${commentOf(value)}`);
    return {
      type: 'string',
      description: describe(commentOf(type), meanings.join('\n')),
      enum: type.values.map(({ name }) => name),
    };
  }
  // In words: `oneOf` would make generated clients reject a case that a later server adds.
  const choices = type.oneofs.map((oneof) =>
    `At most one of ${oneof.fields.map(({ jsonName }) => code(jsonName)).join(', ')}. ${commentOf(oneof)}`.trim(),
  );
  return {
    type: 'object',
    description: describe(commentOf(type), ...choices),
    properties: Object.fromEntries(
      type.fields.map((field) => [
        field.jsonName,
        { ...fieldSchema(field), description: describe(commentOf(field)) },
      ]),
    ),
  };
}
