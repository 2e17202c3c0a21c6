import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { entry, segment, snapshot } from '../../../test/testkit/etcd/etcd-files.js';
import { temporaryFolder } from '../../../test/testkit/temporary-folder.js';
import { RaftLog } from './raft-log.js';

/** `segments`: by the index of their first entry. */
async function keysAfter(applied: number, segments: Readonly<Record<number, Buffer>>): Promise<string[]> {
  const folder = await temporaryFolder();
  const wal = join(folder, 'member', 'wal');
  await mkdir(wal, { recursive: true });
  for (const [index, bytes] of Object.entries(segments))
    await writeFile(join(wal, `${index.padStart(16, '0')}-${index.padStart(16, '0')}.wal`), bytes);
  const log = await RaftLog.read(folder, applied);
  return [...log.requestsAfter(applied)].map(({ put }) => Buffer.from(put?.key ?? '').toString());
}

const three = [entry(1n, 1n), entry(1n, 2n), entry(1n, 3n)];

it('drops the entries that a new leader has overwritten, also in an earlier segment', async () => {
  expect(await keysAfter(0, { 0: segment(...three), 4: segment(entry(2n, 2n)) })).toEqual(['1/1', '2/2']);
});

it("keeps the entries after its own snapshot, but not those that the leader's snapshot contradicts", async () => {
  expect(await keysAfter(2, { 0: segment(...three, snapshot(1n, 2n)) })).toEqual(['1/3']);
  expect(await keysAfter(2, { 0: segment(...three, snapshot(2n, 2n)) })).toEqual([]);
});

it('refuses a gap between the database and the log', async () => {
  await expect(keysAfter(3, { 0: segment(...three, snapshot(2n, 8n), entry(2n, 9n)) })).rejects.toThrow(
    'there is a gap',
  );
});

it('ends before a torn record, and refuses a damaged one', async () => {
  const torn = segment(...three).fill(0, 5_120);
  expect(await keysAfter(0, { 0: torn })).toEqual(['1/1', '1/2']);
  expect(await keysAfter(0, { 0: torn.subarray(0, 5_000) })).toEqual(['1/1', '1/2']);
  await expect(keysAfter(0, { 0: torn, 4: segment() })).rejects.toThrow('damaged');
  await expect(keysAfter(0, { 0: segment(...three).fill(2, 3_000, 3_001) })).rejects.toThrow('damaged');
});
