import { expect, it, onTestFinished, vi } from 'vitest';
import { describeOutboxStorage } from '../../../../src/client/contract/outbox-storage.js';
import { MemoryOutboxStorage, type OutboxRecord } from '../../../../src/client/outbox/outbox-storage.js';
import { PageOutbox } from './page-outbox.js';

/** A browser's, which may be full. */
class Kept extends MemoryOutboxStorage {
  full = false;

  override put(record: OutboxRecord): Promise<void> {
    return this.full ? Promise.reject(new Error('full')) : super.put(record);
  }
}

const record = (key: string, tried = false): OutboxRecord => ({
  key,
  order: 1,
  clientMessageId: `id of ${key}`,
  target: { username: 'ben' },
  text: 'hello',
  addTime: 1,
  tried,
});

describeOutboxStorage('a page that keeps', () => {
  const kept = new Kept();
  return Promise.resolve(() => Promise.resolve(new PageOutbox(kept)));
});

it('has in memory what a browser that keeps nothing does not take, and says so', async () => {
  const outbox = new PageOutbox(undefined);
  expect(outbox.getSnapshot()).toEqual({ lasts: false, forgettable: new Set() });
  await outbox.put(record('a'));
  await outbox.put(record('a', true));
  expect(await outbox.load()).toEqual([record('a', true)]);
  expect(await outbox.get('a')).toEqual(record('a', true));
  expect(outbox.getSnapshot().forgettable).toEqual(new Set(['a']));
  await outbox.remove('a');
  expect(await outbox.load()).toEqual([]);
  expect(outbox.getSnapshot().forgettable.size).toBe(0);
});

it('has in memory what there is no room for, until there is', async () => {
  const kept = new Kept();
  const outbox = new PageOutbox(kept);
  await outbox.put(record('a'));
  expect(outbox.getSnapshot().lasts).toBe(true);
  kept.full = true;
  await outbox.put(record('b'));
  expect(outbox.getSnapshot()).toEqual({ lasts: false, forgettable: new Set(['b']) });
  expect((await outbox.load()).map(({ key }) => key)).toEqual(['a', 'b']);
  kept.full = false;
  await outbox.put(record('b', true));
  expect(outbox.getSnapshot()).toEqual({ lasts: true, forgettable: new Set() });
  expect(await kept.get('b')).toEqual(record('b', true));
  await outbox.remove('b');
  expect((await kept.load()).map(({ key }) => key)).toEqual(['a']);
});

it('changes nothing in memory alone of what the browser keeps: the next page would send it again', async () => {
  const kept = new Kept();
  const outbox = new PageOutbox(kept);
  await outbox.put(record('a'));
  kept.full = true;
  await expect(outbox.put(record('a', true))).rejects.toThrow('full');
  expect(await outbox.get('a')).toEqual(record('a'));
});

it.each([
  new DOMException('The connection is closing.', 'InvalidStateError'),
  new DOMException(
    'Connection to Indexed Database server lost. Refresh the page to try again',
    'UnknownError',
  ),
])('goes on in memory after the browser has closed its storage for good: $name', async (error) => {
  const kept = new MemoryOutboxStorage();
  const outbox = new PageOutbox(kept);
  await outbox.load();
  for (const key of ['a', 'b']) await outbox.put(record(key));
  await outbox.remove('a');
  const closed = () => Promise.reject(error);
  Object.assign(kept, { load: closed, get: closed, put: closed, remove: closed });
  await outbox.put(record('c'));
  expect(await outbox.load()).toEqual([record('b'), record('c')]);
  expect(outbox.getSnapshot()).toEqual({ lasts: false, forgettable: new Set(['c']) });
  // The next page would send this one again.
  await expect(outbox.put(record('b', true))).rejects.toBe(error);
});

it('gives the browser what it has in memory once that allows storage, and keeps everything from then on', async () => {
  const kept = new Kept();
  await kept.put(record('of another tab'));
  const outbox = new PageOutbox(undefined);
  await outbox.put(record('a'));
  await outbox.put(record('b'));
  await outbox.keepIn(kept);
  expect(outbox.getSnapshot()).toEqual({ lasts: true, forgettable: new Set() });
  expect((await outbox.load()).map(({ key }) => key)).toEqual(['of another tab', 'a', 'b']);
  await outbox.remove('a');
  expect((await kept.load()).map(({ key }) => key)).toEqual(['of another tab', 'b']);
});

it('keeps nothing that is removed while the browser stores it', async () => {
  const kept = new Kept();
  const outbox = new PageOutbox(undefined);
  await outbox.put(record('a'));
  const keeping = outbox.keepIn(kept);
  await Promise.all([outbox.remove('a'), keeping]);
  expect([await outbox.load(), await kept.load()]).toEqual([[], []]);
});

it.each(['granted', 'timed out', 'missing'])('tries a change once if the lock is %s', async (how) => {
  const steps: string[] = [];
  const request = async (name: string, _: unknown, run: () => Promise<void>) => {
    if (how === 'timed out') throw new Error(how);
    steps.push(name);
    await run().finally(() => steps.push('released'));
  };
  // Safari 16.4 has no more.
  vi.stubGlobal('AbortSignal', { timeout: AbortSignal.timeout.bind(AbortSignal) });
  vi.stubGlobal('navigator', how === 'missing' ? {} : { locks: { request } });
  onTestFinished(() => void vi.unstubAllGlobals());
  const sent = new PageOutbox(undefined).withLock('a', new AbortController().signal, () => {
    steps.push('sent');
    return Promise.reject(new Error('offline'));
  });
  await expect(sent).rejects.toThrow('offline');
  expect(steps).toEqual(how === 'granted' ? ['holdfast/outbox/a', 'sent', 'released'] : ['sent']);
});
