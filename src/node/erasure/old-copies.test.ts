import { mkdir, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it, vi } from 'vitest';
import { temporaryFolder } from '../../../test/testkit/temporary-folder.js';
import { OldCopies } from './old-copies.js';

it('names the copies that are a week old, until they are gone', async () => {
  const folder = await temporaryFolder();
  await writeFile(join(folder, 'before-schema-6.backup'), '');
  for (const name of ['before-cluster', 'before-recovery', 'node1']) await mkdir(join(folder, name));
  let days = 6;
  const copies = new OldCopies('node1', folder, () => Date.now() + days * 86_400_000, { debug: vi.fn() });
  await copies.check();
  expect(copies.conditions).toEqual([]);
  days = 8;
  await copies.check();
  expect(copies.conditions[0]?.message).toMatch(
    /: before-cluster, before-recovery, before-schema-6.backup.$/,
  );
  for (const name of ['before-cluster', 'before-recovery', 'before-schema-6.backup'])
    await rm(join(folder, name), { recursive: true });
  await copies.check();
  expect(copies.conditions).toEqual([]);
});
