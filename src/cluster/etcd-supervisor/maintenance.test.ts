import { expect, it, onTestFinished, vi } from 'vitest';
import { eventually } from '../../../harness/deadline.js';
import type { EtcdClient } from '../etcd-client/etcd-client.js';
import { EtcdError } from '../etcd-client/etcd-error.js';
import { Compactions } from './compactions.js';
import { Maintenance, type MaintenanceTiming } from './maintenance.js';
import { PeerClient } from './peer-client.js';

/** Of a member that does not answer, unless there is a `client`. */
function start(
  poll: number,
  client?: EtcdClient,
  holdWhileFull = 3_600_000,
  compactions = new Compactions(),
  more: Partial<MaintenanceTiming> = {},
  quotaBytes = 1_000_000,
  syncRenames = async () => Promise.resolve(),
) {
  const status = vi.fn(() => Promise.reject(new EtcdError('NOT_SENT', 'etcd Status: not there')));
  const logger = {
    debug: () => undefined,
    info: () => undefined,
    warn: () => undefined,
    error: () => undefined,
  };
  const maintenance = new Maintenance({
    client: client ?? ({ status } as unknown as EtcdClient),
    peers: new PeerClient({ scheme: 'http', tls: undefined }),
    compactions,
    syncRenames,
    nodeId: 'node1',
    quotaBytes,
    logger,
    timing: { poll, compaction: 1, history: 1, tightHistory: 1, defragmentation: 5, holdWhileFull, ...more },
  });
  maintenance.start();
  onTestFinished(() => maintenance.close());
  return { maintenance, status };
}

it('makes no signal for a look out of the one that lives as long as the node: they would add up', async () => {
  const any = vi.spyOn(AbortSignal, 'any');
  onTestFinished(() => any.mockRestore());
  const { status } = start(1);
  await eventually('it has looked often', () => status.mock.calls.length >= 20);
  expect(any).not.toHaveBeenCalled();
});

it('looks again early when much was written, and ends while it waits', async () => {
  const { maintenance, status } = start(600_000);
  await eventually('it has looked', () => status.mock.calls.length === 1);
  await eventually('it has looked again', () => {
    maintenance.noteWritten(10_000);
    return status.mock.calls.length >= 3;
  });
  await maintenance.close();
});

/** A member of its own, with a database of this size, all of which counts as in use. */
function memberOf(size: () => bigint, defragment: () => Promise<object>) {
  // Whoever takes the lock of defragmentations writes, too.
  let revision = 7n;
  const alarms = () => (size() > 900_000n ? ['memberID:1 alarm:NOSPACE '] : []);
  const client = {
    status: vi.fn(async () =>
      Promise.resolve({
        header: { memberId: 1n, clusterId: 1n, revision },
        leader: 1n,
        errors: alarms(),
        raftTerm: 1n,
        raftAppliedIndex: 1n,
        dbSize: size(),
        dbSizeInUse: size(),
        version: '3.5.30',
      }),
    ),
    memberList: async () => Promise.resolve({ members: [{ ID: 1n, name: 'node1', peerURLs: [] }] }),
    compact: async () => Promise.resolve({}),
    range: async () => Promise.resolve({ kvs: [] }),
    txn: async () => Promise.resolve({ succeeded: true, header: { revision: (revision += 1n) } }),
    alarm: async () => Promise.resolve({}),
    defragment,
  };
  return client as typeof client & EtcdClient;
}

it('makes room again after a compaction that was not over at the last defragmentation, though nothing is written', async () => {
  // What was deleted is free pages only once the compaction has come to its end.
  let size = 990_000n;
  const defragment = vi.fn(async () => {
    if (defragment.mock.calls.length >= 3) size = 10_000n;
    return Promise.resolve({});
  });
  const { maintenance } = start(
    1,
    memberOf(() => size, defragment),
  );
  await eventually('there is room', () => maintenance.space?.level === 'ok');
  expect(defragment).toHaveBeenCalledTimes(3);
});

it('keeps the lock of defragmentations until the new file is durable', async () => {
  const client = memberOf(
    () => 10_000n,
    async () => Promise.resolve({}),
  );
  const txn = vi.spyOn(client, 'txn');
  const sync = vi.fn(async () => Promise.resolve());
  const { maintenance } = start(1, client, undefined, undefined, {}, undefined, sync);
  await new Promise((resolve) => maintenance.requestDefragmentation(resolve));
  await eventually('the lock is released', () => txn.mock.calls.length === 2);
  expect(sync.mock.invocationCallOrder[0]).toBeLessThan(txn.mock.invocationCallOrder[1] ?? 0);
});

it('leaves a database alone that is large and holds nothing else', async () => {
  const defragment = vi.fn(async () => Promise.resolve({}));
  const client = memberOf(() => 750_000n, defragment);
  const { maintenance } = start(1, client);
  await eventually('it has looked often', () => client.status.mock.calls.length >= 200);
  expect(maintenance.space?.level).toBe('warn');
  expect(defragment).not.toHaveBeenCalled();
});

