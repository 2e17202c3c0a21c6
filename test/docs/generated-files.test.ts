import { readFileSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { syncFiles } from '../../scripts/docs/generated-files.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';

it('finds changed, missing and left-over pages, and repairs them unless it only checks', async () => {
  const folder = await temporaryFolder();
  const path = (name: string) => join(folder, `${name}.md`);
  for (const name of ['same', 'changed', 'left']) writeFileSync(path(name), 'same');
  const files = new Map(['same', 'changed', 'missing'].map((name) => [path(name), name]));
  const stale = ['changed', 'missing', 'left'].map(path);

  expect(syncFiles(files, { folder, check: true })).toEqual(stale);
  expect(syncFiles(files, { folder })).toEqual(stale);
  expect(syncFiles(files, { folder, check: true })).toEqual([]);
  expect(readdirSync(folder).sort()).toEqual(['changed.md', 'missing.md', 'same.md']);
  expect(readFileSync(path('changed'), 'utf8')).toBe('changed');
});
