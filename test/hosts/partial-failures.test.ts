import { randomBytes } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { expect, it, onTestFinished } from 'vitest';
import { ServiceEdge } from '../../harness/bed/service-edge.js';
import { eventually } from '../../harness/deadline.js';
import { waysOf } from '../../harness/network.js';
import { partialFaults, type PartialFaultName } from '../../harness/partial-faults.js';
import { nameOf, processTree } from '../../harness/process-tree.js';
import { PushClient } from '../../src/client/rpc/push-client.js';
import { clientOf, signUp } from '../testkit/client/chat-user.js';
import { untilAvailable } from '../testkit/client/until-available.js';
import { TestCluster, type TestNode } from '../testkit/cluster/test-cluster.js';
import { PushService } from '../testkit/external/push-service.js';
import { metricOf, operate, statusOn } from '../testkit/hosts/operator-view.js';
import { describeOnBed } from '../testkit/hosts/test-bed.js';

const timeout = 90_000;
const slowly = { interval: 250, timeout };

/** Ann is the owner and has a phone. Ben pages her. `hasWayOut`: whether the hosts reach the push service. */
async function team(size: number, hasWayOut = true) {
  const settings = { push: { allowed_addresses: ['127.0.0.1'] } };
  const cluster = await TestCluster.onHosts(size, settings, { delay: 10, faultyDisks: true });
  const service = await PushService.start();
  for (const { host } of hasWayOut ? cluster.nodes : []) await host.reach(service.server);
  await cluster.start();
  const hasSchema = () => cluster.nodes.some(({ log }) => log.includes('newer schema now'));
  await eventually('there can be owners', hasSchema, timeout);
  const servers = cluster.nodes.map(({ address }) => address);
  const [ann, ben] = [await signUp(servers, 'ann'), await signUp(servers, 'ben')];
  await operate(cluster.node(0), 'admin', 'role', 'ann', 'owner');
  const phone = service.device();
  const { endpoint, key, secret, withText } = phone.subscription;
  const subscription = { endpoint, p256dh: new Uint8Array(key), auth: new Uint8Array(secret), withText };
  await PushClient.of(clientOf(servers, timeout).as(ann.token)).subscribe(subscription);
  const caller = { headers: { authorization: `Bearer ${ben.token}` } };
  await cluster.healthy(caller);
  const leaderFor = async (node?: TestNode) => cluster.node(await cluster.leader(caller, node));
  const leader = await leaderFor();
  const others = cluster.others(leader.number) as [TestNode, TestNode, ...TestNode[]];

  async function page({ client }: TestNode) {
    const text = randomBytes(1_500).toString('hex');
    const request = {
      target: { case: 'username', value: 'ann' },
      text,
      clientMessageId: text.slice(0, 16),
      content: { type: { case: 'urgent', value: {} } },
    } as const;
    const { message } = await untilAvailable(() => client.messages.sendMessage(request, caller));
    const hasRung = () => phone.rangAt(message?.conversationId ?? '', Number(message?.seq)) !== undefined;
    await eventually('the phone rings', hasRung, timeout);
  }

  async function breakLeader(fault: PartialFaultName) {
    const heal = await partialFaults[fault](cluster, leader.number);
    let healing: Promise<number> | undefined;
    const healOnce = async () => {
      await (healing ??= heal());
    };
    onTestFinished(healOnce);
    return healOnce;
  }

  const replaced = async () =>
    eventually('another node leads', async () => (await leaderFor(others[0])) !== leader, timeout, 250);
  return { cluster, caller, service, phone, leader, others, leaderFor, page, breakLeader, replaced };
}

const readiness = async ({ webAddress }: TestNode) => (await fetch(`${webAddress}/readyz`)).status;
const etcdOf = ({ pid }: TestNode) => processTree(pid).filter((one) => nameOf(one) === 'etcd');

