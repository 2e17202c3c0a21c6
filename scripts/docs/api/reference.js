// The API reference: a page for each proto file, and an index.
import { basename } from 'node:path';
import { ScalarType } from '@bufbuild/protobuf';
import { code } from '../markdown.js';
import { isPublic, nameOf, titleOf } from './public-api.js';

/** @import { DescEnum, DescField, DescFile, DescMessage, DescMethod } from '@bufbuild/protobuf' */
/** @import { PublicApi } from './public-api.js' */

const streams = {
  server_streaming: '**Server stream.**',
  client_streaming: '**Client stream**, over gRPC only.',
  bidi_streaming: '**Bidirectional stream**, over gRPC or a WebSocket.',
};
const tokens = { none: 'Token: none.', optional: 'Token: optional.' };

const pageOf = (file) => `${basename(file.name).replaceAll('_', '-')}.md`;
const anchorOf = (heading) => `#${heading.toLowerCase().replaceAll('.', '')}`;
const item = (head, comment) => `- ${head}${comment && `: ${comment.replaceAll(/\n+/g, '\n  ')}`}`;
const page = (blocks) =>
  `${['<!-- Written by `npm run docs` from the protos. Do not edit. -->', ...blocks].filter(Boolean).join('\n\n')}\n`;

/** @param {DescMessage | DescEnum} type */
function linkTo(type) {
  return isPublic(type) ? `[${nameOf(type)}](${pageOf(type.file)}${anchorOf(nameOf(type))})` : type.name;
}

/** @param {DescField} field */
function typeOf(field) {
  const named = field.message ?? field.enum;
  const value = named ? linkTo(named) : ScalarType[field.scalar].toLowerCase();
  if (field.fieldKind === 'map') return `map of ${ScalarType[field.mapKey].toLowerCase()} to ${value}`;
  if (field.fieldKind === 'list') return `list of ${value}`;
  return field.proto.proto3Optional ? `optional ${value}` : value;
}

/**
 * @param {PublicApi} api
 * @param {DescMessage | DescEnum} type
 */
function membersOf({ commentOf }, type) {
  if (type.kind === 'enum')
    return type.values.map((value) => item(code(value.name), commentOf(value))).join('\n');
  const line = (field) => item(`${code(field.name)} (${typeOf(field)})`, commentOf(field));
  const choice = (oneof) =>
    [item(`${code(oneof.name)} (one of)`, commentOf(oneof)), ...oneof.fields.map(line)].join('\n  ');
  return type.members.map((member) => (member.kind === 'oneof' ? choice(member) : line(member))).join('\n');
}

/**
 * @param {PublicApi} api
 * @param {DescMethod} method
 * @param {ReadonlySet<DescMessage>} inline
 */
function methodBlocks(api, method, inline) {
  const { token, scopes } = api.accessOf(method);
  const bots = scopes.length > 0 && `Bot scopes: ${scopes.map(code).join(', ')}.`;
  const body = (label, type) => {
    if (!inline.has(type)) return [`${label}: ${linkTo(type)}`];
    const head = `${label}:${type.fields.length === 0 ? ' empty.' : ''} ${api.commentOf(type)}`;
    return [head.trim(), membersOf(api, type)];
  };
  return [
    `### ${titleOf(method)}`,
    api.commentOf(method),
    [streams[method.methodKind], tokens[token], bots].filter(Boolean).join(' '),
    ...body('Request', method.input),
    ...body('Response', method.output),
  ];
}

/**
 * @param {PublicApi} api
 * @param {DescFile} file
 * @param {ReadonlySet<DescMessage>} inline
 */
function filePage(api, file, inline) {
  const types = api.types.filter((type) => type.file === file && !inline.has(type));
  return page([
    `# ${basename(file.proto.name)}`,
    `[API reference](README.md) · [Source](../../../proto/${file.proto.name})`,
    ...file.services.flatMap((service) => [
      `## ${service.name}`,
      api.commentOf(service),
      ...service.methods.flatMap((method) => methodBlocks(api, method, inline)),
    ]),
    types.length > 0 && '## Types',
    ...types.flatMap((type) => [`### ${nameOf(type)}`, api.commentOf(type), membersOf(api, type)]),
  ]);
}

/** @param {PublicApi} api */
function indexPage(api) {
  const entries = api.files.map((file) => {
    const methods = file.services
      .flatMap((service) => service.methods)
      .map((method) => `[${method.name}](${pageOf(file)}${anchorOf(titleOf(method))})`);
    const title = file.services.map(({ name }) => name).join(', ') || basename(file.proto.name);
    return item(`**[${title}](${pageOf(file)})**`, methods.join(', ') || 'types only');
  });
  return page([
    '# API reference',
    'A method needs a [token](../protocol.md) unless it says otherwise. A bot needs one of the [scopes](../bots.md) that ' +
      'the method lists, also within an [exchange](../exchange.md). Any method can fail with an [error](../errors.md).',
    'Fields have their proto names here. See [JSON and OpenAPI](../protocol.md#json-and-openapi) for the web port.',
    entries.join('\n'),
  ]);
}

/**
 * @param {PublicApi} api
 * @returns {[name: string, text: string][]}
 */
export function referencePages(api) {
  const linked = new Set(api.types.flatMap((type) => type.fields ?? []).map(({ message }) => message));
  // Requests and responses stand with their method, unless a field refers to them.
  const inline = new Set(
    api.methods.flatMap(({ input, output }) => [input, output]).filter((type) => !linked.has(type)),
  );
  return [
    ['README.md', indexPage(api)],
    ...api.files.map((file) => [pageOf(file), filePage(api, file, inline)]),
  ];
}
