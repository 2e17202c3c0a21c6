import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import { freePorts } from '../../harness/free-port.js';
import {
  AlarmRequest_AlarmAction,
  AlarmType,
} from '../../src/cluster/etcd-client/api/etcdserverpb/rpc_pb.js';
import type { KeyValue } from '../../src/cluster/etcd-client/api/mvccpb/kv_pb.js';
import type { EtcdClient } from '../../src/cluster/etcd-client/etcd-client.js';
import { prefixRange } from '../../src/cluster/etcd-client/prefix-range.js';
import { put } from '../../src/cluster/etcd-client/txn-operations.js';
import { BoltFile } from '../../src/storage/etcd-files/bolt-file.js';
import { MemberCopy } from '../../src/storage/etcd-files/member-copy.js';
import { readMemberLog } from '../../src/storage/etcd-files/member-files.js';
import { Keyspace } from '../../src/storage/etcd/keyspace.js';
import { encodeBatch } from '../../src/storage/etcd/txn-codec.js';
import type { Commit, Write } from '../../src/storage/kv/store.js';
import { storedCluster } from '../../src/node/survivor/stored-cluster.js';
import { EngineCluster } from '../testkit/etcd/engine-cluster.js';
import { itLong } from '../testkit/runner/how-often.js';

const call = { deadline: 30_000 };
const keyspace = new Keyspace('d/');
const key = (number: number) => Buffer.from(String(number).padStart(3, '0'));
const plain = (entries: readonly KeyValue[]) =>
  entries.map((entry) => ({
    ...entry,
    key: String(Buffer.from(entry.key)),
    value: String(Buffer.from(entry.value)),
  }));

/** Puts of all sizes, deletions, and checks that hold and fail, also of a key that the same batch writes. */
async function write(client: EtcdClient, from: number, to: number): Promise<void> {
  for (let i = from; i < to; i += 1) {
    const at = (i * 7) % 40;
    const value = Buffer.alloc([0, 10, 900, 20_000][i % 4] ?? 0, String(i));
    const change: Write =
      i % 9 === 0
        ? { type: 'deleteRange', start: key(at), end: key(at + 3) }
        : { type: 'put', key: key(at), value };
    const [known] = (await client.range({ key: keyspace.toEtcd(key(at)) }, call)).kvs;
    const revision = known && i % 3 > 0 ? Number(known.modRevision) : null;
    const commits: Commit[] = [
      { checks: i % 5 === 0 ? [{ key: key(at), revision }] : [], writes: [change] },
      { checks: [{ key: key(at), revision }], writes: [{ type: 'put', key: key(100 + i), value }] },
    ];
    await client.txnBytes(encodeBatch(commits, keyspace, i), call);
  }
}

async function open(folder: string): Promise<MemberCopy> {
  const copy = await MemberCopy.open(folder);
  onTestFinished(() => copy.close());
  return copy;
}

it("a copy has exactly etcd's keys and revisions, however far the database lags behind the log", async () => {
  const cluster = await EngineCluster.start(1, {
    maintenance: { poll: 600_000 },
    tuning: { snapshotCount: 50 },
  });
  const folder = join(cluster.nodeFolder('node1'), 'etcd');
  const database = join(folder, 'member', 'snap', 'db');
  await write(cluster.get('node1').client, 1, 60);
  await cluster.closeNode('node1');
  const early = await readFile(database);
  const file = await BoltFile.open(database);
  onTestFinished(() => file.close());
  expect(await file.hasChanged()).toBe(false);

  const engine = await cluster.startNode('node1');
  await engine.whenServing();
  await engine.maintenance.close();
  const { client } = engine;
  await write(client, 60, 120);
  await client.compact({ revision: 80n, physical: true }, call);
  await client.memberAdd(
    { peerURLs: [`http://127.0.0.1:${(await freePorts(1)).join()}`], isLearner: true },
    call,
  );
  const { ACTIVATE, DEACTIVATE } = AlarmRequest_AlarmAction;
  for (const alarm of [AlarmType.NOSPACE, AlarmType.CORRUPT]) {
    await client.alarm({ action: ACTIVATE, memberID: 1n, alarm }, call);
    await expect(client.txn({ success: [put('d/refused', '')] }, call)).rejects.toThrow();
    const deletion: Commit = { checks: [], writes: [{ type: 'delete', key: key(100 + alarm) }] };
    await client.txnBytes(encodeBatch([deletion], keyspace, 120), call).catch(() => undefined);
    await client.alarm({ action: DEACTIVATE, memberID: 1n, alarm }, call);
  }
  await write(client, 120, 130);
  const { kvs, header } = await client.range(keyspace.all, call);
  await cluster.closeNode('node1');
  expect(await file.hasChanged()).toBe(true);

  const late = await readFile(database);
  for (const content of [late, early]) {
    await writeFile(database, content);
    const copy = await open(folder);
    expect(plain(copy.table.range(keyspace.all))).toEqual(plain(kvs));
    expect(await copy.count({ start: key(0), end: key(999) })).toBe(kvs.length);
    expect(copy.revision).toBe(Number(header?.revision));
    expect(copy.log).toMatchObject({ clusterId: header?.clusterId.toString(16), lastWriteTime: 129 });
    expect(copy.members.size).toBe(content === late ? 2 : 1);
  }
  // A snapshot that was received, but not renamed yet.
  const { index } = (await readMemberLog(folder)).snapshot;
  await writeFile(join(database, '..', `${index.toString(16).padStart(16, '0')}.snap.db`), late);
  expect((await open(folder)).members.size).toBe(2);

  await writeFile(database, Buffer.from(late).fill(1, 65_536));
  await expect(open(folder)).rejects.toThrow("etcd's database is damaged");
});

