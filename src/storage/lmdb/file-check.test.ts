import { statSync } from 'node:fs';
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { open } from 'lmdb';
import { expect, it } from 'vitest';
import { temporaryFolder } from '../../../test/testkit/temporary-folder.js';
import { findDamage } from './file-check.js';
import { LmdbStore } from './lmdb-store.js';

/** A file that lacks its last pages, because the transaction that took them has freed them again. */
async function shortFile(): Promise<{ path: string; bytes: Buffer; pageSize: number }> {
  const path = join(await temporaryFolder(), 'data.mdb');
  const root = open({ path, encoding: 'binary', overlappingSync: false });
  const rows = root.openDB({ name: 'rows', encoding: 'binary' });
  root.transactionSync(() => {
    for (let i = 0; i < 2_000; i += 1) rows.putSync(`a${i}`, Buffer.alloc(100, 1));
    rows.putSync('large', Buffer.alloc(200_000, 1));
  });
  const stats = () => root.getStats() as { pageSize: number; lastPageNumber: number };
  const { pageSize } = stats();
  for (let round = 1; statSync(path).size >= (stats().lastPageNumber + 1) * pageSize; round += 1) {
    expect(round).toBeLessThan(30);
    root.transactionSync(() => {
      for (let i = 0; i < round * 500; i += 1) rows.putSync(['b', i], Buffer.alloc(100, 1));
      for (let i = 0; i < round * 500; i += 1) rows.removeSync(['b', i]);
    });
  }
  await root.close();
  const bytes = await readFile(path);
  return { path, bytes, pageSize };
}

it('accepts a file that lacks only free pages', async () => {
  const { path } = await shortFile();
  expect(await findDamage(path)).toBeUndefined();
  const root = open({ path, encoding: 'binary' });
  const rows = root.openDB({ name: 'rows', encoding: 'binary' });
  await rows.put('more', Buffer.alloc(100_000));
  expect([...rows.getRange()]).toHaveLength(2_002);
  await root.close();
});

it.each([
  ['a large value', 1, 200_000],
  ['many rows', 1_000, 100],
])('finds a truncation within %s', async (_, count, size) => {
  const path = join(await temporaryFolder(), 'data.mdb');
  const root = open({ path, encoding: 'binary', overlappingSync: false });
  root.transactionSync(() => {
    for (let i = 0; i < count; i += 1) root.putSync(i, Buffer.alloc(size, 1));
  });
  await root.close();
  const bytes = await readFile(path);
  // Without the tree of free pages, whose root is written last and would give every truncation away.
  for (const meta of [0, bytes.readUInt32LE(48)]) bytes.fill(0xff, meta + 88, meta + 96);
  await writeFile(path, bytes.subarray(0, bytes.length >> 1));
  expect(await findDamage(path)).toMatch(/^it is only \d+ bytes/);
});

it('finds that such a file was truncated', async () => {
  const { path, bytes, pageSize } = await shortFile();
  for (const length of [bytes.length - 1, bytes.length - pageSize, bytes.length >> 1]) {
    await writeFile(path, bytes.subarray(0, length));
    expect(await findDamage(path)).toMatch(`it is only ${length} bytes long, but should be at least`);
  }
});

it('finds nothing wrong with a database that grows meanwhile', async () => {
  const folder = await temporaryFolder();
  const store = await LmdbStore.open({ folder });
  let growing = true as boolean;
  const checks = (async () => {
    const found = new Set<string | undefined>();
    while (growing) found.add(await findDamage(join(folder, 'data.mdb')));
    return found;
  })();
  for (let i = 0; i < 300; i += 1) {
    const key = Buffer.from(`k${i}`);
    await store.commit({ checks: [], writes: [{ type: 'put', key, value: Buffer.alloc(20_000, 'x') }] });
  }
  growing = false;
  expect([...(await checks)]).toEqual([undefined]);
  await store.close();
});
