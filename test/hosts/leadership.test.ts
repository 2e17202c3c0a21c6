import { dirname } from 'node:path';
import { expect, it } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import { openLocalEtcd } from '../../src/operations/operator/local-etcd.js';
import { untilAvailable } from '../testkit/client/until-available.js';
import { Load } from '../testkit/cluster/load.js';
import { TestCluster, type TestNode } from '../testkit/cluster/test-cluster.js';
import { metricOf } from '../testkit/hosts/operator-view.js';
import { describeOnBed } from '../testkit/hosts/test-bed.js';
import { shared } from '../testkit/lifetime.js';

const slowly = { interval: 500, timeout: 90_000 };

/** One attempt, which fails if `from` does not lead. */
async function moveLeader(from: TestNode, to: TestNode): Promise<void> {
  const { client, close } = await openLocalEtcd(dirname(from.dataFolder), from.id);
  const call = { deadline: 3_000 };
  await client
    .memberList({}, call)
    .then(({ members }) => members.find(({ name }) => name === to.id)?.ID ?? 0n)
    .then(async (targetID) => client.moveLeader({ targetID }, call))
    .catch(() => undefined);
  await close();
}

async function transfers(node: TestNode, reason: string): Promise<number> {
  return metricOf(node, `holdfast_leader_transfers_total{reason="${reason}",outcome="moved"}`);
}

/** Makes the node the leader, also after elections on a busy machine, until it has handed over for this reason. */
async function leadUntilTransfer(nodes: readonly TestNode[], node: TestNode, reason: string): Promise<void> {
  const before = await transfers(node, reason);
  const hasMoved = async () => (await transfers(node, reason)) > before;
  for (let round = 1; !(await hasMoved()); round += 1) {
    expect(round, 'rounds without a transfer').toBeLessThan(12);
    for (const other of nodes) if (other !== node) await moveLeader(other, node);
    await eventually(`${node.id} hands over`, hasMoved, 20_000, 500).catch(() => undefined);
  }
}

/** Milliseconds: the longest time between two acknowledgements of one person that ends after `begin`. */
function longestPause({ acknowledged }: Load, begin: number): number {
  // They are listed person by person, so the step to the next person is negative.
  const pauses = acknowledged.map(({ at }, i) => at - Math.max(begin, acknowledged[i - 1]?.at ?? at));
  return Math.max(...pauses);
}

describeOnBed('a leader whose inbound Raft port is blocked', () => {
  const three = shared(async () => {
    const cluster = await TestCluster.onHosts(3, {}, { delay: 10 });
    await cluster.start();
    return cluster;
  });

  it.each(['drop', 'reject', 'close'] as const)(
    'pauses writing for less than 5 s, serves again, and does not keep the lead: %s',
    async (mode) => {
      const cluster = three();
      const { bed } = cluster.network;
      const load = await Load.start(cluster.nodes, mode, 2);
      await cluster.healthy(load.caller);
      const node = cluster.node(await cluster.leader(load.caller));
      const next = cluster.node((node.number + 1) % 3);
      const target = { case: 'username' as const, value: `${mode}0a` };
      const send = async ({ client }: TestNode, text: string) =>
        client.messages.sendMessage({ target, text, clientMessageId: text }, load.caller);
      await untilAvailable(() => send(next, 'before'));
      load.useToo(node);
      await load.amid(async () => bed.blockPort(node.host, node.raftPort, mode));
      const begin = performance.now();
      // The writers of `load` give up on a silent node. This one waits for its response.
      await send(node, 'during').catch(async () => untilAvailable(() => send(next, 'during')));
      const waited = performance.now() - begin;
      await load.progress(20);
      await load.stop();
      const pause = Math.max(waited, longestPause(load, begin));
      console.log(`${mode}: the longest pause was ${Math.round(pause)} ms`);
      expect(pause).toBeLessThan(5_000);

      await untilAvailable(() => load.verify(node));
      await leadUntilTransfer(cluster.nodes, node, 'blocked');
      expect(await metricOf(node, 'holdfast_raft_port_blocked')).toBe(1);
      await expect.poll(async () => (await fetch(`${node.webAddress}/readyz`)).status, slowly).toBe(503);
      for (const one of cluster.nodes) expect(await transfers(one, 'distance')).toBe(0);
      await bed.blockPort(node.host, node.raftPort, undefined);
      await expect.poll(async () => metricOf(node, 'holdfast_raft_port_blocked'), slowly).toBe(0);
    },
    400_000,
  );
});

describeOnBed('a leader far from the majority', () => {
  it('hands over to a near node while people write, and so does a leader that stops', async () => {
    const cluster = await TestCluster.onHosts(5);
    const far = cluster.node(0);
    const sites = [[far], cluster.others(0)].map((site) => site.map(({ host }) => host));
    await cluster.network.bed.delayBetween(sites, 50);
    await cluster.start();
    const load = await Load.start(cluster.nodes, 'far', 1);
    await leadUntilTransfer(cluster.nodes, far, 'distance');
    expect(far.log).toMatch(/leadership has moved to node[2-5]: it reaches a majority in \d+ ms/);
    await load.progress();

    // An election can come between finding the leader and stopping it.
    const stopLeader = async () => {
      await cluster.revive();
      await cluster.healthy(load.caller);
      const leader = cluster.node(await cluster.leader(load.caller));
      await leader.stop();
      return /leadership has moved to (\w+): this node is stopping/.exec(leader.log)?.[1];
    };
    expect((await stopLeader()) ?? (await stopLeader()) ?? (await stopLeader())).toMatch(/node[2-5]/);
    await load.progress();
    await load.stop();
    for (const node of cluster.nodes) if (node.pid !== 0) await untilAvailable(() => load.verify(node));
  }, 400_000);
});
