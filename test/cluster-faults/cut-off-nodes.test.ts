import { dirname } from 'node:path';
import { Code } from '@connectrpc/connect';
import { expect, it, onTestFinished } from 'vitest';
import { fetchMetrics } from '../../harness/metrics.js';
import { eventually } from '../../harness/deadline.js';
import { openLocalEtcd } from '../../src/operations/operator/local-etcd.js';
import { untilAvailable } from '../testkit/client/until-available.js';
import { Load } from '../testkit/cluster/load.js';
import { TestCluster, type TestNode } from '../testkit/cluster/test-cluster.js';
import { shared } from '../testkit/lifetime.js';
import { itLong } from '../testkit/runner/how-often.js';

const five = shared(() => TestCluster.start(5, {}, false));

/** A call through a node alone: how it ended and how long that took. */
async function sendThrough(node: TestNode, caller: object, clientMessageId: string) {
  const target = { case: 'username' as const, value: 'c0b' };
  const begin = performance.now();
  const request = { target, text: `through ${node.id} ${clientMessageId}`, clientMessageId };
  const code = await node.client.messages.sendMessage(request, { ...caller, timeoutMs: 10_000 }).then(
    () => 'stored',
    (error: unknown) => Code[(error as { code: number }).code],
  );
  return { code, time: performance.now() - begin };
}

async function readThrough(node: TestNode, caller: object) {
  const target = { case: 'username' as const, value: 'c0b' };
  const begin = performance.now();
  const code = await node.client.messages.listMessages({ target }, { ...caller, timeoutMs: 10_000 }).then(
    () => 'read',
    (error: unknown) => Code[(error as { code: number }).code],
  );
  return { code, time: performance.now() - begin };
}

it('refuses on the side that is cut off, and goes on on the other, the leader among them (G9)', async () => {
  const cluster = five();
  const load = await Load.start(cluster.nodes, 'c');
  await cluster.healthy(load.caller);
  // A follower first, then the leader.
  for (const beside of [1, 0]) {
    const number = ((await cluster.leader(load.caller)) + beside) % 5;
    const node = cluster.node(number);
    load.useToo(node);
    const failures = load.failures;
    await load.amid(() => cluster.network.isolate(number));
    // Its clients are still connected to it.
    await eventually(`${node.id} refuses`, async () => {
      const sent = await sendThrough(node, load.caller, `cut-${beside}`);
      expect(sent.time).toBeLessThan(5_500);
      return sent.code === 'Unavailable';
    });
    const read = await readThrough(node, load.caller);
    expect(read.code).toBe('Unavailable');
    expect(read.time).toBeLessThan(5_500);
    await load.progress();
    // Some had to go elsewhere: the fault met those who were writing.
    expect(load.failures).toBeGreaterThan(failures);
    cluster.network.heal(number);
    await cluster.healthy(load.caller);
    // The others may elect a leader when it comes back.
    await eventually(`${node.id} stores again`, async () => {
      return (await sendThrough(node, load.caller, `healed-${beside}`)).code === 'stored';
    });
  }
  await load.stop();
  for (const node of cluster.nodes) await untilAvailable(() => load.verify(node, [/^through /]));
}, 400_000);

itLong(
  'ends idle streams on a node that is cut off, before their next heartbeat is due (G9, G11)',
  async () => {
    const cluster = five();
    const load = await Load.start(cluster.nodes, 'i');
    await load.stop();
    await cluster.healthy(load.caller);
    const node = cluster.node(((await cluster.leader(load.caller)) + 1) % 5);
    const follow = async () => {
      let heartbeats = 0;
      for await (const { event } of node.client.messages.subscribe(
        {},
        { ...load.caller, timeoutMs: 24_000 },
      )) {
        // The second heartbeat says that the stream has caught up.
        if (event.case === 'heartbeat' && (heartbeats += 1) === 2) cluster.network.isolate(node.number);
      }
    };
    await expect(follow()).rejects.toMatchObject({ code: Code.Unavailable });
    cluster.network.heal(node.number);
    await cluster.healthy(load.caller);
  },
  400_000,
);

