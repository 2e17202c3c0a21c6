import { readFile, readdir, utimes, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { create } from '@bufbuild/protobuf';
import { expect, it, onTestFinished, vi } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import { ForwardedCommitSchema } from '../../src/api/holdfast/internal/v1/node_pb.js';
import { ErasureLedger } from '../../src/node/erasure/erasure-ledger.js';
import { MemberErasure } from '../../src/node/erasure/member-erasure.js';
import { MemberFolder } from '../../src/node/erasure/member-folder.js';
import { decodeCommit, encodeCommit } from '../../src/node/forwarding/forwarded-commits.js';
import { checkMemberFiles } from '../../src/storage/etcd-files/file-check.js';
import { salvageMember } from '../../src/storage/etcd-files/salvage.js';
import { dataPrefix } from '../../src/storage/etcd/etcd-store.js';
import { Keyspace } from '../../src/storage/etcd/keyspace.js';
import { encodeBatch, nothingDeletedKey } from '../../src/storage/etcd/txn-codec.js';
import { put, range, remove } from '../../src/storage/kv/contract/fixture.js';
import type { Write } from '../../src/storage/kv/store.js';
import { EngineCluster } from '../testkit/etcd/engine-cluster.js';
import { get } from '../testkit/etcd/etcd-keys.js';
import { itLong } from '../testkit/runner/how-often.js';
import { surely } from './surely.js';

const hour = 3_600_000;
const day = 24 * hour;
const maintenance = { poll: 50, compaction: 50, history: 100, defragmentation: 50 };
const pace = { first: 0, poll: 30, paddingBytes: 262_144, paddingPause: 1 };

/** Engines with their erasure, and a clock that the test moves. */
async function startNodes(count: number) {
  const cluster = await EngineCluster.start(count, { maintenance, tuning: { snapshotCount: 100 } });
  const clock = { now: Date.now() };
  const others = [{ id: 'other', diskFreeBytes: 0n }];
  const erasures = new Map<string, MemberErasure>();
  const runs = new Map<string, number>();
  const startErasure = (nodeId: string) => {
    const erasure = new MemberErasure({
      nodeId,
      engine: cluster.get(nodeId),
      now: () => clock.now,
      logger: cluster.log,
      pace,
      others: () => others,
      jobObserver: { onStart: vi.fn(), onRun: () => void runs.set(nodeId, (runs.get(nodeId) ?? 0) + 1) },
    });
    erasures.set(nodeId, erasure);
    onTestFinished(async () => erasure.close());
    erasure.start();
  };
  const nextChecks = async () => {
    const before = new Map(runs);
    const hasRun = (id: string) => (runs.get(id) ?? 0) >= (before.get(id) ?? 0) + 3;
    await eventually('the nodes have checked', () => [...cluster.engines.keys()].every(hasRun));
  };
  for (const id of cluster.engines.keys()) startErasure(id);
  await nextChecks();
  const dataOf = (id: string) => join(cluster.nodeFolder(id), 'etcd');
  return {
    cluster,
    clock,
    others,
    nextChecks,
    dataOf,
    conditions: () => erasures.get('node1')?.conditions.map(({ message }) => message),
    pending: async (id: string) => (await ErasureLedger.read(cluster.nodeFolder(id))).record,
    /** As if another node had forwarded it. */
    commit: async (...writes: Write[]) => {
      const commit = decodeCommit(create(ForwardedCommitSchema, encodeCommit(1, 0, { checks: [], writes })));
      const request = encodeBatch([commit], new Keyspace(dataPrefix));
      await surely(async () => cluster.get('node1').client.txnBytes(request, { deadline: 5_000 }));
    },
    has: async (id: string, part: 'snap' | 'wal', text: string) => {
      const folder = join(dataOf(id), 'member', part);
      for (const name of await readdir(folder))
        if ((await readFile(join(folder, name)).catch(() => Buffer.of())).includes(text)) return true;
      return false;
    },
    stop: async (id: string) => {
      await erasures.get(id)?.close();
      await cluster.closeNode(id);
    },
    start: async (id: string) => {
      await (await cluster.startNode(id)).whenServing();
      startErasure(id);
    },
  };
}

it('erases the database of every member within a day, across absences and restarts (G8)', async () => {
  const { cluster, clock, commit, has, pending, nextChecks, start, stop, conditions } = await startNodes(3);
  const ids = [...cluster.engines.keys()];
  const allErased = async () => {
    for (const id of ids)
      await eventually(`${id} has erased`, async () => (await pending(id)).database.length === 0);
  };
  // So large that etcd does not reuse all of its pages by chance.
  await commit(put('a', 'SECRET'.repeat(50_000)), put('b', 'KEPT'));
  // A new member erases once, so that the next erasure has only the deletion as its cause.
  clock.now += 21 * hour;
  await allErased();
  await stop('node3');
  await commit({ ...put('a', 'deleted'), erase: true });
  await nextChecks();
  await start('node3');
  await eventually('it knows', async () => (await pending('node3')).database.length > 0);
  clock.now += 12 * hour;
  await stop('node2');
  await start('node2');
  await nextChecks();
  for (const id of ids) expect(await has(id, 'snap', 'SECRET')).toBe(true);
  clock.now += 11 * hour;
  await allErased();
  for (const id of ids) expect(await has(id, 'snap', 'SECRET')).toBe(false);
  for (const id of ids) expect(await has(id, 'snap', 'KEPT')).toBe(true);

  await commit(remove('b'));
  await nextChecks();
  await stop('node2');
  await stop('node3');
  await eventually(
    'it has no leader',
    async () => (await cluster.get('node1').status()).member?.hasLeader === false,
  );
  expect(conditions()).toEqual([]);
  clock.now += day;
  await nextChecks();
  expect(conditions()).toEqual([
    "Deleted data is still in etcd's database on node1, because the node cannot reach a majority.",
  ]);
});

it('notices only real deletions, and says what keeps it from erasing', async () => {
  const { cluster, clock, others, commit, nextChecks, conditions, dataOf, has } = await startNodes(1);
  const { client } = cluster.get('node1');
  const noticed = async (...writes: Write[]) => {
    const read = async () =>
      (await client.range({ key: nothingDeletedKey }, { deadline: 5_000 })).kvs[0]?.modRevision;
    await eventually('the key is back', async () => (await read()) !== undefined);
    const before = await read();
    await commit(...writes);
    return (await read()) !== before;
  };
  expect(await noticed(put('a', ''), put('b', ''), { ...put('c', ''), erase: true }, remove('x'))).toBe(
    false,
  );
  expect(await noticed(put('a', 'replaced'))).toBe(false);
  expect(await noticed(remove('a'), remove('x'))).toBe(true);
  expect(await noticed({ ...put('b', ''), erase: true })).toBe(true);
  expect(await noticed({ type: 'deleteRange', ...range('c', 'd') })).toBe(true);
  await nextChecks();

  const overdue = async (text: string) => eventually(text, () => conditions()?.[0]?.includes(text) === true);
  const free = vi.spyOn(MemberFolder.prototype, 'freeBytes').mockResolvedValue(1_000_000);
  onTestFinished(() => free.mockRestore());
  const defragment = vi.spyOn(client, 'defragment').mockRejectedValue(new Error('input/output error'));
  const padding = vi.spyOn(client, 'txnBytes');
  clock.now += 7 * day;
  await overdue('database and log on node1, because the disk has no space');
  others[0] = { id: 'other', diskFreeBytes: 1_000_000n };
  free.mockResolvedValue(2 ** 40);
  await overdue('because defragmentation is failing');
  await nextChecks();
  expect(defragment).toHaveBeenCalledOnce();
  defragment.mockRestore();
  clock.now += hour;
  await overdue("etcd's log on node1, because other has less than 512 MiB");
  expect(padding).not.toHaveBeenCalled();
  padding.mockResolvedValue(Buffer.of());
  others.pop();
  clock.now += hour;
  await overdue('because etcd has not purged');
  const listing = vi.spyOn(MemberFolder.prototype, 'logFiles').mockRejectedValue(new Error('EACCES'));
  await overdue("because etcd's files or erasure.json cannot be read");
  listing.mockRestore();

  const member = join(dataOf('node1'), 'member');
  await writeFile(join(member, 'snap', 'tmp456'), 'BEING RECEIVED');
  for (const name of ['snap/tmp123', 'wal/0000000000000000-0000000000000000.wal.broken']) {
    await writeFile(join(member, name), 'ABANDONED');
    await utimes(join(member, name), 0, 0);
  }
  await nextChecks();
  expect([await has('node1', 'snap', 'ABANDONED'), await has('node1', 'wal', 'ABANDONED')]).toEqual([
    false,
    false,
  ]);
  expect(await has('node1', 'snap', 'BEING RECEIVED')).toBe(true);
});

// etcd purges only every 30 s.
itLong(
  'erases the log of every member within a week, with padding that changes nothing (G8)',
  async () => {
    const { cluster, clock, commit, has, pending, nextChecks, start, stop, dataOf } = await startNodes(3);
    const status = async () => (await cluster.get('node1').status()).member;
    const erased = async (id: string, place: 'database' | 'log') =>
      eventually(`${id} has erased`, async () => (await pending(id))[place].length === 0, 90_000);
    await commit(put('a', 'SECRET'), put('b', 'KEPT'));
    await commit(remove('a'));
    await nextChecks();
    clock.now += day;
    for (const id of cluster.engines.keys()) await erased(id, 'database');
    await stop('node3');
    await nextChecks();
    expect(await has('node1', 'wal', 'SECRET')).toBe(true);
    const before = await status();
    clock.now += 4 * day;
    for (const id of ['node1', 'node2']) await erased(id, 'log');
    expect(await status()).toMatchObject({ revision: before?.revision, sizeBytes: before?.sizeBytes });
    await start('node3');
    await erased('node3', 'log');
    for (const id of cluster.engines.keys()) expect(await has(id, 'wal', 'SECRET')).toBe(false);

    // The leader's copy has replaced the database of node3.
    clock.now += day;
    await erased('node3', 'database');
    await nextChecks();
    const { client } = cluster.get('node1');
    const padding = vi.spyOn(client, 'txnBytes');
    clock.now += 30 * day;
    await nextChecks();
    expect(padding).not.toHaveBeenCalled();
    expect(await get(client, `${dataPrefix}b`)).toBe('KEPT');

    await stop('node2');
    expect((await checkMemberFiles(dataOf('node2'))).damage).toBeUndefined();
    const salvage = await salvageMember(dataOf('node2'), { suspectsValues: false });
    expect(salvage?.basis).toBe('database-and-log');
    await salvage?.copy.close();
  },
  240_000,
);
