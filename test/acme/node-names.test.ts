import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { pino } from 'pino';
import { Registry } from 'prom-client';
import { assert, expect, it, onTestFinished } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import { raiseSchema } from '../../src/chat/store-access/schema.js';
import { Acme } from '../../src/node/acme/acme.js';
import { readConfig } from '../../src/config/config.js';
import { addAcmeMetrics } from '../../src/operations/metrics/acme-metrics.js';
import { JobMetrics } from '../../src/operations/metrics/job-metrics.js';
import { TcpPort } from '../../src/transport/network/tcp-port.js';
import { createTlsServer } from '../../src/transport/network/tls-server.js';
import { startPebble } from '../testkit/external/pebble.js';
import { shownCertificate } from '../testkit/network/shown-certificate.js';
import { MemoryStore } from '../testkit/store/memory-store.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';

it('a node announces its own name only while that has a certificate, and a private name blocks nothing', async () => {
  const pebble = await startPebble({ names: { 'chat.test': ['127.0.0.2'], 'alpha.test': ['127.0.0.1'] } });
  const store = new MemoryStore();
  await raiseSchema(store);
  const folder = await temporaryFolder();
  const open = async (id: string, host: string) => {
    const path = join(folder, `${id}.json`);
    const node = { id, address: `${id}.test:9888` };
    await writeFile(
      path,
      JSON.stringify({ url: 'https://chat.test', node, acme: pebble.settings, server_data: folder }),
    );
    const config = readConfig(path, {});
    const settings = config.acme;
    assert(settings);
    const logger = pino({ level: 'silent' });
    const acme = await Acme.open({ config, settings, own: undefined, logger, observer: new JobMetrics() });
    onTestFinished(async () => acme.close());
    await acme.listen(host, () => () => undefined);
    const announced: string[] = [];
    acme.announce({ server: '', web: `https://${id}.test` }, ({ web }) => announced.push(web));
    const registry = new Registry();
    addAcmeMetrics(registry, acme);
    return { acme, announced, registry };
  };
  const [alpha, beta] = [await open('alpha', '127.0.0.1'), await open('beta', '127.0.0.2')];
  const port = new TcpPort(
    createTlsServer(alpha.acme.certificates, (socket) => socket.on('error', () => undefined)),
  );
  const number = await port.listen('127.0.0.1', 0);
  onTestFinished(async () => port.close(0));
  let offset = 0;
  for (const { acme } of [alpha, beta]) acme.start(store, () => Date.now() + offset);

  const settled = () =>
    [alpha, beta].every(({ acme }) => acme.isTrusted('chat.test')) &&
    alpha.announced.length === 2 &&
    beta.acme.status().certificates.some(({ error }) => error.includes('could not validate'));
  await eventually('all orders have ended', settled, 90_000);
  for (const name of ['chat.test', 'alpha.test'])
    expect((await shownCertificate('127.0.0.1', number, name, pebble.root))?.subjectAltName).toBe(
      `DNS:${name}`,
    );
  expect(beta.announced).toEqual(['']);
  expect(await beta.registry.metrics()).toContain('holdfast_acme_overdue_certificates 0');

  offset = 91 * 86_400_000;
  await eventually('the name is withdrawn', () => alpha.announced.length === 3);
  expect(alpha.announced).toEqual(['', 'https://alpha.test', '']);
  expect(await alpha.registry.metrics()).toContain('holdfast_acme_overdue_certificates 2');
}, 180_000);
