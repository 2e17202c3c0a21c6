import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { pino } from 'pino';
import { expect, it, onTestFinished } from 'vitest';
import { pickJoinSettings } from '../../src/config/join-settings.js';
import { busyPorts } from '../../src/node/delegation/busy-ports.js';
import { compareDelegation } from '../../src/node/delegation/compare-delegation.js';
import { DelegationMonitor, maxFailures } from '../../src/node/delegation/delegation-monitor.js';
import { recordsOf, zoneFileLines } from '../../src/node/delegation/dns-records.js';
import { readReferrals } from '../../src/node/delegation/parent-zone.js';
import { addressDoubt, isApex } from '../../src/node/delegation/zone-advice.js';
import { NameServer } from '../../src/node/dns/name-server.js';
import type { ZoneNode } from '../../src/node/dns/zone.js';
import { checkZone } from '../../src/operations/doctor/checks/dns.js';
import { nodeConditions } from '../../src/node/conditions/node-conditions.js';
import { ParentZoneServer } from '../testkit/external/parent-zone-server.js';

const zone = 'chat.example.org';
const timeout = 20_000;
const node = (id: string, ...addresses: string[]): ZoneNode => ({
  id,
  name: `${id}.${zone}`,
  addresses,
  ready: true,
});
const alpha = node('alpha', '203.0.113.1', '2001:db8::1');
const beta = node('beta', '203.0.113.2');
const linesOf = (...nodes: ZoneNode[]) => zoneFileLines(recordsOf(zone, nodes));
const outside = (name: string, address: string) => [
  `${zone}. 60 IN NS ${name}.`,
  `${name}. 60 IN A ${address}`,
];

async function compare(lines: readonly string[], nodes = [alpha, beta], fault?: 'truncated') {
  const parent = Object.assign(await ParentZoneServer.start(), { lines, fault });
  return compareDelegation(zone, nodes, await readReferrals({ zone, resolver: parent.address }, timeout));
}

it.each([
  ['the printed records', linesOf(alpha, beta), 'matches'],
  ['names outside the zone', [...linesOf(alpha), ...outside('chat-b.example.org', '203.0.113.2')], 'matches'],
  ['A records', [`${zone}. 60 IN A 203.0.113.1`], 'unused'],
  ['no records', [], 'missing'],
])('a parent zone with %s: %#', async (_, lines, state) => {
  expect(await compare(lines)).toEqual({ state, differences: [] });
});

it('reads a truncated referral over TCP', async () => {
  expect(await compare(linesOf(alpha, beta), undefined, 'truncated')).toMatchObject({ state: 'matches' });
});

it.each([
  ['a new member', linesOf(alpha), 'missing', ['beta.chat.example.org', '203.0.113.2'], []],
  ['missing glue', linesOf(alpha, node('beta')), 'missing', ['203.0.113.2'], []],
  ['an old address', linesOf(alpha, node('beta', '203.0.113.9')), 'stale', ['203.0.113.2'], ['203.0.113.9']],
  [
    'a removed member',
    linesOf(alpha, beta, node('old', '203.0.113.9')),
    'stale',
    [],
    ['old.chat.example.org', '203.0.113.9'],
  ],
  [
    'a foreign server',
    [...linesOf(alpha, beta), ...outside('x.example.org', '203.0.113.9')],
    'stale',
    [],
    ['x.example.org'],
  ],
  [
    'a name that is gone',
    [...linesOf(alpha, beta), `${zone}. 60 IN NS gone.example.net.`],
    'stale',
    [],
    ['gone.example.net'],
  ],
])('says what to change for %s', async (_, lines, kind, create, remove) => {
  const records = (values: string[]) => values.map((value) => ({ value }));
  expect(await compare(lines)).toMatchObject({
    state: 'differs',
    differences: [{ kind, create: records(create), delete: records(remove) }],
  });
});

it('a member without "dns" needs no NS record, and must not have one', async () => {
  const nodes = [alpha, { ...beta, servesDns: false }];
  expect(await compare(linesOf(alpha), nodes)).toMatchObject({ state: 'matches' });
  expect(await compare(linesOf(alpha, beta), nodes)).toMatchObject({
    differences: [{ kind: 'not_serving' }],
  });
});

it('reports a member behind NAT that has its records, but does not know its public address', async () => {
  const lines = linesOf(alpha, beta);
  expect(await compare(lines, [alpha, node('beta')])).toMatchObject({ state: 'matches' });
  const { differences } = await compare(lines, [alpha, { ...node('beta'), servesDns: true }]);
  expect(differences.map(({ message }) => message).join()).toMatch(/^beta .* dns\.addresses/);
});

it("names the parent's server that lags behind", () => {
  const { differences } = compareDelegation(
    zone,
    [alpha, beta],
    [
      { server: 'ns1', entries: [alpha, beta], hasAddress: false },
      { server: 'ns2', entries: [alpha], hasAddress: false },
    ],
  );
  expect(differences).toMatchObject([{ message: 'beta has no NS record (according to ns2).' }]);
});

