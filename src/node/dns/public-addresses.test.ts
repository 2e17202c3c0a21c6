import { expect, it } from 'vitest';
import { choosePublicAddresses, machineAddresses } from './public-addresses.js';

/** A `*` marks the interface with the default route. */
const machine = (list: string) =>
  list.split(' ').map((one) => ({ address: one.replace('*', ''), isRouted: one.endsWith('*') }));

it.each([
  ['the address of the port', '203.0.113.7', '10.0.0.1', '198.51.100.1*', '203.0.113.7'],
  ['a public one over a private one', '0.0.0.0', '10.0.0.1', '10.0.0.1* 203.0.113.7', '203.0.113.7'],
  ['the routed one on a private network', '0.0.0.0', '10.9.0.1', '172.17.0.1 10.9.0.1 10.0.0.1*', '10.0.0.1'],
  ["Raft's without a default route", '0.0.0.0', '10.0.0.1', '172.17.0.1 10.0.0.1', '10.0.0.1'],
  ['no IPv6 for an IPv4 port', '0.0.0.0', '10.0.0.1', '2001:db8::7* 203.0.113.7*', '203.0.113.7'],
  ['both families', '::', '10.0.0.1', '2001:db8::7* 203.0.113.7*', '203.0.113.7 2001:db8::7'],
  ['no private IPv6 beside IPv4', '::', '10.0.0.1', 'fd00::7* 203.0.113.7*', '203.0.113.7'],
  ['nothing link-local', '::', '10.0.0.1', '169.254.0.7* fe80::7*', ''],
  ["the machine's behind a proxy", '127.0.0.1', '10.0.0.1', '203.0.113.7* 2001:db8::7*', '203.0.113.7'],
  ['loopback in a trial on one machine', '127.0.0.1', '127.0.0.1', '203.0.113.7*', '127.0.0.1'],
])('chooses %s', (_, listening, raftHost, addresses, chosen) => {
  expect(choosePublicAddresses(listening, raftHost, machine(addresses)).join(' ')).toBe(chosen);
});

it('finds the default route, and leaves out temporary and deprecated IPv6 addresses', () => {
  const at = (...addresses: string[]) => addresses.map((address) => ({ address, internal: false }));
  const interfaces = {
    lo: [{ address: '127.0.0.1', internal: true }],
    docker0: at('172.17.0.1'),
    eth0: at('10.0.0.1', '2001:db8::1', '2001:db8::2', '2001:db8::3'),
  };
  const routes = [
    'Iface\tDestination\tGateway \tFlags\tRefCnt\tUse\tMetric\tMask',
    'docker0\t000011AC\t00000000\t0001\t0\t0\t0\t0000FFFF',
    'eth0\t00000000\tFE00000A\t0003\t0\t0\t100\t00000000',
  ];
  const v6 = ['01', '20', '80'].map(
    (flags, i) => `20010db8${'0'.repeat(23)}${i + 1} 02 40 00 ${flags}     eth0`,
  );
  expect(machineAddresses(interfaces, routes.join('\n'), v6.join('\n'))).toEqual(
    machine('172.17.0.1 10.0.0.1* 2001:db8::3*'),
  );
});