/** A member that is written to all the time. `hold` begins a backup, and returns its revision. */
function busyMember(size: bigint) {
  const state = { size, revision: 7n, compacted: 0n, looks: 0 };
  const kvs: object[] = [];
  const client = {
    // It never gets the lock of defragmentations.
    txn: async () => Promise.reject(new EtcdError('NOT_SENT', 'etcd Txn: not there')),
    status: async () => {
      state.looks += 1;
      return Promise.resolve({
        header: { memberId: 1n, clusterId: 1n, revision: (state.revision += 1n) },
        leader: 1n,
        raftTerm: 1n,
        raftAppliedIndex: 1n,
        dbSize: state.size,
        dbSizeInUse: state.size,
        errors: [],
      });
    },
    compact: async ({ revision }: { revision: bigint }) => Promise.resolve((state.compacted = revision)),
    range: async () => Promise.resolve({ kvs }),
  } as unknown as EtcdClient;
  const hold = () => {
    const revision = (state.revision += 1n);
    kvs.push({ key: Buffer.from('e/history/a'), modRevision: revision, createRevision: revision });
    return revision;
  };
  return { client, state, hold };
}

it('keeps the history of a backup that begins in a full cluster, until deleting needs the room', async () => {
  const { client, state, hold } = busyMember(920_000n);
  const held = hold();
  start(1, client);
  await eventually('it has looked often', () => state.looks >= 30 && state.compacted >= held);
  expect(state.compacted).toBe(held);
  state.size = 985_000n;
  await eventually('it has compacted', () => state.compacted > held);
});

it('does not keep it for ever', async () => {
  const { client, state, hold } = busyMember(920_000n);
  const held = hold();
  start(1, client, 20);
  await eventually('it has compacted', () => state.compacted > held);
});

it('drops the history of a backup during which the cluster becomes full', async () => {
  const { client, state, hold } = busyMember(800_000n);
  const held = hold();
  start(1, client);
  await eventually('it has looked often', () => state.looks >= 30 && state.compacted >= held);
  expect(state.compacted).toBe(held);
  state.size = 920_000n;
  await eventually('it has compacted', () => state.compacted > held);
});

it('keeps less history while much is written', async () => {
  const { client, state } = busyMember(100_000n);
  const { maintenance } = start(1, client, undefined, undefined, { history: 3_600_000, busyHistory: 1 });
  maintenance.noteWritten(15 * 1_024 * 1_024);
  await eventually('it has looked often', () => state.looks >= 30);
  expect(state.compacted).toBe(0n);
  const before = state.revision;
  maintenance.noteWritten(16 * 1_024 * 1_024);
  await eventually('it has compacted', () => state.compacted > 0n);
  expect(state.compacted).toBeLessThanOrEqual(before);
});

/** A member whose compaction has been running for 10 s. `isQuiet`: whether 20 further checks start no other. */
function compactingMember(size: bigint) {
  const { client, state } = busyMember(size);
  const clock = { now: 0 };
  const compactions = new Compactions(() => clock.now);
  compactions.take('compact tree index', {});
  clock.now = 10_000;
  const { maintenance } = start(1, client, undefined, compactions);
  return {
    clock,
    maintenance,
    finish: () => compactions.take('finished scheduled compaction', {}),
    compacts: async () => eventually('it has compacted', () => state.compacted > 0n),
    isQuiet: async () => {
      const looks = state.looks + 20;
      await eventually('it has looked often', () => state.looks >= looks);
      return state.compacted === 0n;
    },
  };
}

it.each(['ends', 'is overdue'])(
  'compacts when space is short as soon as the last compaction %s',
  async (how) => {
    const { clock, finish, compacts, isQuiet } = compactingMember(800_000n);
    expect(await isQuiet()).toBe(true);
    if (how === 'ends') finish();
    else clock.now += 1_800_000;
    await compacts();
  },
);

it.each(['time', 'writing'])('rests after a long compaction, until enough %s', async (what) => {
  const { clock, maintenance, finish, compacts, isQuiet } = compactingMember(100_000n);
  finish();
  expect(await isQuiet()).toBe(true);
  if (what === 'time') clock.now += 30_000;
  else maintenance.noteWritten(10_000);
  await compacts();
});

it('waits longer between compactions of a large database, unless much is being written', async () => {
  const mebibyte = 1_024 * 1_024;
  const { client, state } = busyMember(BigInt(40 * mebibyte));
  let now = 0;
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => now);
  onTestFinished(() => clock.mockRestore());
  const timing = { compaction: 30_000, history: 0, defragmentation: Infinity };
  const { maintenance } = start(1, client, undefined, undefined, timing, 8_192 * mebibyte);
  const compactsAt = async (time: number) => {
    const [before, looks] = [state.compacted, state.looks + 5];
    now = time;
    await vi.waitUntil(() => state.looks >= looks, 30_000);
    return state.compacted > before;
  };
  expect([await compactsAt(1), await compactsAt(170_000), await compactsAt(190_000)]).toEqual([
    true,
    false,
    true,
  ]);
  // A flood that has ended is no reason to hurry.
  maintenance.noteWritten(4 * mebibyte);
  expect([await compactsAt(210_000), await compactsAt(230_000)]).toEqual([false, false]);
  maintenance.noteWritten(mebibyte);
  expect(await compactsAt(240_000)).toBe(true);
});
