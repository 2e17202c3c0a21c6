import { setImmediate } from 'node:timers/promises';
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { CachedStore } from '../../src/storage/kv/cached-store.js';
import { anyWrite, bytes, keyNames, put, range, text } from '../../src/storage/kv/contract/fixture.js';
import { storeContract } from '../../src/storage/kv/contract/store-contract.js';
import { StoreError } from '../../src/storage/kv/store-error.js';
import type { ReadOptions, ReadRequest, Snapshot, Write } from '../../src/storage/kv/store.js';
import { Replica, type StoreLink } from './replica.js';
import { Revisions } from './revisions.js';

storeContract({
  name: 'cached',
  capabilities: { feedSurvivesReopen: true },
  createLocation: () => {
    const data = new Revisions();
    const link: StoreLink = {
      request: async (_, execute) => setImmediate().then(execute),
      lag: () => Infinity,
      follow: async () => setImmediate(),
    };
    return Promise.resolve({
      open: () => Promise.resolve(new CachedStore(new Replica(data, link))),
      remove: () => Promise.resolve(),
    });
  },
});

/** A cache whose responses and changes arrive only when the test lets them. */
function setUp(options = {}) {
  const data = new Revisions();
  const responses: (() => void)[] = [];
  const changes: { resolve: () => void; reject: (error: Error) => void }[] = [];
  const counts = { reads: 0 };
  const link: StoreLink = {
    request: async (_, execute) => {
      counts.reads += 1;
      const result = execute();
      await new Promise<void>((resolve) => responses.push(resolve));
      return result;
    },
    lag: () => 0,
    follow: async () => new Promise((resolve, reject) => changes.push({ resolve, reject })),
  };
  const store = new CachedStore(new Replica(data, link), options);
  const after = async (act: () => unknown) => {
    act();
    await setImmediate();
  };
  return {
    data,
    store,
    counts,
    commit: async (...writes: Write[]) => after(() => data.commit({ checks: [], writes })),
    respond: async (at = 0) => after(() => responses.splice(at % responses.length, 1)[0]?.()),
    feed: async () => after(() => changes.shift()?.resolve()),
    compact: async () => after(() => changes.shift()?.reject(new StoreError('COMPACTED', 'test'))),
    async read(requests: ReadRequest[], readOptions: ReadOptions = { atLeast: 0 }) {
      const reading = store.read(requests, readOptions);
      await this.respond();
      return plain(await reading);
    },
  };
}

function plain({ results }: Snapshot) {
  return results.map((entries) =>
    entries.map(({ key, value, revision }) => [text(key), text(value), revision]),
  );
}

describe('rows in memory', () => {
  it('serve later reads, with the changes of the feed and the absence of keys', async () => {
    const cache = setUp();
    await cache.commit(put('a', 'one'));
    await cache.read([range('a', 'c'), { key: bytes('x') }]);
    await cache.commit(put('b', 'two'), put('x', 'three'));
    await cache.feed();
    const found = await cache.read([
      { key: bytes('ab') },
      { ...range('a', 'c'), reverse: true, limit: 1 },
      { key: bytes('x') },
    ]);
    expect(found).toEqual([[], [['b', 'two', 2]], [['x', 'three', 2]]]);
    expect(cache.counts.reads).toBe(1);
  });

  it.each([
    ['needs a majority', {}],
    ['needs a second node', { atLeast: 0, confirm: true }],
    ['is ahead of the feed', { atLeast: 1 }],
  ])("don't serve a read that %s", async (_, options) => {
    const cache = setUp();
    await cache.read([range('a', 'c')]);
    await cache.commit(put('a', 'one'));
    expect(await cache.read([range('a', 'c')], options)).toEqual([[['a', 'one', 1]]]);
  });

  it("don't serve on a node that has lost its majority", async () => {
    const cache = setUp({ isServing: () => false });
    await cache.read([range('a', 'c')]);
    await cache.read([range('a', 'c')]);
    expect(cache.counts.reads).toBe(2);
  });

  it('are dropped beyond the capacity, also if only the feed adds to them', async () => {
    const cache = setUp({ capacity: 1_000 });
    await cache.read([range('a', 'c')]);
    await cache.commit(put('a', 'long'.repeat(250)));
    await cache.feed();
    await cache.read([range('a', 'c')]);
    expect(cache.counts.reads).toBe(2);
  });

  const name = fc.constantFrom(...keyNames, 'a\0', 'f');
  const anyRequest = fc.oneof(
    name.map((key) => ({ key: bytes(key) })),
    fc
      .tuple(name, name, fc.integer({ min: 1, max: 6 }), fc.boolean())
      .map(([start, end, limit, reverse]) => ({ ...range(start, end), limit, reverse })),
  );
  const anyStep = fc.oneof(
    {
      weight: 6,
      arbitrary: fc.record({ read: fc.array(anyRequest, { minLength: 1, maxLength: 2 }), behind: fc.nat(5) }),
    },
    { weight: 3, arbitrary: fc.record({ commit: fc.array(anyWrite, { minLength: 1, maxLength: 3 }) }) },
    { weight: 6, arbitrary: fc.record({ respond: fc.nat(3) }) },
    { weight: 6, arbitrary: fc.constant({ feed: true }) },
    { weight: 1, arbitrary: fc.constant({ compact: true }) },
  );

  it('are always the snapshot of their revision, and never older than an earlier read', async () => {
    let served = 0;
    const steps = fc.array(anyStep, { minLength: 30, maxLength: 120 });
    const property = fc.asyncProperty(steps, fc.constantFrom(1_500, 100_000), async (all, capacity) => {
      const cache = setUp({ capacity });
      const reads: { requests: ReadRequest[]; oldest: number; snapshot: Snapshot }[] = [];
      let newest = 0;
      for (const step of all) {
        if ('commit' in step) await cache.commit(...step.commit);
        else if ('feed' in step) await cache.feed();
        else if ('compact' in step) await cache.compact();
        else if ('respond' in step) await cache.respond(step.respond);
        else {
          const atLeast = Math.max(0, cache.data.revision - step.behind);
          const read = { requests: step.read, oldest: Math.max(atLeast, newest) };
          void cache.store.read(step.read, { atLeast }).then((snapshot) => {
            newest = Math.max(newest, snapshot.revision);
            reads.push({ ...read, snapshot });
          });
          served += 1;
          await setImmediate();
        }
      }
      served -= cache.counts.reads;
      for (const { requests, oldest, snapshot } of reads) {
        expect(snapshot.revision).toBeGreaterThanOrEqual(oldest);
        expect(plain(snapshot)).toEqual(plain(cache.data.read(requests, snapshot.revision)));
      }
    });
    await fc.assert(property, { seed: 1, numRuns: 1_000 });
    expect(served).toBeGreaterThan(1_000);
  });
});
