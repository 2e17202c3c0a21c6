import { once } from 'node:events';
import { readFile, stat } from 'node:fs/promises';
import { createServer } from 'node:http';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import { freePorts } from '../../harness/free-port.js';
import { CommandLine } from '../testkit/cli/command-line.js';
import { startPebble, type Pebble } from '../testkit/external/pebble.js';
import { shownCertificate } from '../testkit/network/shown-certificate.js';
import { itLong } from '../testkit/runner/how-often.js';
import { makeCertificate } from '../testkit/server/certificates.js';
import { ServerProcess } from '../testkit/server/server-process.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';

const name = 'chat.example.test';
const host = '127.0.0.1';
const names = { [name]: [host] };
const limits = { timeout: 180_000 };

async function start(pebble: Pebble, more = {}) {
  const folder = await temporaryFolder();
  const [port = 0, webPort = 0] = await freePorts(2);
  const config = { url: `https://${name}`, host, port, web_port: webPort, acme: pebble.settings, ...more };
  const server = await ServerProcess.start(folder, { config });
  const shell = new CommandLine(folder, '');
  const certs = async (...words: string[]) => shell.run(['certs', ...words, '--config', server.configPath]);
  const shown = async (at = webPort) => shownCertificate(host, at, name, pebble.root);
  const trusted = async () =>
    eventually('the certificate is trusted', async () => !!(await shown()), 90_000, 100);
  return { folder, server, shell, port, certs, shown, trusted };
}

it(
  'gets a certificate for both ports, renews it on request, and keeps it out of backups',
  limits,
  async () => {
    const pebble = await startPebble({ names });
    const { folder, server, shell, port, certs, shown, trusted } = await start(pebble);
    await trusted();
    const first = await shown();
    expect((await shown(port))?.serialNumber).toBe(first?.serialNumber);

    const plain = async (path: string) =>
      fetch(`http://${host}:${pebble.httpPort}${path}`, { redirect: 'manual' });
    expect((await plain('/a?b=c')).headers.get('location')).toBe(`https://${name}/a?b=c`);
    expect((await plain('/.well-known/acme-challenge/unknown')).status).toBe(404);

    for (const flags of [[], ['--new-account']]) {
      const before = (await shown())?.publicKey.export({ format: 'jwk' });
      expect(await certs('renew', ...flags)).toMatchObject({ status: 0 });
      await trusted();
      expect((await shown())?.publicKey.export({ format: 'jwk' })).not.toEqual(before);
    }
    await pebble.program.printed(/now 2 accounts/);
    expect(JSON.parse((await certs('status', '--json')).out)).toMatchObject({
      certificates: [{ name, shared: true, failures: 0, error: null, retry_time: null }],
      http_error: null,
    });
    expect((await certs('renew', 'other.test')).err).toContain("is not one of this server's names");
    expect((await stat(join(folder, 'data/public-certificates', `${name}.pem`))).mode & 0o777).toBe(0o600);

    await pebble.program.kill();
    expect((await certs('renew')).err).toContain('the CA cannot be reached');
    expect(await server.stop()).toBe(0);
    const file = join(folder, 'backup.jsonl');
    expect(await shell.start(['backup', file, server.configPath])).toMatchObject({ status: 0 });
    const entries = (await readFile(file, 'utf8'))
      .split('"')
      .map((part) => Buffer.from(part, 'base64').toString());
    expect(entries.join()).not.toMatch(/acme|PRIVATE KEY/);
    expect(await shell.start(['restore', file, server.configPath])).toMatchObject({ status: 0 });
    await server.start();
    expect(await shown()).toBeDefined();
  },
);

itLong(
  'starts while another program has the port for challenges, says so, and recovers',
  limits,
  async () => {
    const pebble = await startPebble({ names });
    const other = createServer((_, response) => response.writeHead(404).end()).listen(pebble.httpPort, host);
    onTestFinished(() => void other.close());
    await once(other, 'listening');
    const { server, certs, shown } = await start(pebble);
    const status = async () => (await certs('status')).out;
    await eventually(
      'the error shows',
      async () => (await status()).includes('could not validate'),
      90_000,
      250,
    );
    expect(await status()).toMatch(
      /no certificate yet[^]+next attempt[^]+stop the program that is using the port/,
    );
    expect(server.log).toContain(`port ${pebble.httpPort} cannot be opened`);
    expect(await shown()).toBeUndefined();
    other.close();
    await eventually(
      'the port is open',
      async () => !(await status()).includes('cannot be opened'),
      60_000,
      250,
    );
    expect(JSON.parse((await certs('renew', '--json')).out)).toMatchObject({ name, error: null });
    expect(await shown()).toBeDefined();
  },
);

itLong(
  'renews a short-lived certificate by itself, and shows that of "tls" for other names',
  limits,
  async () => {
    const pebble = await startPebble({ names, validSeconds: 12 });
    const tls = await makeCertificate();
    const { port, shown } = await start(pebble, {
      tls,
      acme: { ...pebble.settings, email: 'ops@example.test' },
    });
    const serials = new Set<string | undefined>([undefined]);
    await eventually(
      'two were shown',
      async () => serials.add((await shown())?.serialNumber).size > 2,
      120_000,
      250,
    );
    expect(await shownCertificate(host, port, 'node.test', await readFile(tls.ca, 'utf8'))).toBeDefined();
  },
);
