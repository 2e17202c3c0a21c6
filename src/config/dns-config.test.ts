import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { temporaryFolder } from '../../test/testkit/temporary-folder.js';
import { readConfig } from './config.js';

async function read(settings: object) {
  const path = join(await temporaryFolder(), 'config.json');
  const node = { id: 'a', address: '192.0.2.1:9888' };
  await writeFile(path, JSON.stringify({ url: 'https://Chat.test.:8443', node, dns: true, ...settings }));
  return readConfig(path, {}).dns;
}

it('is off unless it is turned on', async () => {
  for (const dns of [undefined, false, 'false']) expect(await read({ dns })).toBeUndefined();
  expect(await read({})).toEqual({ zone: 'chat.test', port: 53 });
});

it('has each address once, in its shortest form', async () => {
  const dns = await read({ dns: { addresses: ['2001:DB8:0::1', '2001:db8::1', ' 192.0.2.1'] } });
  expect(dns?.addresses).toEqual(['2001:db8::1', '192.0.2.1']);
});

it.each([
  [{ node: undefined }, 'needs a cluster'],
  [{ url: undefined }, 'needs a "url" with a domain name'],
  [{ url: 'https://192.0.2.1' }, 'needs a "url" with a domain name'],
  [{ url: 'https://localhost' }, 'needs a "url" with a domain name'],
  [{ node: { id: 'a', address: 'A.chat.test:9888' } }, 'could not find each other'],
  [{ dns: 'yes' }, 'must be true, false or an object'],
  [{ dns: { adresses: [] } }, 'Did you mean "addresses"?'],
  [{ dns: { addresses: [] } }, 'must be a list of IP addresses'],
  [{ dns: { addresses: ['a.test'] } }, 'must be an IP address'],
  [{ dns: { addresses: ['0.0.0.0'] } }, 'that visitors can connect to'],
  [{ dns: { addresses: ['fe80::1'] } }, 'that visitors can connect to'],
  [{ dns: { listen: ['192.0.2.1:53'] } }, 'without a port'],
])('refuses %j', async (settings, text) => {
  await expect(read(settings)).rejects.toThrow(text);
});
