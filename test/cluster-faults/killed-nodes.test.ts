import { timestampFromMs } from '@bufbuild/protobuf/wkt';
import { expect, it } from 'vitest';
import { login, refusalOf } from '../testkit/client/api-client.js';
import { joinSurely, patient } from '../testkit/client/patient-client.js';
import { untilAvailable } from '../testkit/client/until-available.js';
import { killPairs } from '../testkit/cluster/killed-pairs.js';
import { Load } from '../testkit/cluster/load.js';
import { cutPower } from '../testkit/cluster/power-cut.js';
import { TestCluster } from '../testkit/cluster/test-cluster.js';
import { shared } from '../testkit/lifetime.js';
import { itLong } from '../testkit/runner/how-often.js';

const five = shared(async () => {
  const cluster = await TestCluster.start(5);
  // From then on, messages can be scheduled.
  await cluster.pagesKnowAll();
  return cluster;
});

// Three pairs that meet every node; `npm run test:long` kills all ten.
it('goes on through every survivor when any two of five are killed, and subscribers miss nothing (G2, G5)', async () => {
  const seed = Number(process.env.SEED ?? 3);
  console.log(`pairs of SEED=${seed}`);
  const cluster = five();
  const load = await Load.start(cluster.nodes, 'w');
  await cluster.healthy(load.caller);
  const left = [0, 1, 2, 3, 4];
  const draw = (from: readonly number[]) => from[seed % from.length] ?? 0;
  const take = (number: number) => {
    left.splice(left.indexOf(number), 1);
    return number;
  };
  const gaps = await killPairs(cluster, load, [
    (leader) => [take(leader), take(draw(left))],
    () => [take(draw(left)), take(draw(left))],
    () => {
      const last = take(draw(left));
      return [last, draw([0, 1, 2, 3, 4].filter((number) => number !== last))];
    },
  ]);
  console.log(gaps);
}, 400_000);

it('loses nothing acknowledged in a power cut of all five with torn writes, and sends what was scheduled (G1, G15)', async () => {
  const cluster = five();
  const load = await Load.start(cluster.nodes, 'k');
  const { scheduled, messages } = patient(cluster.node(0).client);
  const planner = await joinSurely(cluster.node(0).client, 'planner');
  const target = { case: 'username' as const, value: 'planner' };
  // A repeated call needs a time that is still ahead.
  await untilAvailable(async () => {
    const sendTime = timestampFromMs(Date.now() + 6_000);
    return cluster
      .node(0)
      .client.scheduled.scheduleMessage({ id: 'a', target, text: 'later', sendTime }, planner);
  });
  await cutPower(cluster, load, 1);
  expect(load.failures).toBeGreaterThan(0);
  await load.stop();
  for (const node of cluster.nodes) await untilAvailable(() => load.verify(node));
  await expect
    .poll(async () => (await scheduled.listScheduled({}, planner)).messages, { interval: 200 })
    .toEqual([]);
  expect((await messages.listMessages({ target }, planner)).messages.map(({ text }) => text)).toEqual([
    'later',
  ]);
});

itLong(
  'restarts one node after the other under load, without a call that fails for good',
  async () => {
    const cluster = five();
    const load = await Load.start(cluster.nodes, 'r');
    await cluster.healthy(load.caller);
    const begin = performance.now();
    for (const node of cluster.nodes) {
      expect(await load.amid(() => node.stop())).toBe(0);
      await load.progress();
      await node.start();
      await cluster.healthy(load.caller);
    }
    // The restarts met those who were writing; they had to go elsewhere, and got through.
    expect(load.failures).toBeGreaterThan(0);
    await load.stop();
    for (const node of cluster.nodes) await untilAvailable(() => load.verify(node));
    const gap = Math.round(load.longestGap(begin));
    console.log(`longest time without an acknowledged send in a rolling restart: ${gap} ms`);
  },
  300_000,
);

// The last one: two nodes stay dead.
itLong('refuses within 5 s while three of five are dead, and serves again by itself (G9)', async () => {
  const cluster = five();
  const load = await Load.start(cluster.nodes, 'm');
  const caller = await login(patient(cluster.node(0).client), 'm0a');
  const dead = [2, 3, 4].map((number) => cluster.node(number));
  await load.amid(() => Promise.all(dead.map((node) => node.kill())));
  const target = { case: 'username' as const, value: 'm0b' };
  let isInDoubt = false;
  for (const { client } of [cluster.node(0), cluster.node(1)]) {
    const calls = [
      () => client.messages.sendMessage({ target, text: 'x', clientMessageId: 'late' }, caller),
      () => client.messages.listMessages({ target }, caller),
      () => client.conversations.listConversations({}, caller),
      () => client.accounts.getAccount({ username: 'm0b' }, caller),
      () => client.accounts.createAccount({ username: 'late', password: 'correct horse' }),
      () => client.sessions.login({ username: 'm0a', password: 'correct horse' }),
    ];
    for (const call of calls) {
      const begin = performance.now();
      const refusal = await refusalOf(call());
      expect(refusal).toMatch(/^Unavailable /);
      isInDoubt ||= call === calls[0] && refusal.endsWith('OUTCOME_UNKNOWN');
      expect(performance.now() - begin).toBeLessThan(5_000);
    }
  }
  const refused = load.acknowledged.length;
  await dead[0]?.start();
  await load.progress();
  expect(load.acknowledged.length).toBeGreaterThan(refused);
  await load.stop();
  // A survivor that still led may have taken the message into its log, and commits it once there is a majority.
  for (const node of cluster.others(3, 4))
    await untilAvailable(() => load.verify(node, isInDoubt ? [/^x$/] : []));
});