it.each(['resolver', 'parent'] as const)(
  'a failing %s is no mismatch, and is reported if it lasts',
  async (fault) => {
    const parent = await ParentZoneServer.start();
    const view = { name: zone, nodes: [alpha, beta], current: true, caa: [] };
    const settings = { zone, resolver: parent.address };
    const monitor = new DelegationMonitor({
      nodeId: 'alpha',
      settings,
      zone: () => view,
      askNode: async () => Promise.resolve(),
      observer: undefined,
    });
    const check = async () => {
      await monitor.check();
      return monitor.conditions.map(({ id, isExpected }) => (isExpected ? `${id} held` : id));
    };
    parent.lines = linesOf(alpha, beta);
    parent.fault = fault;
    for (let count = 1; count < maxFailures; count += 1) expect(await check()).toEqual([]);
    expect(await check()).toEqual(['DELEGATION_UNCHECKED']);
    parent.fault = undefined;
    expect(await check()).toEqual([]);

    view.nodes = [alpha];
    view.current = false;
    expect(await check()).toEqual([]);
    view.current = true;
    expect(await check()).toEqual(['DELEGATION_STALE']);
    parent.fault = fault;
    expect(await check()).toEqual(['DELEGATION_STALE held']);
  },
);

it("never asks the machine's resolver about a reserved name", async () => {
  for (const name of [zone, 'chat.test', 'chat.corp.example'])
    await expect(readReferrals({ zone: name }, timeout)).rejects.toThrow('dns.resolver is not set');
});

it('doctor asks each node over UDP and TCP', async () => {
  const nodes = [node('alpha', '127.0.0.1')];
  const view = { name: zone, nodes, current: true, caa: [] };
  const source = { zone: () => view, challenges: async () => Promise.resolve([]) };
  const server = new NameServer({ source, port: 0, listen: ['127.0.0.1'], log: pino({ enabled: false }) });
  onTestFinished(async () => server.close());
  await server.start();
  const parent = await ParentZoneServer.start();
  const dns = {
    zone,
    port: server.status().port,
    listen: undefined,
    addresses: undefined,
    resolver: parent.address,
  };
  const problems = async () =>
    (await checkZone(dns, 'alpha', nodes, timeout))
      .filter(({ code }) => code !== 'OK' && code !== 'PUBLIC_ADDRESS_DOUBTFUL')
      .map(({ level, code }) => `${level} ${code}`);
  expect(await problems()).toEqual(['error DELEGATION_MISSING']);
  parent.lines = linesOf(...nodes, beta);
  expect(await problems()).toEqual(['error DELEGATION_STALE']);
  parent.lines = linesOf(...nodes);
  expect(await problems()).toEqual([]);
  view.current = false;
  expect(await problems()).toEqual(['warning NAME_SERVER_NOT_READY']);
  view.name = 'other.example.org';
  expect(await problems()).toEqual(['error NAME_SERVER_WRONG']);
  await server.close();
  expect(await problems()).toEqual(['warning NAME_SERVER_UNREACHABLE', 'warning NAME_SERVER_UNREACHABLE']);
});

it('a program on the UDP port is in the way only at the same address', async () => {
  const stub = createSocket('udp4');
  onTestFinished(() => void stub.close());
  await once(stub.bind(0, '127.0.0.2'), 'listening');
  const dns = { zone, port: stub.address().port, addresses: undefined };
  expect(await busyPorts({ ...dns, listen: ['127.0.0.3'] })).toEqual([]);
  expect(await busyPorts({ ...dns, listen: ['127.0.0.2'] })).toEqual([
    expect.stringContaining('another program'),
  ]);
});

it('recognizes whole domains and private addresses', () => {
  expect(['acme.com', 'acme.co.uk', 'chat.acme.co.uk', 'chat.acme.de', 'chat.internal'].map(isApex)).toEqual([
    'yes',
    'probably',
    'no',
    'no',
    'no',
  ]);
  expect(addressDoubt(zone, node('a', '10.0.0.1'))).toContain('private address 10.0.0.1');
  expect(addressDoubt('chat.internal', node('a', '10.0.0.1'))).toBeUndefined();
  expect(addressDoubt(zone, alpha)).toBeUndefined();
});

it("a new node takes over the mode, but not another machine's addresses", () => {
  expect(pickJoinSettings({ dns: { port: 5_353, addresses: ['203.0.113.1'] } })).toEqual({ dns: true });
  expect(pickJoinSettings({ dns: false })).toEqual({});
});

it('an unfinished switch is not reported as a differing setting', () => {
  const idsFor = (...keys: string[]) =>
    nodeConditions({ id: 'alpha', differingSettings: keys.map((key) => ({ key })) }).map(({ id }) => id);
  expect(idsFor('dns')).toEqual(['DNS_PARTLY_ON']);
  expect(idsFor('dns', 'url')).toEqual(['DNS_PARTLY_ON', 'SETTING_DIFFERS']);
});

it.each([
  ['a blocked protocol', ['203.0.113.2 TCP'], ['beta']],
  ['a firewall on every node', ['203.0.113.2 UDP', '203.0.113.2 TCP', '203.0.113.3'], ['beta', 'gamma']],
  ['a node without IPv6', [':'], []],
  ["a router that doesn't loop back", [' '], []],
])('a node reports the name servers that it cannot reach: %s', async (_, silent, expected) => {
  const nodes = [node('alpha', '203.0.113.1'), beta, node('gamma', '203.0.113.3', '2001:db8::3')];
  const parent = Object.assign(await ParentZoneServer.start(), { lines: linesOf(...nodes) });
  const monitor = new DelegationMonitor({
    nodeId: 'alpha',
    settings: { zone, resolver: parent.address },
    observer: undefined,
    zone: () => ({ name: zone, nodes, current: true, caa: [] }),
    askNode: async (host, transport) =>
      silent.some((part) => `${host} ${transport}`.includes(part))
        ? Promise.reject(new Error('timed out'))
        : undefined,
  });
  await monitor.check();
  expect(monitor.conditions).toMatchObject(
    expected.map((nodeId) => ({ id: 'NAME_SERVER_UNREACHABLE', nodeId })),
  );
});
