import { isIP } from 'node:net';
import { expect, it } from 'vitest';
import { FakeDns } from '../../../test/testkit/network/fake-dns.js';
import { raftListenAddress, type ListenOptions, type Resolver } from './listen-address.js';

const hostsFile: Readonly<Record<string, string>> = {
  localhost: '127.0.0.1',
  'alpha.example': '127.0.1.1',
  alias: '127.0.0.11',
  'alpha.lan': '10.0.0.1',
  'beta.example': '10.0.0.2',
  'six.example': 'fd00::2',
};
const resolver: Resolver = {
  hostname: () => 'alpha',
  sourceFor: (address) => Promise.resolve(address.replace(/\d+$/, '1')),
  resolve(host) {
    const address = isIP(host) === 0 ? hostsFile[host] : host;
    return address === undefined ? Promise.reject(new Error('not found')) : Promise.resolve(address);
  },
};

function peersAt(hosts: string): Record<string, string> {
  return Object.fromEntries(hosts.split(' ').map((host, i) => [`node${i + 1}`, `${host}:${i + 1}`]));
}

it.each<[own: string, other: string, options: Partial<ListenOptions>, expected: string]>([
  ['alpha.example', 'beta.example', {}, '10.0.0.1'],
  ['alpha.example', 'beta.example', { peerTls: { fromPlainText: true } }, '10.0.0.1'],
  ['alpha.example', 'beta.example unknown.example', {}, '10.0.0.1'],
  ['alpha.example', 'alpha.example unknown.example', {}, '127.0.1.1'],
  ['alpha.example', 'six.example', {}, 'fd00::1'],
  ['alias', '10.0.0.2', { peerTls: {} }, '0.0.0.0'],
  ['alias', 'unknown.example', { peerTls: {} }, '0.0.0.0'],
  ['alpha.example', 'six.example', { peerTls: {} }, '::'],
  ['alpha.lan', 'beta.example', {}, '10.0.0.1'],
  ['localhost', 'beta.example', {}, '127.0.0.1'],
  ['127.0.1.1', 'beta.example', {}, '127.0.1.1'],
  ['alpha.example', 'beta.example', { listenHost: 'alpha.example' }, '127.0.1.1'],
  ['alpha.example', 'alpha.example', {}, '127.0.1.1'],
  ['alpha.example', 'localhost', { peerTls: { fromPlainText: true } }, '127.0.1.1'],
  ['alpha.example', 'localhost', { peerTls: {} }, '0.0.0.0'],
  ['alias', 'localhost', { peerTls: {} }, '127.0.0.11'],
])('%s beside %s with %j binds to %s', async (own, other, options, host) => {
  const peers = peersAt(`${own} ${other}`);
  expect(await raftListenAddress({ nodeId: 'node1', peers, ...options }, resolver)).toMatchObject({
    host,
    port: 1,
  });
});

it.each(['unknown.example', '10.0.0.2 10.9.9.2'])(
  'asks for raft_host in plain text beside %s',
  async (others) => {
    const address = raftListenAddress(
      { nodeId: 'node1', peers: peersAt(`alpha.example ${others}`) },
      resolver,
    );
    await expect(address).rejects.toThrow('set "raft_host"');
  },
);

it('names a host that does not resolve', async () => {
  const address = raftListenAddress({ nodeId: 'node1', peers: { node1: 'unknown.example:1' } }, resolver);
  await expect(address).rejects.toThrow('host unknown.example cannot be resolved');
});

it('binds to the last known address without DNS, unless the machine has lost that address', async () => {
  const dns = await FakeDns.create({ 'here.test': ['127.0.0.7'], 'moved.test': ['192.0.2.77'] });
  const names = await dns.fillBook();
  const listen = async (host: string) =>
    raftListenAddress({ nodeId: 'node1', peers: peersAt(host), names }, resolver);
  dns.state = 'refuse';
  expect(await listen('here.test')).toEqual({ host: '127.0.0.7', port: 1 });
  await expect(listen('moved.test')).rejects.toThrow('moved.test cannot be resolved');
  dns.state = 'answer';
  dns.names['moved.test'] = ['127.0.0.8'];
  expect(await listen('moved.test')).toEqual({ host: '127.0.0.8', port: 1 });
});
