import { once } from 'node:events';
import { createServer, type AddressInfo } from 'node:net';
import { expect, it, onTestFinished } from 'vitest';
import { eventually } from '../../../harness/deadline.js';
import { FakeDns } from '../../../test/testkit/network/fake-dns.js';
import { NameFallback, type MemberRoute } from './name-fallback.js';

/** Node a of a, b and c. `gone`: the nodes whose names DNS has lost when etcd starts. */
async function start(...gone: string[]) {
  const ids = ['a', 'b', 'c'];
  const dns = await FakeDns.create(Object.fromEntries(ids.map((id) => [`${id}.test`, ['127.0.0.1']])));
  const book = await dns.fillBook();
  for (const id of gone) Reflect.deleteProperty(dns.names, `${id}.test`);
  const ports = new Map(ids.map((id) => [id, createServer((socket) => socket.destroy())]));
  const peers: Record<string, string> = {};
  for (const [id, server] of ports) {
    await once(server.listen(0, '127.0.0.1'), 'listening');
    peers[id] = `${id}.test:${(server.address() as AddressInfo).port}`;
  }
  const events: string[] = [];
  const silent = new Set<string | undefined>();
  let runs = 0;
  const fallback = new NameFallback({
    book,
    nodeId: 'a',
    peers: () => peers,
    logger: dns.logger,
    answers: async (address) => Promise.resolve(!silent.has(address)),
    handOver: async () => Promise.resolve(events.push('hand over')),
    restart: (reason) => events.push(reason),
    jobObserver: { onStart: () => undefined, onRun: () => (runs += 1) },
    timing: { interval: 2, refresh: 0, stagger: 0 },
  });
  onTestFinished(async () => {
    await fallback.close();
    for (const server of ports.values()) server.close();
  });
  const launch = async () => fallback.route(async () => Promise.resolve(['--without-dns']));
  const settle = async () => {
    fallback.start();
    const target = runs + 5;
    await eventually('it has checked several times', () => runs >= target);
  };
  return { dns, ports, peers, events, silent, launch, settle, route: await launch() };
}

function link({ onEntry }: MemberRoute, id: string, active: boolean): void {
  onEntry(active ? 'peer became active' : 'peer became inactive (message send to peer failed)', {
    'peer-id': id,
  });
}

it.each([
  [[], false],
  [['b'], false],
  [['a'], true],
  [['b', 'c'], true],
])('without the names of %j, starts etcd with the proxy: %s', async (gone, proxied) => {
  const { route } = await start(...gone);
  expect([route.proxy !== undefined, route.flags]).toEqual([proxied, proxied ? ['--without-dns'] : []]);
});

it('does not restart etcd for missing links while the names resolve', async () => {
  const { events, settle } = await start();
  await settle();
  expect(events).toEqual([]);
});

it('restarts etcd only when it lacks a link to a node that is up', async () => {
  const { ports, events, route, launch, settle } = await start('b');
  link(route, 'b', true);
  link(route, 'c', true);
  await settle();
  ports.get('c')?.close();
  link(route, 'c', false);
  await settle();
  expect(events).toEqual([]);

  link(route, 'b', false);
  await settle();
  expect(events).toEqual(['switching to the last known addresses']);
  expect((await launch()).proxy).toBeDefined();
});

it('returns to DNS once all names resolve and the cluster can spare the member', async () => {
  const { dns, peers, events, silent, launch, settle } = await start('b', 'c');
  dns.names['b.test'] = ['127.0.0.1'];
  await settle();
  silent.add(peers.b);
  dns.names['c.test'] = ['127.0.0.1'];
  await settle();
  expect(events).toEqual([]);

  silent.clear();
  await eventually('etcd is restarted', () => events.length > 1);
  expect(events.slice(0, 2)).toEqual(['hand over', 'switching back to DNS']);
  expect(await launch()).toMatchObject({ proxy: undefined, flags: [] });
  expect(dns.log).toContain('info: etcd is using DNS again');
});
