import { expect, it } from 'vitest';
import { listenAddresses, listenProblem } from './listen-addresses.js';

const list = (...addresses: string[]) => addresses.map((address) => ({ address }));
const interfaces = () => ({
  lo: list('127.0.0.1', '::1', '192.0.2.9'),
  eth0: list('192.0.2.1', '2001:db8::1', 'fe80::1', '169.254.3.4'),
  virbr0: list('192.168.122.1'),
});

it("leaves the addresses of the machine's own resolvers alone", () => {
  expect(listenAddresses(undefined, interfaces)).toEqual(['192.0.2.9', '192.0.2.1', '2001:db8::1']);
});

it('replaces a wildcard with the addresses of its family', () => {
  expect(listenAddresses(['::', '::1', '192.0.2.7'], interfaces)).toEqual([
    '::1',
    '2001:db8::1',
    '192.0.2.7',
  ]);
});

it('names the remedy for a forbidden port', () => {
  expect(listenProblem({ code: 'EACCES' }, '192.0.2.1', 53)).toMatch(
    /port 53 of 192.0.2.1.*CAP_NET_BIND_SERVICE/,
  );
});