describeOnBed('a leader that only partly works (G19)', () => {
  it('pages through the only node that reaches the push service, and tells the owner', async () => {
    const { service, phone, leader, others, leaderFor, page } = await team(3, false);
    await others[1].host.reach(service.server);
    await page(leader);
    await expect
      .poll(() => phone.texts.join(), slowly)
      .toContain(`${leader.id} can't connect to a push service`);
    expect(await leaderFor()).toBe(leader);
    // An open tunnel must not keep the node from stopping.
    await others[1].stop();
  }, 300_000);

  it('pages through another node while the push service fails only for the leader, and tells the owner', async () => {
    const { service, phone, leader, others, leaderFor, page } = await team(3, false);
    const edge = await ServiceEdge.between(leader.host, service.server);
    for (const { host } of others) await host.reach(service.server);
    await page(leader);
    edge.fault = 503;
    await page(leader);
    expect(edge.hits).toBeGreaterThan(0);
    await expect
      .poll(() => phone.texts.join(), slowly)
      .toContain(`${leader.id} gets errors or no response from a push service`);
    expect(await leaderFor()).toBe(leader);
  }, 300_000);

  it('steps aside while its database hangs, and still votes when two nodes die right afterward', async () => {
    const { phone, leader, others, leaderFor, page, breakLeader, replaced } = await team(5);
    await breakLeader('hung-database');
    await Promise.all([page(others[0]), replaced()]);
    const successor = await leaderFor(others[0]);
    const [second, ...survivors] = others.filter((node) => node !== successor);
    await Promise.all([successor.kill(), second?.kill()]);
    for (const node of survivors) await page(node);
    expect(leader.log).toContain('to call an election');
    await expect.poll(() => phone.texts.join(), slowly).toContain(`${leader.id} is only partly working`);
  }, 300_000);

  it('keeps its slow etcd running while two nodes are dead, and sends its clients elsewhere until it recovers', async () => {
    const { caller, leader, others, page, breakLeader } = await team(5);
    await Promise.all(others.slice(2).map(async (node) => node.kill()));
    const before = etcdOf(leader);
    const heal = await breakLeader('slow-syncs');
    await page(others[0]);
    await expect.poll(() => leader.log, slowly).toContain('Writing to its disk took at least');
    await expect.poll(async () => readiness(leader), slowly).toBe(503);
    await page(others[1]);
    await heal();
    await expect.poll(async () => readiness(leader), slowly).toBe(200);
    const { conditions } = await leader.client.cluster.getStatus({}, caller);
    expect(conditions.map(({ id }) => id)).not.toContain('NODE_UNFIT');
    expect([etcdOf(leader), before.length]).toEqual([before, 1]);
    for (const { log } of [leader, ...others]) expect(log).not.toMatch(/call(ing)? an election/);
  }, 300_000);

  it('steps aside while its large packets vanish', async () => {
    const { leader, others, leaderFor, page, breakLeader, replaced } = await team(3);
    await breakLeader('mtu-hole');
    void page(leader).catch(() => undefined);
    await replaced();
    for (const node of others) await page(node);
    expect(others).toContain(await leaderFor(others[1]));
  }, 300_000);

  it('is replaced without its help while its node hangs and its etcd is slow', async () => {
    const { leader, others, page, breakLeader, replaced } = await team(3);
    const { pid } = leader;
    process.kill(pid, 'SIGSTOP');
    onTestFinished(() => void process.kill(pid, 'SIGCONT'));
    await breakLeader('slow-reads');
    await Promise.all([page(others[0]), replaced()]);
    await page(others[1]);
    expect(others.map(({ log }) => log).join()).toContain('calling an election');
  }, 300_000);

  it('hands over and ends its streams when it runs out of descriptors', async () => {
    const { caller, leader, others, page, breakLeader, replaced } = await team(3);
    const events = leader.client.messages.subscribe({}, caller)[Symbol.asyncIterator]();
    await events.next();
    await breakLeader('no-descriptors');
    const follow = async () => {
      while (!(await events.next()).done);
    };
    await Promise.all([expect(follow()).rejects.toThrow('[unavailable]'), page(others[0]), replaced()]);
    const status = await statusOn(others[0]);
    expect(status).toMatch(new RegExp(`${leader.id}\\s+follower\\s+degraded`));
    expect(status).toContain('It cannot open any more files or connections (EMFILE)');
  }, 300_000);
});

describeOnBed('holdfast node step-down', () => {
  it('moves leadership from any machine, and never leaves the cluster without a leader', async () => {
    const { leader, others, leaderFor, page } = await team(3);
    const [second, third] = others;
    const stepDown = async (...args: string[]) => operate(second, 'node', 'step-down', ...args);
    await expect(stepDown('nobody')).rejects.toThrow('There is no node named nobody');
    await expect(stepDown('--for', '2d')).rejects.toThrow('up to 24 hours');
    expect(await stepDown()).toContain(`${second.id} wasn't the leader. The leader is ${leader.id}.`);
    expect(JSON.parse(await stepDown(leader.id, '--json'))).toEqual({
      node_id: leader.id,
      was_leader: true,
      leader_id: third.id,
      end_time: expect.stringMatching(/Z$/) as string,
    });
    expect(await metricOf(leader, 'holdfast_leader_transfers_total{reason="operator",outcome="moved"}')).toBe(
      1,
    );
    await expect(stepDown(third.id)).rejects.toThrow('no other node could take over');
    await page(leader);
    await stepDown('--end');
    await expect.poll(async () => (await leaderFor()).id, slowly).toBe(second.id);
  }, 300_000);
});

/** How many of the host's established connections lead to another host's Raft port. */
function raftConnections({ pid, raftPort }: TestNode): number {
  const rows = readFileSync(`/proc/${pid}/net/tcp`, 'utf8').matchAll(/(\w{8}):\w{4} (\w{8}):(\w{4}) 01 /g);
  return [...rows].filter(([, own, other, port = '']) => own !== other && parseInt(port, 16) === raftPort)
    .length;
}

describeOnBed('a network outage (G19)', () => {
  it('leaves no Raft stream that waits in the backoff of TCP, twice in a row', async () => {
    const { cluster, caller, leader, page } = await team(3);
    const { nodes, network } = cluster;
    const ways = nodes.flatMap(({ number }) => waysOf(number, 3).filter(([from]) => from === number));
    for (let outage = 0; outage < 2; outage += 1) {
      await eventually('the streams are open', () => nodes.every((node) => raftConnections(node) >= 4));
      for (const way of ways) await network.block(...way);
      await eventually(
        'the streams are gone',
        () => nodes.every((node) => raftConnections(node) === 0),
        timeout,
      );
      // Operators choose a survivor by it.
      expect(await metricOf(leader, 'holdfast_store_revision')).toBeGreaterThan(0);
      for (const way of ways) await network.unblock(...way);
      await page(leader);
      await cluster.healthy(caller);
    }
  }, 300_000);
});
