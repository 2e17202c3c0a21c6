import { join } from 'node:path';
import { expect, it } from 'vitest';
import { temporaryFolder } from '../../../test/testkit/temporary-folder.js';
import { ConfigDraft } from './config-draft.js';
import { flagSettings, nameNode, withNodeDefaults, type NodeFlags } from './node-settings.js';

const url = 'https://chat.example.org';

async function settingsFor(flags: Partial<NodeFlags>) {
  const empty = ConfigDraft.read(join(await temporaryFolder(), 'config.json'));
  return withNodeDefaults(empty.with(flagSettings({ address: 'alpha', ...flags }, {})), '192.0.2.1').settings;
}

it.each([
  ['Alpha.example.', 'alpha', 'alpha.example:9888'],
  ['alpha:7000', 'alpha-7000', 'alpha:7000'],
  ['192.0.2.1', 'node-192-0-2-1', '192.0.2.1:9888'],
  ['2001:db8::1', 'node-2001-db8-1', '[2001:db8::1]:9888'],
])('names the node at %s', (given, id, address) => {
  expect(nameNode({ address: given })).toMatchObject({ id, address });
});

it.each(['https://alpha.example', '0.0.0.0', 'alpha:0', ''])('refuses the address "%s"', (address) => {
  expect(() => nameNode({ address })).toThrow('--address');
});

it.each([
  [{ url }, { web_port: 443, acme: {} }],
  [{ url: 'http://chat.example.org:81' }, { web_port: 81, insecure: true }],
  [
    { url, cert: '/a', key: '/b' },
    { web_port: 443, tls: { cert: '/a', key: '/b' } },
  ],
  [
    { url, proxy: ['127.0.0.1'] },
    { host: '127.0.0.1', trusted_proxies: ['127.0.0.1'] },
  ],
  [
    { url, proxy: ['10.0.0.0/8'] },
    { insecure: true, trusted_proxies: ['10.0.0.0/8'] },
  ],
])('completes %j', async (flags, settings) => {
  expect(await settingsFor(flags)).toEqual({
    url: flags.url,
    host: '0.0.0.0',
    peer_port: 9_889,
    ...settings,
  });
});

it.each([
  [{}, '--url is missing'],
  [{ url: `${url}/chat` }, 'without a path'],
  [{ url: 'https://192.0.2.1' }, 'public certificates are not available'],
  [{ url, cert: '/a' }, 'must be used together'],
])('refuses %j', async (flags, message) => {
  await expect(settingsFor(flags)).rejects.toThrow(message);
});
