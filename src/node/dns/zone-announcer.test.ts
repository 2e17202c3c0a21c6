import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { makeCertificate, readCertificate } from '../../../test/testkit/server/certificates.js';
import { temporaryFolder } from '../../../test/testkit/temporary-folder.js';
import { readConfig } from '../../config/config.js';
import type { OwnAddresses } from '../peers/node-directory.js';
import { peerEndpoints } from '../peers/peer-endpoints.js';
import { ZoneAnnouncer, type ZoneAnnouncerDependencies } from './zone-announcer.js';

const own = { server: 'alpha.test:8888', web: 'https://alpha.test:443' };
const named = { server: 'a.chat.test:8888', web: 'https://a.chat.test' };
const tls = { cert: 'cert.pem', key: 'key.pem' };

/** Returns what the node has announced so far. */
async function start(
  settings: object,
  parts: Partial<ZoneAnnouncerDependencies> = {},
): Promise<OwnAddresses[]> {
  const path = join(await temporaryFolder(), 'config.json');
  const node = { id: 'a', address: '192.0.2.1:9888' };
  await writeFile(
    path,
    JSON.stringify({ url: 'https://chat.test', web_port: 443, node, acme: {}, dns: true, ...settings }),
  );
  const announced: OwnAddresses[] = [];
  const announcer = new ZoneAnnouncer({
    config: readConfig(path, {}),
    certificates: undefined,
    observer: undefined,
    isTrusted: () => false,
    announce: (addresses) => announced.push(addresses),
    readMachine: async () => Promise.resolve([{ address: '203.0.113.1', isRouted: true }]),
    ...parts,
  });
  onTestFinished(async () => announcer.close());
  await announcer.start('0.0.0.0', '192.0.2.1');
  announcer.announce(own);
  return announced;
}

it('gives clients its own name once a public certificate covers it', async () => {
  let isIssued = false;
  const announced = await start({}, { isTrusted: (name) => isIssued && name === 'a.chat.test' });
  expect(announced).toMatchObject([{ ...own, zone: { addresses: ['203.0.113.1'], servesDns: true } }]);
  isIssued = true;
  await expect.poll(() => announced).toMatchObject([own, named]);
});

it.each([
  ['a.chat.test', named],
  ['chat.test', own],
])("follows an operator's certificate for %s", async (name, expected) => {
  const certificates = { current: await readCertificate(await makeCertificate(name)) };
  expect(await start({ acme: undefined, tls }, { certificates })).toMatchObject([expected]);
});

it.each([
  [{ web_addresses: ['https://one.test'] }, own],
  [{ trusted_proxies: ['10.0.0.1'], web_port: 8080 }, own],
  [{ trusted_proxies: ['10.0.0.1'] }, named],
])('uses its name only where no proxy is in the way: %j', async (settings, expected) => {
  expect(await start(settings, { isTrusted: () => true })).toMatchObject([expected]);
});

it('never leads the other nodes to a name in the zone', async () => {
  const [record = own] = await start({}, { isTrusted: () => true });
  const endpoints = peerEndpoints('192.0.2.1', { ...record, schema: 1 }, 'secret');
  expect(endpoints.map(({ address }) => address)).toEqual(['192.0.2.1:8888', own.server]);
});

it.each([
  [{ dns: { addresses: ['198.51.100.1'] } }, ['198.51.100.1']],
  [{ dns: false }, ['203.0.113.1']],
  [{ dns: false, web_port: 8080 }, undefined],
])('announces the addresses at which the URL works: %j', async (settings, addresses) => {
  expect((await start(settings))[0]?.zone?.addresses).toEqual(addresses);
});

it.each([
  [{}, 'letsencrypt.org'],
  [{ acme: { directory: 'https://ca.test/directory' } }, undefined],
  [{ tls }, undefined],
  [{ trusted_proxies: ['10.0.0.1'] }, undefined],
])('names an authority for CAA only if no other can be needed: %j', async (settings, authority) => {
  expect((await start(settings))[0]?.zone?.authority).toBe(authority);
});
