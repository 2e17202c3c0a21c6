import { createPublicKey } from 'node:crypto';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { pino } from 'pino';
import { assert, expect, it, onTestFinished } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import { raiseSchema } from '../../src/chat/store-access/schema.js';
import { certifyKey, makeAuthority } from '../../src/cluster/certs/certificate-maker.js';
import { Acme } from '../../src/node/acme/acme.js';
import { readConfig } from '../../src/config/config.js';
import { NameServer } from '../../src/node/dns/name-server.js';
import { certificateConditions } from '../../src/operations/metrics/certificate-conditions.js';
import { JobMetrics } from '../../src/operations/metrics/job-metrics.js';
import { TcpPort } from '../../src/transport/network/tcp-port.js';
import { createTlsServer } from '../../src/transport/network/tls-server.js';
import { startPebble } from '../testkit/external/pebble.js';
import { shownCertificate } from '../testkit/network/shown-certificate.js';
import { MemoryStore } from '../testkit/store/memory-store.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';

const zone = 'chat.test';
const ownName = `alpha.${zone}`;
const day = 86_400_000;
const logger = pino({ level: 'silent' });

/** Starts one node again and again. Pebble asks a name server that reads the challenges from the current one. */
async function setUp() {
  const world = { delegated: false, offset: 0, acme: undefined as Acme | undefined };
  const nodes = [{ id: 'alpha', name: ownName, addresses: ['127.0.0.1'], ready: true }];
  const source = {
    zone: () => ({ name: zone, nodes, current: true, caa: [] }),
    challenges: async () => (world.delegated && world.acme ? world.acme.challenges() : []),
  };
  const server = new NameServer({ source, port: 0, listen: ['127.0.0.1'], log: logger });
  onTestFinished(async () => server.close());
  await server.start();
  const pebble = await startPebble({ names: {}, resolver: `127.0.0.1:${server.status().port}` });
  const store = new MemoryStore();
  await raiseSchema(store);
  const folder = await temporaryFolder();
  const start = async (dns: boolean) => {
    await world.acme?.close();
    const path = join(folder, 'config.json');
    const file = { url: `https://${zone}`, node: { id: 'alpha', address: '127.0.0.1:9888' }, dns };
    await writeFile(path, JSON.stringify({ ...file, acme: pebble.settings, server_data: folder }));
    const config = readConfig(path, {});
    assert(config.acme);
    const acme = await Acme.open({
      config,
      settings: config.acme,
      own: undefined,
      logger,
      observer: new JobMetrics(),
      lookUp: async () => Promise.resolve(world.delegated ? [ownName] : []),
    });
    world.acme = acme;
    onTestFinished(async () => acme.close());
    await acme.listen('127.0.0.1', () => () => undefined);
    const port = new TcpPort(
      createTlsServer(acme.certificates, (socket) => socket.on('error', () => undefined)),
    );
    const number = await port.listen('127.0.0.1', 0);
    onTestFinished(async () => port.close(0));
    const now = () => Date.now() + world.offset;
    acme.start(store, now);
    return {
      acme,
      shown: async (name: string) =>
        (await shownCertificate('127.0.0.1', number, name, pebble.root))?.subjectAltName,
      names: () => acme.status().certificates.map(({ name }) => name),
      waits: () => acme.status().certificates.some(({ error }) => error.includes('NS records')),
      conditions: () =>
        certificateConditions('alpha', { grpc: undefined, raft: undefined, acme, now }).map(
          ({ id, severity }) => `${id} ${severity}`,
        ),
    };
  };
  return { world, pebble, folder, start };
}

it('a new cluster orders nothing before its NS records exist, and keeps the wildcard after dns is turned off', async () => {
  const { world, pebble, start } = await setUp();
  const node = await start(true);
  await eventually('the node waits for the NS records', node.waits);
  expect([node.names(), node.conditions()]).toEqual([[`*.${zone}`], ['ACME_NOT_ISSUED critical']]);
  expect(pebble.program.output).not.toContain('Added order');

  world.delegated = true;
  await eventually('the wildcard arrives', () => node.acme.isTrusted(ownName), 90_000);
  for (const name of [zone, ownName]) expect(await node.shown(name)).toContain(`DNS:*.${zone}`);
  expect([node.acme.isTrusted(`a.${ownName}`), node.conditions()]).toEqual([false, []]);
  await eventually('the challenges are gone', async () => (await node.acme.challenges()).length === 0);
  expect(pebble.program.output.match(/Added order/g)).toHaveLength(1);

  const off = await start(false);
  expect(await off.shown(zone)).toContain(`DNS:${zone}`);
  await eventually('HTTP-01 takes over', async () => (await off.shown(zone)) === `DNS:${zone}`, 90_000);
}, 180_000);

it('a cluster that turns dns on relies on HTTP-01 until the wildcard arrives, and again if that is not renewed', async () => {
  const { world, start } = await setUp();
  const before = await start(false);
  await eventually('the first certificate arrives', () => before.acme.isTrusted(zone), 90_000);

  const node = await start(true);
  await eventually('the node waits for the NS records', node.waits);
  expect(await node.shown(zone)).toBe(`DNS:${zone}`);
  expect([node.names(), node.conditions()]).toEqual([[zone, `*.${zone}`], ['ACME_NOT_ISSUED warning']]);
  const first = node.acme.certificates.get(zone);
  await node.acme.renew(zone);
  await eventually('HTTP-01 renews', () => node.acme.certificates.get(zone) !== first, 90_000);

  world.delegated = true;
  await node.acme.renew(`*.${zone}`);
  await eventually('the wildcard arrives', () => node.acme.isTrusted(ownName), 90_000);
  expect([node.names(), await node.shown(zone)]).toEqual([[`*.${zone}`], await node.shown(ownName)]);

  world.delegated = false;
  const old = node.acme.certificates.get(zone);
  world.offset = 85 * day;
  await eventually('HTTP-01 stands in', () => node.acme.certificates.get(zone) !== old, 90_000);
}, 180_000);

it('a wildcard that has expired while dns was off neither alarms nor skips the wait for the NS records', async () => {
  const { folder, start } = await setUp();
  const before = await start(false);
  await eventually('the first certificate arrives', () => before.acme.isTrusted(zone), 90_000);
  const lifetime = { from: new Date(Date.now() - 100 * day), days: 90 };
  const own = await makeAuthority('old', lifetime);
  const subject = { commonName: zone, names: [`*.${zone}`, zone], publicKey: createPublicKey(own.key) };
  const path = join(folder, 'alpha', 'public-certificates', `_.${zone}.pem`);
  await writeFile(path, own.key + (await certifyKey(own, subject, lifetime)));

  const node = await start(true);
  expect(node.acme.certificates.get(`*.${zone}`)).toBeDefined();
  await eventually('the node waits for the NS records', node.waits);
  expect(node.conditions()).toEqual(['ACME_NOT_ISSUED warning']);
}, 180_000);
