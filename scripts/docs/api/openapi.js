// The OpenAPI description of the unary routes of https://connectrpc.com/docs/protocol/.
import { Code } from '@connectrpc/connect';
import { codeToString } from '@connectrpc/connect/protocol-connect';
import { referenceTo, schemaOf } from './json-schema.js';
import { nameOf, titleOf } from './public-api.js';

/** @import { DescMethod } from '@bufbuild/protobuf' */
/** @import { PublicApi } from './public-api.js' */

const json = (schema) => ({ 'application/json': { schema } });
const security = { none: [], optional: [{ bearer: [] }, {}] };

const connectError = {
  type: 'object',
  required: ['code'],
  properties: {
    code: { type: 'string', enum: Object.values(Code).filter(Number.isInteger).map(codeToString) },
    message: { type: 'string', description: 'For people. Programs compare the reason in `details`.' },
    details: {
      type: 'array',
      items: {
        type: 'object',
        required: ['type', 'value'],
        properties: {
          type: { type: 'string', description: '`google.rpc.ErrorInfo` or `google.rpc.RetryInfo`.' },
          value: { type: 'string', description: 'The detail as binary Protobuf, in base64 without padding.' },
          debug: {
            type: 'object',
            description: 'The detail as JSON.',
            properties: {
              reason: { type: 'string', description: 'See docs/api/errors.md.' },
              domain: { type: 'string' },
              metadata: { type: 'object', additionalProperties: { type: 'string' } },
              retryDelay: { type: 'string', description: 'Seconds, such as `1.500s`.' },
            },
          },
        },
      },
    },
  },
};

/**
 * @param {PublicApi} api
 * @param {DescMethod} method
 */
function operationOf(api, method) {
  const { token, scopes } = api.accessOf(method);
  return {
    operationId: `${method.parent.name}_${method.name}`,
    tags: [method.parent.name],
    summary: method.name,
    description: api.commentOf(method) || undefined,
    security: security[token],
    'x-bot-scopes': token === 'none' ? undefined : scopes,
    requestBody: { required: true, content: json(referenceTo(method.input)) },
    responses: {
      200: { description: 'OK', content: json(referenceTo(method.output)) },
      default: { $ref: '#/components/responses/Error' },
    },
  };
}

/** JSON with a line for each path and each schema, so that the file is small and its diffs are local. */
function stringify(value, indent = '') {
  const entries = Object.entries(value).map(([key, child]) => {
    const expand = ['paths', 'components', 'schemas'].includes(key);
    return `${indent}  ${JSON.stringify(key)}: ${expand ? stringify(child, `${indent}  `) : JSON.stringify(child)}`;
  });
  return `{\n${entries.join(',\n')}\n${indent}}`;
}

/** @param {PublicApi} api */
export function openApi(api) {
  const unary = api.methods.filter(({ methodKind }) => methodKind === 'unary');
  const streams = api.methods.filter((method) => !unary.includes(method));
  const document = {
    openapi: '3.1.0',
    info: {
      title: 'Holdfast',
      version: 'v1',
      license: { name: 'Apache-2.0', identifier: 'Apache-2.0' },
      description:
        'The unary Connect routes of the web port. Responses omit fields with default values, and later servers may ' +
        'add fields and enum values. These methods are streams, so only their messages are described here: ' +
        `${streams.map(titleOf).join(', ')}.`,
    },
    servers: [{ url: 'http://localhost:8080' }],
    security: [{ bearer: [] }],
    tags: api.services
      .filter((service) => unary.some(({ parent }) => parent === service))
      .map((service) => ({ name: service.name, description: api.commentOf(service) })),
    paths: Object.fromEntries(
      unary.map((method) => [
        `/${method.parent.typeName}/${method.name}`,
        { post: operationOf(api, method) },
      ]),
    ),
    components: {
      securitySchemes: {
        bearer: {
          type: 'http',
          scheme: 'bearer',
          description:
            "A token from SessionService.Login, or a bot's token with one of the operation's `x-bot-scopes`.",
        },
      },
      responses: {
        Error: {
          description: 'An error. The HTTP status follows from `code`.',
          content: json({ $ref: '#/components/schemas/ConnectError' }),
        },
      },
      schemas: {
        ConnectError: connectError,
        ...Object.fromEntries(api.types.map((type) => [nameOf(type), schemaOf(api, type)])),
      },
    },
  };
  return `${stringify(document)}\n`;
}