it('a copy has the writes that its member does not know to be committed', async () => {
  const cluster = await EngineCluster.start(2, { tuning: { election: 2_000 } });
  const leader = await cluster.leader();
  const folder = join(cluster.nodeFolder(leader), 'etcd');
  const { client } = cluster.get(leader);
  await write(client, 1, 2);
  process.kill(cluster.pid(leader === 'node1' ? 'node2' : 'node1'), 'SIGSTOP');
  const last: Commit = { checks: [], writes: [{ type: 'put', key: key(999), value: key(1) }] };
  client.txnBytes(encodeBatch([last], keyspace, 42), call).catch(() => undefined);
  let copy: MemberCopy | undefined;
  await eventually('the write is in the log', async () => {
    copy = await open(folder).catch(() => undefined);
    return copy?.log.lastWriteTime === 42;
  });
  expect((await client.range({ ...prefixRange('d/999'), serializable: true }, call)).kvs).toEqual([]);
  expect((await copy?.read([{ key: key(999) }]))?.results).toMatchObject([[{ value: key(1) }]]);
});

itLong(
  "a copy is exact after the leader's snapshot, has its new addresses, and is never torn by writes",
  async () => {
    const cluster = await EngineCluster.start(3, {
      maintenance: { poll: 600_000 },
      tuning: { snapshotCount: 50, election: 3_000 },
    });
    const leader = await cluster.leader();
    const behind = leader === 'node1' ? 'node2' : 'node1';
    const folder = join(cluster.nodeFolder(behind), 'etcd');
    const { client } = cluster.get(leader);
    await write(client, 1, 5);
    await cluster.closeNode(behind);
    // More entries than the leader keeps.
    for (let round = 0; round < 13; round += 1)
      await Promise.all(
        Array.from({ length: 100 }, async (_, i) =>
          client.txn({ success: [put(`d/x${i}`, String(round))] }, call),
        ),
      );
    await (await cluster.startNode(behind)).whenServing();
    const catchUp = async () =>
      eventually('the member has caught up', async () =>
        cluster
          .get(behind)
          .client.range(keyspace.all, call)
          .then(
            () => true,
            () => false,
          ),
      );
    await catchUp();
    const log = await readMemberLog(folder);
    expect(() => [...log.requestsAfter(0)]).toThrow('there is a gap');

    const copies: MemberCopy[] = [];
    const read = async () =>
      open(folder).then(
        (copy) => copies.push(copy),
        (error: unknown) => expect(error).toMatchObject({ code: 'UNAVAILABLE' }),
      );
    for (let i = 5; i < 45; i += 10) await Promise.all([write(client, i, i + 10), read()]);
    await eventually('the member rests', async () => typeof (await read()) === 'number');
    for (const copy of copies) {
      const { kvs } = await client.range({ ...keyspace.all, revision: BigInt(copy.revision) }, call);
      expect(plain(copy.table.range(keyspace.all))).toEqual(plain(kvs));
    }
    const [from, to] = (await freePorts(2)).map((port) => `127.0.0.1:${port}`);
    let ID = 0n;
    await eventually('a member is added', async () => {
      const added = await client
        .memberAdd({ peerURLs: [`http://${from}`], isLearner: true }, call)
        .catch(() => undefined);
      ID = added?.member?.ID ?? 0n;
      return ID > 0n;
    });
    await client.memberUpdate({ ID, peerURLs: [`http://${to}`] }, call);
    await catchUp();
    await cluster.closeNode(behind);
    const last = await open(folder);
    expect(last.log.lastWriteTime).toBe(44);
    expect(storedCluster(last, () => [], {}).members.map(({ address }) => address)).toContain(to);
  },
  120_000,
);
