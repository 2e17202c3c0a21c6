import { existsSync } from 'node:fs';
import { link, rename } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import { crashDamage } from '../../src/node/repair/crash-damage.js';
import { MemberCopy } from '../../src/storage/etcd-files/member-copy.js';
import { EngineCluster } from '../testkit/etcd/engine-cluster.js';
import { get, putSurely } from '../testkit/etcd/etcd-keys.js';
import { failFolderSync, traceCalls } from '../testkit/server/failing-disk.js';
import { surely } from './surely.js';

/** Starts a node under strace. `steps` lists etcd's starts, its renames in the database's folder, and the node's syncs of it. */
async function startTraced(cluster: EngineCluster, id: string) {
  const lines = await traceCalls(process.pid, 'execve,fsync,/^rename');
  const folder = join(cluster.nodeFolder(id), 'etcd/member/snap');
  const stepOf = (line: string): string | undefined => {
    if (line.includes('execve(') && line.includes('"--data-dir"')) return 'start';
    if (/rename.*snap\/(db|[\da-f]+\.snap\.db)"[^"]*$/.test(line)) return 'rename';
    const [, thread] = /^\[pid +(\d+)] fsync\(/.exec(line) ?? [];
    return line.includes(`<${folder}>`) && existsSync(`/proc/self/task/${thread}`) ? 'sync' : undefined;
  };
  const engine = await cluster.startNode(id);
  await engine.whenServing();
  const steps = () =>
    lines()
      .flatMap((line) => stepOf(line) ?? [])
      .join(' ');
  return { engine, steps };
}

it('syncs the folder before etcd starts, and after a defragmentation that somebody else has requested', async () => {
  const cluster = await EngineCluster.start(1);
  await cluster.closeNode('node1');
  const { engine, steps } = await startTraced(cluster, 'node1');
  await expect.poll(steps).toMatch(/^sync start/);
  await engine.client.defragment({ deadline: 30_000 });
  await expect.poll(steps).toMatch(/rename sync$/);
});

it("syncs the folder after the leader's copy has replaced the database", async () => {
  const cluster = await EngineCluster.start(3);
  await cluster.closeNode('node3');
  const { client } = cluster.get('node1');
  // More than the leader keeps in memory.
  for (let round = 0; round < 16; round += 1)
    await Promise.all(Array.from({ length: 100 }, async (_, i) => putSurely(client, `k${i}`, `${round}`)));
  const { engine, steps } = await startTraced(cluster, 'node3');
  expect(await surely(() => get(engine.client, 'k0'))).toBe('15');
  await expect.poll(steps).toMatch(/rename( sync)* rename( sync)+$/);
  expect(steps().split('rename').slice(1).join().match(/sync/g)).toHaveLength(2);
});

it('counts a defragmentation as failed, and stops etcd, until the folder can be synced', async () => {
  const cluster = await EngineCluster.start(1, { maintenance: { poll: 100, defragmentation: 0 } });
  const engine = cluster.get('node1');
  await putSurely(engine.client, 'key', 'value');
  const mend = await failFolderSync(process.pid, join(cluster.nodeFolder('node1'), 'etcd/member/snap'));
  expect(await new Promise((resolve) => engine.maintenance.requestDefragmentation(resolve))).toBeInstanceOf(
    Error,
  );
  await eventually(
    'no etcd starts',
    () => engine.state.name === 'restarting' && engine.state.reason.includes('EIO'),
  );
  await mend();
  await eventually('etcd runs again', () => engine.state.name === 'running');
  expect(await surely(() => get(engine.client, 'key'))).toBe('value');
});

it('asks for a repair, and still has every write, if a power cut brings back the old file', async () => {
  const cluster = await EngineCluster.start(1, { tuning: { snapshotCount: 10 } });
  const { client } = cluster.get('node1');
  const data = join(cluster.nodeFolder('node1'), 'etcd');
  const [database, old] = [join(data, 'member/snap/db'), join(cluster.folder, 'old')];
  await link(database, old);
  await client.defragment({ deadline: 30_000 });
  for (let i = 0; i < 30; i += 1) await putSurely(client, `k${i}`, 'value');
  await cluster.closeNode('node1');
  await rename(old, database);

  const copy = await MemberCopy.open(data);
  onTestFinished(async () => copy.close());
  expect(copy.table.count({ key: Buffer.from('k'), rangeEnd: Buffer.from('l') })).toBe(30);
  const [, status, reason = ''] =
    /exit status (\d+): (.*)/.exec(String(await cluster.refusal('node1'))) ?? [];
  expect(crashDamage({ status: Number(status), signal: null, reason }, true)).toBeDefined();
});
