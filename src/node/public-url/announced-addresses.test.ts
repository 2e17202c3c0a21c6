import { expect, it } from 'vitest';
import { passkeyDomain } from '../../chat/auth/second-factor/passkey-domain.js';
import { passkeySite } from '../../rpc/auth/passkey-site.js';
import { announcedAddresses, webPortsOf } from './announced-addresses.js';

const url = 'https://chat.example.org';
const settings = { url, serverAddresses: [], webAddresses: [] };
const alpha = { server: 'alpha.example.org:8888', web: 'https://alpha.example.org:443' };

it('puts the URL first, and leaves out nodes that its page cannot use', () => {
  const others = ['', 'http://beta.example.org', 'https://localhost'].map((web) => ({ server: 'b:1', web }));
  expect(announcedAddresses(settings, [alpha, ...others])).toMatchObject({
    servers: ['chat.example.org:8888', alpha.server],
    webServers: [url, 'https://alpha.example.org'],
  });
});

it('leaves out an empty address on a node that has no URL yet', () => {
  const { webServers } = announcedAddresses({ ...settings, url: undefined }, [
    alpha,
    { server: 'b:1', web: '' },
  ]);
  expect(webServers).toEqual([alpha.web]);
});

it("allows any node's name in the zone, and keeps the domain of passkeys there", () => {
  const dns = { zone: 'chat.example.org', port: 53, listen: undefined, addresses: undefined };
  const node = { server: 'alpha.chat.example.org:8888', web: 'https://alpha.chat.example.org:8443' };
  const addresses = announcedAddresses({ ...settings, url: `${url}:8443`, dns }, [node]);
  expect(addresses.nodeOrigins).toBe('https://*.chat.example.org:8443');
  expect(passkeyDomain(passkeySite({ addresses }, 'alpha.chat.example.org'))).toBe('chat.example.org');
});

it('keeps the domain of passkeys when nodes join, and when a URL is added to web_addresses', () => {
  const domain = (...given: Parameters<typeof announcedAddresses>) =>
    passkeyDomain(passkeySite({ addresses: announcedAddresses(...given) }, 'chat.example.org'));
  expect(domain(settings, [])).toBe('chat.example.org');
  expect(domain(settings, [alpha])).toBe('chat.example.org');
  for (const one of [undefined, url])
    expect(domain({ ...settings, url: one, webAddresses: [alpha.web] }, [alpha])).toBe('example.org');
});

it("pairs a node's web address with its Raft host, unless that port is closed or not announced", () => {
  const nodes = ['http://vm:8080', 'http://localhost:8080', ''].map((web) => ({
    web,
    address: '[fd00::2]:9888',
  }));
  expect(webPortsOf(settings, nodes)).toEqual([{ url: 'http://vm:8080', host: 'fd00::2' }]);
  expect(webPortsOf({ ...settings, webAddresses: ['http://vpn:8080'] }, nodes)).toEqual([]);
});
