import { posix } from 'node:path';
import { expect, it } from 'vitest';
import { arrowErrors, importRules, layoutErrors, readTree } from '../../../scripts/import-rules.js';

const tree = readTree('.');
const rules = importRules(tree);

/** Whether the source files of a folder may import this module. */
function allows(folder: string, module: string) {
  const rule = rules.findLast(({ files }) => files.includes(`${folder}/*.{ts,tsx}`));
  const specifier = posix.relative(folder, module).replace(/^(?!\.)/, './');
  return rule?.patterns.every(({ regex }) => !new RegExp(regex).test(specifier));
}

it.each([
  ['a feature', 'the core', true, 'src/features/messaging/search', 'src/chat/messages/x.js'],
  ['the core', 'a feature', false, 'src/chat/messages', 'src/features/messaging/search/x.js'],
  [
    'a subfolder of the core',
    "a feature's subfolder",
    false,
    'src/chat/auth/sessions',
    'src/features/integrations/bots/accounts/x.js',
  ],
  [
    'a feature',
    'its neighbour',
    false,
    'src/features/messaging/search',
    'src/features/messaging/drafts/x.js',
  ],
  [
    'a feature',
    'one that it needs',
    true,
    'src/features/paging/monitors',
    'src/features/integrations/bots/x.js',
  ],
  [
    'a feature',
    'one of another subject',
    false,
    'src/features/paging/monitors',
    'src/features/identity/scim/x.js',
  ],
  ['a feature', 'the declaration of routes', true, 'src/features/paging/monitors', 'src/rpc/x.js'],
  ['a feature', 'a transport', false, 'src/features/paging/monitors', 'src/transport/http/x.js'],
  ['a feature', 'backups', false, 'src/features/paging/monitors', 'src/data/backup/x.js'],
  ['the declaration of routes', 'a feature', false, 'src/rpc', 'src/features/integrations/bots/x.js'],
  ['a transport', 'the node', false, 'src/transport/grpc', 'src/node/peers/x.js'],
  ['the node', 'operations', false, 'src/node/backends', 'src/operations/metrics/x.js'],
  ['operations', 'the wiring', false, 'src/operations/recovery', 'src/server/x.js'],
  ['the core', 'the wiring', false, 'src/chat', 'src/features/create-chat.js'],
  ['a port', 'its adapter', false, 'src/storage/blobs', 'src/storage/blobs/s3/x.js'],
  ['the chat', 'the store port', true, 'src/chat/messages', 'src/storage/kv/x.js'],
  ['the chat', 'an adapter of the store', false, 'src/chat/messages', 'src/storage/etcd/x.js'],
  ['a screen', 'a control', true, 'web/src/sidebar', 'web/src/ui/controls/x.js'],
  ['a control', 'a screen', false, 'web/src/ui/controls', 'web/src/sidebar/x.js'],
  ['the web app', 'the server', false, 'web/src/sidebar', 'src/server/x.js'],
])('%s may import %s: %s', (_from, _to, allowed, folder, module) => {
  expect(allows(folder, module)).toBe(allowed);
});

it('names folders that have no place in the order, or too many files', () => {
  const many = Array.from({ length: 41 }, (_, i) => `${i}.ts`);
  const grown = new Map([...tree, ['src/new', ['x.ts']], ['src/chat/new', ['x.ts']], ['src/wire', many]]);
  expect(layoutErrors(grown).sort()).toEqual([
    'src/chat/new needs a place in scripts/layers',
    'src/new needs a place in scripts/layers',
    'src/wire has 41 source files, more than 40: group them by subject',
  ]);
});

it('refuses an arrow that runs back', () => {
  expect(arrowErrors()).toEqual([]);
  expect(arrowErrors({ features: ['data/backup'], data: ['features'] })).toEqual([
    'src/features may not import src/data/backup, which is not below it in scripts/layers',
  ]);
});
