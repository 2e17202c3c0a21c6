// The public protos with their comments, and who may call each method.
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { createFileRegistry, fromBinary } from '@bufbuild/protobuf';
import { nestedTypes } from '@bufbuild/protobuf/reflect';
import { FileDescriptorSetSchema } from '@bufbuild/protobuf/wkt';
import { importSource, root } from '../source.js';

/** @import { DescEnum, DescMessage, DescMethod } from '@bufbuild/protobuf' */
/** @typedef {Awaited<ReturnType<typeof readPublicApi>>} PublicApi */

const publicPackage = 'holdfast.v1';

/** By the type of a descriptor and a field number in descriptor.proto: the list of declarations in that field. */
const declarations = {
  'google.protobuf.FileDescriptorProto': { 4: 'messageType', 5: 'enumType', 6: 'service' },
  'google.protobuf.DescriptorProto': { 2: 'field', 3: 'nestedType', 4: 'enumType', 8: 'oneofDecl' },
  'google.protobuf.EnumDescriptorProto': { 2: 'value' },
  'google.protobuf.ServiceDescriptorProto': { 2: 'method' },
};

function declarationAt(parent, [field, index, ...rest]) {
  const child = parent[declarations[parent.$typeName]?.[field]]?.[index];
  return child && rest.length > 0 ? declarationAt(child, rest) : child;
}

/** Joins wrapped lines, and escapes what Markdown would take for markup outside of code spans. */
function toMarkdown(comment) {
  return comment
    .trim()
    .split(/\n\s*\n/)
    .map((paragraph) => paragraph.trim().replaceAll(/\s*\n\s*(- )?/g, (_, item) => (item ? '\n- ' : ' ')))
    .join('\n\n')
    .replaceAll(/(`[^`]*`)|[\\<*~]|(?<=\])\(|\b_|_\b/g, (match, span) => span ?? `\\${match}`);
}

/** @param {DescMessage | DescEnum} type */
export const nameOf = ({ typeName }) => typeName.replace(`${publicPackage}.`, '');

/** @param {DescMessage | DescEnum} type */
export const isPublic = ({ file }) => file.proto.package === publicPackage;

/** @param {DescMethod} method */
export const titleOf = ({ parent, name }) => `${parent.name}.${name}`;

export async function readPublicApi() {
  // The descriptors in src/api have no comments.
  const image = execFileSync(
    join(root, 'node_modules', '.bin', 'buf'),
    ['build', '--as-file-descriptor-set', '--output', '-'],
    { cwd: root, maxBuffer: Infinity },
  );
  const files = [...createFileRegistry(fromBinary(FileDescriptorSetSchema, image)).files]
    .filter(({ proto }) => proto.package === publicPackage)
    .sort((a, b) => (a.name < b.name ? -1 : 1));
  const comments = new Map(
    files.flatMap(({ proto }) =>
      proto.sourceCodeInfo.location.map(({ path, leadingComments, trailingComments }) => [
        declarationAt(proto, path),
        leadingComments + trailingComments,
      ]),
    ),
  );
  const { routes } = await importSource('src/server/routes.ts');
  const { allowsScope } = await importSource('src/rpc/auth/bot-scopes.ts');
  const { botScopes } = await importSource('src/model/bots.ts');
  const policies = new Map(routes.map(({ method, policy }) => [titleOf(method), policy]));
  const services = files.flatMap((file) => file.services);
  return {
    files,
    services,
    methods: services.flatMap(({ methods }) => methods),
    types: files.flatMap((file) => [...nestedTypes(file)].filter(({ kind }) => kind !== 'service')),
    /** @param {{ proto: object }} declaration */
    commentOf: ({ proto }) => toMarkdown(comments.get(proto) ?? ''),
    /** @param {DescMethod} method */
    accessOf: (method) => {
      const policy = policies.get(titleOf(method));
      return {
        token: policy.credential === 'session' ? 'required' : policy.credential,
        scopes: botScopes.filter((scope) => allowsScope(policy, scope)),
      };
    },
  };
}
