import { randomBytes } from 'node:crypto';
import { mkdtemp, readFile, readdir, rm, stat, truncate, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { eventually } from '../../../harness/deadline.js';
import { list, put, range, remove, take, write } from '../kv/contract/fixture.js';
import { storeContract } from '../kv/contract/store-contract.js';
import { DataFolder } from './data-folder.js';
import type { LmdbFiles } from './lmdb-files.js';
import { LmdbMoment } from './lmdb-moment.js';
import { LmdbStore, frozenReader } from './lmdb-store.js';
import { whileWritesPause } from './write-pause.js';

storeContract({
  name: 'lmdb',
  capabilities: { feedSurvivesReopen: false },
  createLocation: async () => {
    const parent = await mkdtemp(join(tmpdir(), 'holdfast-lmdb-'));
    return {
      open: () => LmdbStore.open({ folder: join(parent, 'data') }),
      remove: () => rm(parent, { recursive: true }),
    };
  },
});

/** Makes a method of the store's database throw errors until it is restored. */
function failing(store: LmdbStore, method: 'batch' | 'readerCheck' | 'useReadTransaction') {
  const { files } = store as unknown as { readonly files: LmdbFiles };
  return vi.spyOn(files.root, method).mockImplementation(() => {
    throw new Error('the disk is gone');
  });
}

describe('lmdb: its folder', () => {
  let folder: string;
  beforeEach(async () => {
    folder = await mkdtemp(join(tmpdir(), 'holdfast-lmdb-'));
  });
  afterEach(() => rm(folder, { recursive: true }));

  it('blames a reader that freezes while it opens the database, and goes on after it', async () => {
    vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] });
    onTestFinished(() => void vi.useRealTimers());
    const onFault = vi.fn();
    const store = await LmdbStore.open({ folder, onFault });
    await whileWritesPause(folder, async () => {
      vi.advanceTimersByTime(60_000);
      await expect(write(store, put('a', 'refused'))).rejects.toThrow(frozenReader);
    });
    expect(onFault.mock.calls).toMatchObject([[{ message: frozenReader }]]);
    await eventually('it is writable', () => store.writable);
    await write(store, put('a', 'after'));
    await store.close();
  });

  it('is for one store at a time', async () => {
    const store = await LmdbStore.open({ folder });
    await expect(LmdbStore.open({ folder })).rejects.toMatchObject({ code: 'IN_USE' });
    await write(store, put('a', 'still works'));
    await store.close();
    await (await LmdbStore.open({ folder })).close();
  });

  it('is readable by nobody else', async () => {
    const store = await LmdbStore.open({ folder });
    for (const name of await readdir(folder)) {
      expect((await stat(join(folder, name))).mode & 0o077).toBe(0);
    }
    expect((await stat(folder)).mode & 0o077).toBe(0);
    await store.close();
  });

  it('is left alone when it is not ours', async () => {
    await writeFile(join(folder, 'letter.txt'), 'dear');
    await expect(LmdbStore.open({ folder })).rejects.toMatchObject({ code: 'FOREIGN' });
    expect(await readdir(folder)).toEqual(['letter.txt']);
    await writeFile(join(folder, 'holdfast.json'), '{"format": "another"}');
    await expect(LmdbStore.open({ folder })).rejects.toMatchObject({ code: 'FOREIGN' });
  });

  it('is not made when the store is to be there already', async () => {
    const missing = join(folder, 'missing');
    for (const path of [missing, folder]) {
      await expect(LmdbStore.open({ folder: path, create: false })).rejects.toMatchObject({
        code: 'MISSING',
      });
    }
    expect(await readdir(folder)).toEqual([]);
    await (await LmdbStore.open({ folder: missing })).close();
    await (await LmdbStore.open({ folder: missing, create: false })).close();
  });

  it('is left alone when a newer program made it, or it is a file', async () => {
    const file = join(folder, 'holdfast.json');
    await writeFile(file, '{"format": "holdfast-lmdb", "version": 2}');
    await expect(LmdbStore.open({ folder })).rejects.toMatchObject({ code: 'VERSION' });
    await expect(LmdbStore.open({ folder: file })).rejects.toMatchObject({ code: 'UNWRITABLE' });
  });

  describe('with a damaged database', () => {
    const database = () => join(folder, 'data.mdb');
    beforeEach(async () => {
      const store = await LmdbStore.open({ folder });
      for (let i = 0; i < 50; i += 1) await write(store, put(`k${i}`, 'x'.repeat(i * 100)));
      await store.close();
    });

    it.each<[string, (size: number) => Promise<void>]>([
      ['random bytes', (size) => writeFile(database(), randomBytes(size))],
      ['a lost start', async () => writeFile(database(), (await readFile(database())).fill(0, 0, 4_096))],
      ['half of it', (size) => truncate(database(), size / 2)],
      ['the last page cut off', (size) => truncate(database(), size - 1)],
      ['an empty file', () => truncate(database())],
      ['no file', () => rm(database())],
    ])('is refused in one line: %s', async (_, damage) => {
      await damage((await stat(database())).size);
      const before = await readdir(folder);
      const opening = LmdbStore.open({ folder });
      await expect(opening).rejects.toMatchObject({ name: 'FolderError', code: 'DAMAGED' });
      await expect(opening).rejects.toThrow(/^the database \S+ is damaged: [^\n]+$/);
      expect(await readdir(folder)).toEqual(before);
    });
  });

  it('starts anew when its first start was cut off', async () => {
    await (await LmdbStore.open({ folder })).close();
    await writeFile(join(folder, 'holdfast.json'), '{"format":"holdfast-lmdb","version":1,"data":false}');
    await truncate(join(folder, 'data.mdb'), 5_000);
    const store = await LmdbStore.open({ folder });
    await write(store, put('a', 'works'));
    await store.close();
  });

  it('is read when it was made before the marker told that there is data', async () => {
    const store = await LmdbStore.open({ folder });
    await write(store, put('a', 'old'));
    await store.close();
    const marker = join(folder, 'holdfast.json');
    await writeFile(marker, '{"format":"holdfast-lmdb","version":1}');
    const again = await LmdbStore.open({ folder });
    expect(await list(again, 'a', 'b')).toEqual({ a: 'old' });
    await again.close();
    expect(JSON.parse(await readFile(marker, 'utf8'))).toMatchObject({ data: true });
  });

  it('keeps no byte of what was deleted or overwritten once it is opened again', async () => {
    let store = await LmdbStore.open({ folder });
    for (let i = 0; i < 300; i += 1) await write(store, put(`k${i}`, `SECRET ${i} ${'x'.repeat(i * 7)}`));
    for (let i = 0; i < 300; i += 2) await write(store, remove(`k${i}`));
    for (let i = 1; i < 300; i += 2) await write(store, { ...put(`k${i}`, 'open'), erase: true });
    const stored = () => readFile(join(folder, 'data.mdb'));
    expect((await stored()).includes('SECRET')).toBe(true);
    await store.close();
    store = await LmdbStore.open({ folder });
    expect((await stored()).includes('SECRET')).toBe(false);
    expect(await store.count({ start: Buffer.from('k'), end: Buffer.from('l') })).toBe(150);
    await store.close();
  });

  it('erases deleted data while it is read and written, and loses no commit', async () => {
    let store = await LmdbStore.open({ folder });
    await store.holdReserve();
    await store.watchForDamage(() => undefined);
    const expected = new Map(Array.from({ length: 3_000 }, (_, i) => [`k${i}`, `value ${i}`]));
    await Promise.all([...expected].map(async ([key, value]) => write(store, put(key, value))));
    await write(store, put('secret', 'SECRET'));
    expect(store.deletedSince).toBeUndefined();
    await write(store, remove('secret'));
    const isStored = async () => (await readFile(join(folder, 'data.mdb'))).includes('SECRET');
    expect(await isStored()).toBe(true);
    const { signal } = new AbortController();
    const state = { isErasing: true };
    const erasing = store.erase(signal).finally(() => (state.isErasing = false));
    const reading = (async () => {
      for (; state.isErasing; await nextTurn())
        expect(await list(store, 'k2999', 'k3')).toHaveProperty('k2999');
    })();
    for (let i = 0; state.isErasing; i += 2) {
      await write(store, put(`k${i}`, 'changed'), remove(`k${i + 1}`), put(`a${i}`, 'new'));
      expected
        .set(`k${i}`, 'changed')
        .set(`a${i}`, 'new')
        .delete(`k${i + 1}`);
    }
    await Promise.all([erasing, reading]);
    expect(await isStored()).toBe(false);
    // What was deleted during the copy is left for the next one.
    expect(store.deletedSince).toBeDefined();
    await store.erase(signal);
    expect(store.deletedSince).toBeUndefined();
    const revision = await write(store, put('z', 'after'));
    await store.close();
    expect((await readdir(folder)).filter((name) => name.includes('.new'))).toEqual([]);
    // Opening also compares the checksum.
    store = await LmdbStore.open({ folder });
    expect((await store.read([])).revision).toBe(revision);
    expect(await store.count(range('a', 'l'))).toBe(expected.size);
    for (const [key, value] of expected) expect(await list(store, key, `${key}\0`)).toEqual({ [key]: value });
    await store.close();
  });

  it('does not replace the database under a backup', async () => {
    const store = await LmdbStore.open({ folder });
    await write(store, put('a', 'kept'), put('b', 'deleted'));
    await write(store, remove('b'));
    const moment = await LmdbMoment.open(folder);
    const { signal } = new AbortController();
    await expect(store.erase(signal)).rejects.toThrow('a backup or export is reading');
    expect(store.deletedSince).toBeDefined();
    await moment.close();
    await store.erase(signal);
    const later = await LmdbMoment.open(folder);
    expect(await later.count(range('a', 'c'))).toBe(1);
    await later.close();
    await store.close();
  });

  it('is not written anew for values that were merely replaced', async () => {
    let store = await LmdbStore.open({ folder });
    const { ino } = await stat(join(folder, 'data.mdb'));
    for (let i = 0; i < 10; i += 1) await write(store, put('head', `${i}`));
    await store.close();
    store = await LmdbStore.open({ folder });
    expect((await stat(join(folder, 'data.mdb'))).ino).toBe(ino);
    await write(store, { ...put('head', 'last'), erase: true });
    await store.close();
    store = await LmdbStore.open({ folder });
    expect((await stat(join(folder, 'data.mdb'))).ino).not.toBe(ino);
    expect(store.erasureWaits).toBe(false);
    await store.close();
  });

  it('is written on when it cannot be asked for readers that have died', async () => {
    const store = await LmdbStore.open({ folder });
    const asked = failing(store, 'readerCheck');
    await write(store, put('a', 'kept'));
    expect(asked).toHaveBeenCalled();
    await write(store, put('b', 'kept, too'));
    expect(await list(store, 'a', 'c')).toEqual({ a: 'kept', b: 'kept, too' });
    await store.close();
  });

  it('refuses each commit that LMDB fails to take, and goes on', async () => {
    const faults: unknown[] = [];
    const store = await LmdbStore.open({ folder, onFault: (error) => faults.push(error) });
    await write(store, put('a', 'before'));
    const failed = failing(store, 'batch');
    for (const value of ['1', '2']) {
      await expect(write(store, put('a', value))).rejects.toMatchObject({ code: 'UNKNOWN_OUTCOME' });
    }
    expect(faults).toHaveLength(2);
    failed.mockRestore();
    expect(await write(store, put('b', 'after'))).toBe(2);
    expect(await list(store, 'a', 'c')).toEqual({ a: 'before', b: 'after' });
    await store.close();
  });

  it('takes no more until it can look what became of a commit, and says that changes are missing', async () => {
    const store = await LmdbStore.open({ folder });
    const first = await write(store, put('a', 'before'));
    const failed = failing(store, 'useReadTransaction');
    await expect(write(store, put('a', 'unknown'))).rejects.toMatchObject({ code: 'UNKNOWN_OUTCOME' });
    await expect(write(store, put('a', 'refused'))).rejects.toMatchObject({ code: 'UNAVAILABLE' });
    expect(await list(store, 'a', 'b')).toEqual({ a: 'before' });
    failed.mockRestore();
    // The check uses the current value, not the last one that was read.
    const stale = { key: Buffer.from('a'), revision: first };
    expect(await store.commit({ checks: [stale], writes: [put('a', 'wrong')] })).toEqual({ ok: false });
    await write(store, put('b', 'after'));
    expect(await list(store, 'a', 'c')).toEqual({ a: 'unknown', b: 'after' });
    await expect(take(store, first, 1)).rejects.toMatchObject({ code: 'COMPACTED' });
    await store.close();
  });

  it('answers when the disk does not, is writable again once it does, and then has what was written', async () => {
    // The checks are made by hand: what the real disk does here may take any time.
    vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] });
    onTestFinished(() => void vi.useRealTimers());
    const store = await LmdbStore.open({ folder });
    const { files } = store as unknown as { readonly files: LmdbFiles };
    const batch = files.root.batch.bind(files.root) as (write: () => void) => Promise<boolean>;
    let answer: () => void = () => undefined;
    const answered = new Promise<void>((resolve) => (answer = resolve));
    const hanging = vi.spyOn(files.root, 'batch').mockImplementation(async (write) => {
      const done = await batch(write as () => void);
      await answered;
      return done;
    });
    const first = write(store, put('a', 'late'));
    await eventually('the disk has the write', () => hanging.mock.calls.length > 0);
    const second = write(store, put('b', 'refused'));
    vi.advanceTimersByTime(5_000);
    await expect(first).rejects.toMatchObject({ code: 'UNKNOWN_OUTCOME' });
    await expect(second).rejects.toMatchObject({ code: 'UNAVAILABLE' });
    expect(store.writable).toBe(false);
    await expect(write(store, put('c', 'refused'))).rejects.toMatchObject({ code: 'UNAVAILABLE' });
    expect(await list(store, 'a', 'd')).toEqual({});
    hanging.mockRestore();
    answer();
    await eventually('it is writable', () => store.writable);
    await write(store, put('d', 'after'));
    expect(await list(store, 'a', 'e')).toEqual({ a: 'late', d: 'after' });
    await store.close();
  });

  it('fails when the disk never answers, and does not wait for it to close', async () => {
    const store = await LmdbStore.open({ folder, watchInterval: 5 });
    const { files } = store as unknown as { readonly files: LmdbFiles };
    vi.spyOn(files.root, 'batch').mockReturnValue(new Promise(() => undefined));
    await expect(write(store, put('a', 'unknown'))).rejects.toMatchObject({ code: 'UNKNOWN_OUTCOME' });
    expect(await store.failure).toMatchObject({ code: 'UNAVAILABLE' });
    await expect(store.read([])).rejects.toMatchObject({ code: 'UNAVAILABLE' });
    await expect(store.close()).rejects.toMatchObject({ code: 'UNAVAILABLE' });
  });

  it('is given up by close when the disk does not answer what was under way', async () => {
    const store = await LmdbStore.open({ folder, watchInterval: 5 });
    const { files } = store as unknown as { readonly files: LmdbFiles };
    vi.spyOn(files.root, 'batch').mockReturnValue(new Promise(() => undefined));
    const unknown = expect(write(store, put('a', 'unknown'))).rejects.toMatchObject({
      code: 'UNKNOWN_OUTCOME',
    });
    await expect(store.close()).rejects.toMatchObject({ code: 'UNAVAILABLE' });
    await unknown;
  });

  it('writes nothing of a batch that cannot be handed over whole', async () => {
    const store = await LmdbStore.open({ folder });
    await write(store, put('a', 'before'));
    const { files } = store as unknown as { readonly files: LmdbFiles };
    const real = files.data.put.bind(files.data);
    const broken = vi.spyOn(files.data, 'put').mockImplementation((key: Buffer, value: Buffer) => {
      if (key.toString() === 'c') throw new Error('there is no memory');
      return real(key, value);
    });
    await expect(write(store, put('a', 'half'), put('b', 'half'), put('c', 'never'))).rejects.toThrow();
    broken.mockRestore();
    await store.close();
    const again = await LmdbStore.open({ folder });
    expect(await list(again, 'a', 'd')).toEqual({ a: 'before' });
    await again.close();
  });

  it('tells a reader of changes that has fallen behind', async () => {
    const store = await LmdbStore.open({ folder, feedBytes: 10_000 });
    for (let i = 0; i < 200; i += 1) await write(store, put(`k${i}`, 'x'.repeat(100)));
    await expect(take(store, 0, 1)).rejects.toMatchObject({ code: 'COMPACTED' });
    expect(await take(store, 198, 2)).toHaveLength(2);
    await expect(take(store, 201, 1)).rejects.toMatchObject({ code: 'INVALID' });
    await store.close();
  });

  it('keeps its reserve allocated while it grows, and loses no commit to that', async () => {
    const store = await LmdbStore.open({ folder });
    const value = 'x'.repeat(16_000);
    const writeMany = (round: number) =>
      Promise.all(Array.from({ length: 100 }, (_, i) => write(store, put(`k${round}-${i}`, value))));
    await Promise.all([store.holdReserve(), writeMany(0)]);
    for (let round = 1; round < 8; round += 1) await writeMany(round);
    const { bytes, bytesInUse } = await store.size();
    expect(bytes - bytesInUse).toBeGreaterThan(4 * 1_024 * 1_024);
    await store.close();
    const again = await LmdbStore.open({ folder });
    expect(await again.count({ start: Buffer.of(0), end: Buffer.of(255) })).toBe(800);
    await again.close();
  });

  it('keeps room for deleting on a disk that is filled as quickly as can be', async () => {
    const store = await LmdbStore.open({ folder });
    const capacity = 48 * 1_024 * 1_024;
    vi.spyOn(DataFolder.prototype, 'size').mockImplementation(async () => {
      const { size: bytes } = await stat(join(folder, 'data.mdb'));
      return { bytes, bytesAvailable: Math.max(0, capacity - bytes) };
    });
    // All of this happens at the same time.
    vi.spyOn(performance, 'now').mockReturnValue(performance.now());
    onTestFinished(() => {
      vi.restoreAllMocks();
    });
    const value = 'x'.repeat(16_000);
    const fill = async (number: number) => store.commit({ checks: [], writes: [put(`k${number}`, value)] });
    const filled = await Promise.allSettled(Array.from({ length: 4_000 }, (_, number) => fill(number)));
    expect(filled.at(0)?.status).toBe('fulfilled');
    expect(filled.at(-1)).toMatchObject({ reason: { code: 'OUT_OF_SPACE' } });
    const { bytesAvailable, full } = await store.size();
    expect(full).toBe(true);
    expect(bytesAvailable).toBeGreaterThan(6 * 1_024 * 1_024);
    await store.commit({ checks: [], reserve: true, writes: [remove('k0')] });
    await store.close();
  });
});
