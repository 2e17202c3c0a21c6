import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { readRows } from '../../src/chat/store-access/read-rows.js';
import { tables } from '../../src/chat/tables/tables.js';
import { readPointers } from '../../src/chat/urgent/escalation-pointers.js';
import { put, text, write } from '../../src/storage/kv/contract/fixture.js';
import { limits } from '../../src/storage/kv/limits.js';
import { checkFile } from '../../src/storage/lmdb/file-check.js';
import { openToRead } from '../../src/storage/lmdb/lmdb-files.js';
import { LmdbStore } from '../../src/storage/lmdb/lmdb-store.js';
import { flipInFile } from '../testkit/store/flip-in-file.js';
import { setSchema } from '../testkit/store/set-schema.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';

const key = Buffer.from('a');
const row = { type: 'put' as const, key, value: Buffer.from('1000 euros') };

async function open(schema: number) {
  const folder = await temporaryFolder();
  const onDamage = vi.fn(() => false);
  const store = await LmdbStore.open({ folder, onDamage });
  onTestFinished(async () => store.close());
  await setSchema(store, schema);
  await write(store, row);
  return { store, onDamage, path: join(folder, 'data.mdb') };
}

it.each([
  { schema: 7, added: 0, sumBytes: 12 },
  { schema: 8, added: 5, sumBytes: 13 },
])('LMDB adds $added bytes to a value at schema $schema', async ({ schema, added, sumBytes }) => {
  const { store, path } = await open(schema);
  await write(store, { ...row, value: Buffer.alloc(limits.valueBytes) });
  await store.close();
  const { root, data, meta } = openToRead(path);
  onTestFinished(async () => root.close());
  expect(data.get(key)).toHaveLength(8 + limits.valueBytes + added);
  expect(meta.get(Buffer.from('checksum'))).toHaveLength(sumBytes);
});

it.each([
  ['marker', -1],
  ['value', 0],
  ['checksum', row.value.length],
])('LMDB refuses only the row with a flipped bit in its %s, until it is replaced', async (_, offset) => {
  const { store, path, onDamage } = await open(8);
  await store.watchForDamage(() => undefined);
  flipInFile(path, '1000 euros', offset);
  // An erasure checks the whole file, and then copies it.
  await store.erase(new AbortController().signal);
  expect(onDamage).toHaveBeenCalledWith({ key });
  await expect(store.read([{ key }])).rejects.toMatchObject({ code: 'CORRUPT' });
  await write(store, put('b', 'other'), row);
  expect((await store.read([{ key }])).results.flat().map(({ value }) => text(value))).toEqual([
    '1000 euros',
  ]);
  expect(Object.keys(await checkFile(path))).toEqual(['sum']);
});

it('finds the open pages of the other conversations if some rows are damaged (G19)', async () => {
  const { store, path, onDamage } = await open(8);
  const { escalationPointer } = tables;
  for (const id of ['a', 'b', 'c', 'd']) {
    const value = Buffer.from('ac'.includes(id) ? 'doomed' : 'intact');
    await write(store, { type: 'put', key: escalationPointer.at(id).key, value });
  }
  flipInFile(path, 'doomed');
  expect(await readPointers(store)).toEqual(['b', 'd']);
  expect(onDamage).toHaveBeenCalled();
  await expect(readRows(store, escalationPointer.range())).rejects.toMatchObject({ code: 'CORRUPT' });
});
