import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text as textOf } from 'node:stream/consumers';
import { expect, it, onTestFinished } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import { BotClient } from '../../src/client/rpc/bot-client.js';
import { ChatUser, clientOf, signUp } from '../testkit/client/chat-user.js';
import { TestCluster } from '../testkit/cluster/test-cluster.js';
import { Receiver } from '../testkit/domain/bots.js';
import { startAlertmanager } from '../testkit/external/alertmanager.js';

const patience = 120_000;
const ways = ['slack', 'own', 'direct'];

/**
 * A load balancer that knows nothing of the nodes' health, and loses every third answer after the node has given it.
 * `onRequest` is called while a request is on its way to a node.
 */
async function startBalancer(cluster: TestCluster, onRequest: (node: number) => void) {
  let count = 0;
  const server = createServer((request, response) => {
    const forward = async (body: string) => {
      const number = (count += 1);
      const node = number % cluster.nodes.length;
      const headers = { 'user-agent': request.headers['user-agent'] ?? '' };
      const sent = fetch(`${cluster.node(node).webAddress}${request.url ?? ''}`, {
        method: 'POST',
        headers,
        body,
      });
      onRequest(node);
      const answer = await sent;
      const text = await answer.text();
      if (number % 3 === 0) throw new Error('the answer is lost');
      response
        .writeHead(answer.status, { 'content-type': answer.headers.get('content-type') ?? '' })
        .end(text);
    };
    textOf(request)
      .then(forward)
      .catch(() => response.destroy());
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  onTestFinished(() => {
    server.close();
    server.closeAllConnections();
  });
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
}

it("each of Alertmanager's alerts is there once and wakes people, while the leader and another node die", async () => {
  const cluster = await TestCluster.start(5, { bots: { allowed_addresses: ['127.0.0.1'] } });
  await cluster.pagesKnowAll();
  const servers = cluster.nodes.map(({ address }) => address);
  const [ann, ben] = [await signUp(servers, 'ann'), await signUp(servers, 'ben')];
  const client = clientOf(servers, patience).as(ann.token);
  const { id } = await client.groups.create({ title: 'Ops', usernames: ['ben'] });
  const bots = BotClient.of(client, id);
  const paths: string[] = [];
  for (const name of ways) {
    await bots.create(name);
    paths.push(`/hooks/${(await bots.createToken(name, 'post')).token}`);
  }
  const pager = await Receiver.start();
  await bots.create('pager');
  await bots.createHook('pager', { url: pager.url, events: ['messages'], command: '', withBots: true });
  const onCall = await ChatUser.start(ben);
  await onCall.watch(['group']);

  const leader = await cluster.leader({ headers: { authorization: `Bearer ${ann.token}` } });
  const victims = new Set<number>();
  const deaths: Promise<unknown>[] = [];
  const balancer = await startBalancer(cluster, (node) => {
    if (victims.delete(node)) deaths.push(cluster.node(node).kill());
  });
  const [slack = '', own = '', direct = ''] = paths;
  const slackTo = (url: string) => ({ api_url: url, channel: '#ops', send_resolved: true });
  const alertmanager = await startAlertmanager({
    route: {
      receiver: 'slack',
      group_by: ['alertname'],
      group_wait: '0s',
      group_interval: '2s',
      repeat_interval: '20s',
      routes: ways.map((receiver) => ({ receiver, continue: true })),
    },
    receivers: [
      { name: 'slack', slack_configs: [slackTo(balancer + slack)] },
      { name: 'own', webhook_configs: [{ url: balancer + own }] },
      // Without a balancer, it tells three nodes, of which two die.
      {
        name: 'direct',
        slack_configs: [0, 1, 2].map((i) => slackTo(cluster.node((leader + i) % 5).webAddress + direct)),
      },
    ],
  });

  const shown = async () => {
    const { items } = await client.listMessages({
      target: { conversationId: id },
      afterSeq: 0,
      pageSize: 200,
    });
    const lines = items.flatMap(({ sender, text, event }) =>
      event ? [] : `${sender} ${/\[\w.*?\] \w+/.exec(text)?.[0] ?? text}`,
    );
    return lines.sort();
  };
  const names: string[] = [];
  const wanted = (state: string) =>
    ways.flatMap((way) => names.map((name) => `${way}[bot] [${state}] ${name}`)).sort();
  const labelsOf = (all: readonly string[]) => all.map((alertname) => ({ alertname, instance: 'db1' }));
  for (const victim of [undefined, leader, (leader + 1) % 5, undefined]) {
    if (victim !== undefined) victims.add(victim);
    const fresh = [1, 2, 3].map((i) => `Alert${names.length + i}`);
    names.push(...fresh);
    await alertmanager.tell(labelsOf(fresh), 'firing');
    await expect.poll(shown, { timeout: patience, interval: 500 }).toEqual(wanted('FIRING:1'));
    await eventually('the node is dead', () => victims.size === 0, patience);
  }
  await Promise.all(deaths);
  expect(cluster.nodes.filter(({ pid }) => pid === 0)).toHaveLength(2);

  // All are repeated.
  const { done } = await alertmanager.requests();
  await eventually(
    'it repeats',
    async () => (await alertmanager.requests()).done > done + 3 * names.length,
    patience,
    500,
  );
  expect(await shown()).toEqual(wanted('FIRING:1'));
  await alertmanager.tell(labelsOf(names), 'resolved');
  await expect.poll(shown, { timeout: patience, interval: 500 }).toEqual(wanted('RESOLVED'));
  expect((await alertmanager.requests()).failed).toBeGreaterThan(names.length);

  const count = ways.length * names.length;
  await expect.poll(() => onCall.texts().length).toBe(count);
  const events = () => new Set(pager.received.map(({ body }) => `${body.number} ${body.message.seq}`));
  await expect.poll(() => events().size).toBe(count);
  const first = pager.received[0]?.body.message.seq ?? 0;
  expect([...events()]).toEqual(Array.from({ length: count }, (_, i) => `${i + 1} ${first + i}`));
}, 900_000);
