import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { temporaryFolder } from '../../test/testkit/temporary-folder.js';
import { letsEncrypt } from './acme-config.js';
import { readConfig } from './config.js';

async function read(settings: object, env = {}) {
  const path = join(await temporaryFolder(), 'config.json');
  await writeFile(path, JSON.stringify({ url: 'https://Chat.test:8443', acme: {}, ...settings }));
  return readConfig(path, env, 'peers' in settings ? 'a' : undefined).acme;
}

it('takes the directory from the file, the environment or the default', async () => {
  const env = { HOLDFAST_ACME_DIRECTORY: 'https://b.test' };
  expect((await read({ acme: { directory: 'https://a.test' } }, env))?.directory).toBe('https://a.test');
  expect((await read({}, env))?.directory).toBe('https://b.test');
  expect(await read({})).toEqual({ name: 'chat.test', directory: letsEncrypt, httpPort: 80 });
});

it.each([
  [{ url: undefined }, 'needs a "url"'],
  [{ url: 'http://chat.test' }, 'needs a "url"'],
  [{ url: 'https://192.0.2.1' }, 'a domain name'],
  [{ acme: { directory: 'http://a.test' } }, 'starts with https://'],
  [{ acme: { email: 'ops' } }, 'must be an email address'],
  [{ distributed_mode: true, peers: { a: 'localhost:9888' } }, 'requires a separate "peer_port"'],
])('refuses %j', async (settings, message) => {
  await expect(read(settings)).rejects.toThrow(message);
});
