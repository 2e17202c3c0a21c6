import { readdir } from 'node:fs/promises';
import { join as joinPath } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { fetchMetrics } from '../../harness/metrics.js';
import { eventually } from '../../harness/deadline.js';
import { NodeHealth } from '../../src/api/holdfast/v1/cluster_pb.js';
import {
  AlarmRequest_AlarmAction,
  AlarmType,
} from '../../src/cluster/etcd-client/api/etcdserverpb/rpc_pb.js';
import { EtcdClient } from '../../src/cluster/etcd-client/etcd-client.js';
import { noteDiverged } from '../../src/cluster/etcd-supervisor/diverged-members.js';
import { memberStatus } from '../../src/cluster/etcd-supervisor/member-status.js';
import { findMembers } from '../../src/cluster/etcd-supervisor/orphan.js';
import { SocketAddress } from '../../src/cluster/etcd-supervisor/socket-address.js';
import { CommandLine } from '../testkit/cli/command-line.js';
import { password, refusalOf } from '../testkit/client/api-client.js';
import { joinSurely } from '../testkit/client/patient-client.js';
import { TestCluster, type TestNode } from '../testkit/cluster/test-cluster.js';
import { shared } from '../testkit/lifetime.js';
import { itLong } from '../testkit/runner/how-often.js';
import { hangDisk } from '../testkit/server/failing-disk.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';
import { runningTime } from '../testkit/time/running-time.js';

const target = { case: 'username' as const, value: 'ann' };
const call = { deadline: 5_000 };

const sick = shared(async () => {
  const cluster = await TestCluster.start(3);
  const ann = await joinSurely(cluster.node(0).client, 'ann');
  await cluster.healthy(ann);
  return { cluster, ann };
});

/** A message through a node: how it was refused. */
async function send({ client }: TestNode, clientMessageId: string): Promise<string> {
  return refusalOf(
    client.messages.sendMessage({ target, text: 'x', clientMessageId }, { ...sick().ann, timeoutMs: 20_000 }),
  );
}

async function isReady({ webAddress }: TestNode): Promise<boolean> {
  return (await fetch(`${webAddress}/readyz`)).ok;
}

/** Of the member of a node, through the socket in its folder. */
async function memberOf({ dataFolder }: TestNode): Promise<EtcdClient> {
  const socket = await SocketAddress.open(dataFolder);
  const client = new EtcdClient(socket.target);
  onTestFinished(async () => {
    client.close();
    await socket.close();
  });
  return client;
}

/** What `holdfast status` says to somebody who asks a node. */
async function status({ address }: TestNode): Promise<string> {
  const shell = new CommandLine(joinPath(await temporaryFolder(), 'home'), address);
  expect(await shell.run(['login', 'ann'], `${password}\n`)).toMatchObject({ status: 0 });
  return (await shell.run(['status'])).out;
}

it('a node whose disk hangs is not ready, though nobody calls it; the others say so, and it comes back', async () => {
  const { cluster, ann } = sick();
  const leader = await cluster.leader(ann);
  const [well, hanging] = [cluster.node(leader), cluster.node((leader + 1) % 3)];
  const [pid = 0] = await findMembers(hanging.dataFolder, hanging.id);
  const answerAgain = await hangDisk(pid);
  // The member that hangs may have been elected just before.
  await expect.poll(() => send(well, 'while-it-hangs')).toBe('not refused');
  await eventually('it is not ready', async () => !(await isReady(hanging)), 10_000);
  const health = async () => {
    const { nodes } = await well.client.cluster.getStatus({}, ann);
    return nodes.find(({ id }) => id === hanging.id)?.health;
  };
  // On a busy machine, its answer to the other node can take more than a second. It counts as unreachable then.
  await expect.poll(health).toBe(NodeHealth.NO_QUORUM);
  const refusal = async () => expect(await send(hanging, 'refused')).toBe('Unavailable STORE_UNAVAILABLE');
  // G9: a node that knows of its state does not even wait for the store.
  expect(await runningTime(refusal)).toBeLessThan(1_000);
  await answerAgain();
  await eventually('it is ready again', () => isReady(hanging));
  await expect.poll(() => send(hanging, 'refused')).toBe('not refused');
});

itLong(
  'a node whose disk hangs while its member holds the lock of its database is not taken for unreachable',
  async () => {
    const { cluster, ann } = sick();
    await cluster.healthy(ann);
    const leader = await cluster.leader(ann);
    const [well, hanging] = [cluster.node(leader), cluster.node((leader + 1) % 3)];
    const [pid = 0] = await findMembers(hanging.dataFolder, hanging.id);
    const files = await readdir(hanging.dataFolder, { recursive: true });
    const database = joinPath(hanging.dataFolder, files.find((name) => name.endsWith('snap/db')) ?? '');
    const member = await memberOf(hanging);
    const answerAgain = await hangDisk(pid, database);
    await expect.poll(() => send(well, 'into-the-database')).toBe('not refused');
    await eventually('the member tells no status', async () =>
      memberStatus(member, { deadline: 1_000 }).then(
        () => false,
        () => true,
      ),
    );
    const health = async () =>
      (await well.client.cluster.getStatus({}, ann)).nodes.find(({ id }) => id === hanging.id)?.health;
    await expect.poll(health).toBe(NodeHealth.NO_QUORUM);
    await answerAgain();
    await cluster.healthy(ann);
  },
);

it("etcd's alarm CORRUPT shows: nothing is written, no node is ready, and calls may be tried again", async () => {
  const { cluster } = sick();
  const node = cluster.node(0);
  const member = await memberOf(node);
  const alarm = { alarm: AlarmType.CORRUPT, memberID: 0n };
  await member.alarm({ ...alarm, action: AlarmRequest_AlarmAction.ACTIVATE }, call);
  for (const each of cluster.nodes) {
    expect(await send(each, 'refused-by-all')).toBe('Unavailable STORE_UNAVAILABLE');
    await eventually(`${each.id} is not ready`, async () => !(await isReady(each)));
  }
  await member.alarm({ ...alarm, action: AlarmRequest_AlarmAction.DEACTIVATE }, call);
  await eventually('it is ready again', () => isReady(node));
  await expect.poll(() => send(node, 'refused-by-all')).toBe('not refused');
});

itLong(
  'a node that has stopped because its data differs is named by the others, until it is replaced',
  async () => {
    const { cluster } = sick();
    const [well, diverged] = [cluster.node(0), cluster.node(2)];
    const member = await memberOf(diverged);
    const { memberId } = await memberStatus(member, call);
    // As the node does by itself: test/etcd-supervisor/divergence.test.ts.
    await noteDiverged(member, memberId, call);
    await diverged.kill();
    const said = await status(well);
    expect(said).toMatch(/^node3 .* data differs/m);
    expect(said).toContain('The data on node3 differs from the other nodes');
    const metrics = async () => (await fetchMetrics(well.webAddress)).text();
    await eventually('the metrics tell', async () => /^holdfast_nodes_diverged 1$/m.test(await metrics()));
    await diverged.start();
    await eventually('nobody says so any more', async () => !(await status(well)).includes('differs'));
  },
);
