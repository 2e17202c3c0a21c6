import { posix } from 'node:path';
import { expect, it } from 'vitest';
import { importRules, layoutErrors, readTree } from '../../../scripts/import-rules.js';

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
  ['the core', 'a feature', false, 'src/chat/messages', 'src/features/search/x.js'],
  [
    'a subfolder of the core',
    "a feature's subfolder",
    false,
    'src/chat/auth/sessions',
    'src/features/bots/accounts/x.js',
  ],
  ['a feature', 'its neighbour', false, 'src/features/messaging/search', 'src/features/drafts/x.js'],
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
