import { beforeAll, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import { EtcdStore } from '../../src/storage/etcd/etcd-store.js';
import { bytes, list, put, range, take, text, write } from '../../src/storage/kv/contract/fixture.js';
import { EtcdCluster } from '../testkit/etcd/etcd-cluster.js';

describe('etcd: several nodes', () => {
  let cluster: EtcdCluster;
  let stores: EtcdStore[];
  let places = 0;

  beforeAll(async () => {
    cluster = await EtcdCluster.start(5);
    return () => cluster.stop();
  });
  beforeEach(async () => {
    places += 1;
    const prefix = `nodes${places}/`;
    stores = await Promise.all(cluster.members.map(({ client }) => EtcdStore.open({ client, prefix })));
    return async () => {
      await Promise.all(stores.map((store) => store.close()));
    };
  });

  it('each see at once what was acknowledged by another, also when their member has fallen behind', async () => {
    const leader = await cluster.leader();
    const behind = (leader + 1) % 5;
    const [writer, reader] = [stores[leader], stores[behind]];
    if (!writer || !reader) throw new Error('no store');
    for (let i = 0; i < 30; i += 1) {
      await cluster.member(behind).pause();
      const revision = await write(writer, put(`k${i}`, ''));
      const reading = Promise.all([
        reader.read([]),
        reader.read([{ key: bytes(`k${i}`) }]),
        reader.count({ start: bytes('a'), end: bytes('z') }),
        reader.read([{ key: bytes(`k${i}`) }], { atLeast: revision }),
        reader.count(range('a', 'z'), { atLeast: revision }),
      ]);
      cluster.member(behind).resume();
      const [empty, full, count, enough, localCount] = await reading;
      expect(empty.revision).toBeGreaterThanOrEqual(revision);
      expect(full.revision).toBeGreaterThanOrEqual(revision);
      expect(full.results[0]).toHaveLength(1);
      expect(count).toBe(i + 1);
      expect(localCount).toBe(i + 1);
      expect(enough.results[0]).toHaveLength(1);
    }
  });

  it('wait for their member to apply a revision, and ask a quorum only if that takes too long', async () => {
    const [reader, writer] = stores;
    if (!writer || !reader) throw new Error('no store');
    const { revision } = await reader.read([]);
    onTestFinished(() => void vi.restoreAllMocks());
    const txn = vi.spyOn(cluster.member(0).client, 'txn');
    const areLocal = () =>
      txn.mock.calls.map(([{ success }]) => 'serializable' in (success?.[0]?.request?.value ?? {}));
    const timeout = vi.spyOn(AbortSignal, 'timeout').mockReturnValue(new AbortController().signal);
    const reading = reader.read([{ key: bytes('a') }], { atLeast: revision + 1 });
    await eventually('the read waits', () => timeout.mock.calls.length > 0);
    await write(writer, put('a', ''));
    expect((await reading).results[0]).toHaveLength(1);
    expect(areLocal().slice(0, 2)).toEqual([true, true]);
    timeout.mockRestore();
    await reader.read([], { atLeast: revision + 2 });
    expect(areLocal().at(-1)).toBe(false);
  });

  it('lose none of 100 increments that each of them makes of the same', async () => {
    const key = bytes('counter');
    await Promise.all(
      stores.map(async (store) => {
        for (let done = 0; done < 20;) {
          const entry = (await store.read([{ key }])).results[0]?.[0];
          const value = String(Number(entry ? text(entry.value) : 0) + 1);
          const checks = [{ key, revision: entry?.revision ?? null }];
          if ((await store.commit({ checks, writes: [put('counter', value)] })).ok) done += 1;
        }
      }),
    );
    for (const store of stores) expect(await list(store, 'counter', 'd')).toEqual({ counter: '100' });
  });

  it('are fed the same, whichever of them commits', async () => {
    const [first] = stores;
    const { revision } = (await first?.read([])) ?? { revision: 0 };
    const feeds = stores.map((store) => take(store, revision, 51));
    await Promise.all(
      stores.map(async (store, node) => {
        for (let i = 0; i < 10; i += 1) await write(store, put(`k${i}`, `of ${node}`));
      }),
    );
    if (first) await write(first, put('end', ''));
    const [expected, ...others] = await Promise.all(feeds);
    for (const feed of others) expect(feed).toEqual(expected);
    expect(expected?.flatMap(({ changes }) => changes)).toHaveLength(51);
  });
});