itLong(
  'bears a leader and a follower that are paused, and takes them back when they go on',
  async () => {
    const cluster = five();
    const load = await Load.start(cluster.nodes, 'p');
    await cluster.healthy(load.caller);
    const leader = await cluster.leader(load.caller);
    const paused = [cluster.node(leader), cluster.node((leader + 2) % 5)];
    load.useToo(cluster.node(leader));
    const failures = load.failures;
    await load.amid(() => {
      for (const node of paused) node.pause();
    });
    await load.progress();
    expect(load.failures).toBeGreaterThan(failures);
    const [other] = cluster.others(...paused.map(({ number }) => number));
    const status = await untilAvailable(async () => other?.client.cluster.getStatus({}, load.caller));
    expect(status?.faultsToleratedNow).toBe(0);
    expect(status?.faultsToleratedMax).toBe(2);
    for (const node of paused) node.resume();
    await cluster.healthy(load.caller);
    await load.progress();
    await load.stop();
    for (const node of cluster.nodes) await untilAvailable(() => load.verify(node));
  },
  400_000,
);

/** How many nodes hand their commits to this one. */
async function givers(node: TestNode): Promise<number> {
  const metrics = await (await fetchMetrics(node.webAddress)).text();
  return Number(/^holdfast_calls_running\{method="Commit"\} (\d+)/m.exec(metrics)?.[1] ?? 0);
}

/** How many commits and operations of a node have got no answer. It looks up what became of them, so its clients may notice nothing. */
async function unanswered(node: TestNode): Promise<number> {
  const metrics = await (await fetchMetrics(node.webAddress)).text();
  const counts = metrics.matchAll(
    /^holdfast_(?:commits|forwarded_operations)_total\{outcome="unknown"\} (\d+)/gm,
  );
  return [...counts].reduce((sum, [, count]) => sum + Number(count), 0);
}

/** The node that leads, once all others hand it their commits, and one of these. */
async function commitsThrough(cluster: TestCluster, load: Load) {
  let leader = 0;
  await eventually('all commit through one node', async () => {
    leader = await cluster.leader(load.caller);
    return (await givers(cluster.node(leader))) === 4;
  });
  return { leader, follower: cluster.node((leader + 1) % 5) };
}

/** Raft's term, which each election raises. */
async function termOf({ dataFolder, id }: TestNode): Promise<bigint> {
  const { client, close } = await openLocalEtcd(dirname(dataFolder), id);
  try {
    return (await client.status({ deadline: 30_000 })).raftTerm;
  } finally {
    await close();
  }
}

itLong(
  "goes on while the program of the leader's node stands still and its member leads",
  async () => {
    const cluster = five();
    const load = await Load.start(cluster.nodes, 's');
    await cluster.healthy(load.caller);
    const begin = performance.now();
    // An election would help, and a busy machine can cause one. Such a round proves nothing, so another one follows.
    for (let round = 1; ; round += 1) {
      const term = await termOf(cluster.node(0));
      const { leader, follower } = await commitsThrough(cluster, load);
      const isSameTerm = async () => (await termOf(cluster.node(0))) === term;
      load.useToo(follower);
      const before = await unanswered(follower);
      onTestFinished(() => cluster.node(leader).signal('SIGCONT'));
      await load.amid(() => cluster.node(leader).signal('SIGSTOP'));
      await load.progress();
      await eventually(
        'it has met those who were writing',
        async () => (await unanswered(follower)) > before || !(await isSameTerm()),
      );
      cluster.node(leader).signal('SIGCONT');
      // What it had taken before, it may commit now.
      await cluster.healthy(load.caller);
      if (await isSameTerm()) break;
      expect(round, 'rounds with an election').toBeLessThan(3);
    }
    await load.progress();
    await load.stop();
    for (const node of cluster.nodes) await untilAvailable(() => load.verify(node));
    console.log(`longest time without an acknowledged send: ${Math.round(load.longestGap(begin))} ms`);
  },
  400_000,
);

itLong(
  "loses and doubles nothing when the answers of the leader's node no longer arrive",
  async () => {
    const cluster = five();
    const load = await Load.start(cluster.nodes, 'a');
    await cluster.healthy(load.caller);
    await commitsThrough(cluster, load);
    const { network } = cluster;
    let lost = 0;
    for (let round = 0; round < 3; round += 1) {
      // The round before may have ended with an election.
      const leader = await cluster.leader(load.caller);
      const follower = cluster.node((leader + 1) % 5);
      const before = await unanswered(follower);
      load.useToo(follower);
      const held = network.held(leader, follower.number);
      await load.amid(() => network.block(leader, follower.number));
      await load.progress();
      await expect.poll(() => network.held(leader, follower.number)).toBeGreaterThan(held);
      network.unblock(leader, follower.number);
      await cluster.healthy(load.caller);
      lost += (await unanswered(follower)) - before;
    }
    expect(lost).toBeGreaterThan(0);
    await load.stop();
    for (const node of cluster.nodes) await untilAvailable(() => load.verify(node));
  },
  400_000,
);
