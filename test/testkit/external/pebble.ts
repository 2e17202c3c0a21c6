import { existsSync } from 'node:fs';
import { readFile, writeFile } from 'node:fs/promises';
import { get } from 'node:https';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { fileURLToPath } from 'node:url';
import type { Host } from '../../../harness/bed/host.js';
import { eventually } from '../../../harness/deadline.js';
import { freePorts } from '../../../harness/free-port.js';
import { Program } from '../../../harness/program.js';
import { replaceFile } from '../../../src/platform/folder/replace-file.js';
import { lifetime } from '../lifetime.js';
import { makeCertificate } from '../server/certificates.js';
import { temporaryFolder } from '../temporary-folder.js';

/** The IPv4 addresses of each name. The first validation uses a name's first address, the second its second, and so on. */
export type ARecords = Readonly<Record<string, readonly string[]>>;

export type PebbleOptions = {
  readonly names: ARecords;
  /** Default: this machine's loopback address. */
  readonly host?: Host;
  /** `address:port` of a DNS server to ask instead of `names`. */
  readonly resolver?: string;
  /** Of certificates. Default: 90 days. */
  readonly validSeconds?: number;
};

export type Pebble = {
  readonly directory: string;
  /** Path of the authority of the directory's own certificate. */
  readonly ca: string;
  /** The root of the issued certificates, as PEM and as a path. */
  readonly root: string;
  readonly rootFile: string;
  /** The port that validations connect to: 80 on the test bed. */
  readonly httpPort: number;
  /** The value of `acme` in a configuration. */
  readonly settings: { readonly directory: string; readonly ca: string; readonly http_port: number };
  /** Makes a Node.js program order here by default, and trust the issued certificates. */
  readonly env: Readonly<Record<string, string>>;
  readonly program: Program;
  readonly setNames: (names: ARecords) => Promise<void>;
};

/** Let's Encrypt's test CA with a DNS server, until the test ends. It really validates. */
export async function startPebble({
  names,
  host,
  resolver,
  validSeconds = 90 * 86_400,
}: PebbleOptions): Promise<Pebble> {
  const folder = await temporaryFolder();
  const file = (name: string) => join(folder, name);
  const setNames = async (records: ARecords) => replaceFile(file('names.json'), JSON.stringify(records));
  await setNames(names);
  const script = fileURLToPath(new URL('rotating-dns.js', import.meta.url));
  const dns = await launch(host, [process.execPath, script, file('names.json')]);
  await eventually('the DNS server listens', () => dns.output.endsWith('\n'));

  const address = host?.address ?? '127.0.0.1';
  const [port = 0, managementPort = 0, httpPort = 0] = host ? [14_000, 15_000, 80] : await freePorts(3);
  const { cert, key, ca } = await makeCertificate(...(host ? [address] : []));
  const pebble = {
    listenAddress: `${address}:${port}`,
    managementListenAddress: `${address}:${managementPort}`,
    certificate: cert,
    privateKey: key,
    httpPort,
    certificateValidityPeriod: validSeconds,
  };
  await writeFile(file('pebble.json'), JSON.stringify({ pebble }));
  const program = await launch(
    host,
    [
      findPebble(),
      '-strict',
      '-config',
      file('pebble.json'),
      '-dnsserver',
      resolver ?? `127.0.0.1:${dns.output.trim()}`,
    ],
    // Even so, Pebble reuses one authorization in a hundred.
    { PEBBLE_VA_NOSLEEP: '1', PEBBLE_AUTHZREUSE: '0' },
  );

  const authority = await readFile(ca, 'utf8');
  const download = async (at: number, path: string) =>
    awaitPage(`https://127.0.0.1:${host ? await host.forward(address, at) : at}${path}`, authority);
  await download(port, '/dir');
  const root = await download(managementPort, '/roots/0');
  await writeFile(file('root.pem'), root);
  await writeFile(file('both.pem'), authority + root);
  const directory = `https://${address}:${port}/dir`;
  return {
    directory,
    ca,
    root,
    rootFile: file('root.pem'),
    httpPort,
    program,
    setNames,
    settings: { directory, ca, http_port: httpPort },
    env: { HOLDFAST_ACME_DIRECTORY: directory, NODE_EXTRA_CA_CERTS: file('both.pem') },
  };
}

async function launch(host: Host | undefined, command: readonly string[], env = {}): Promise<Program> {
  if (host) return host.launch(command, env);
  const program = new Program({ name: command.join(' '), command, env: { PATH: process.env.PATH, ...env } });
  lifetime()(async () => program.kill());
  await program.launch();
  return program;
}

async function awaitPage(url: string, ca: string): Promise<string> {
  let page = '';
  await eventually(
    'Pebble listens',
    async () => {
      page = await new Promise<string>((resolve) => {
        get(url, { ca, agent: false, headers: { 'user-agent': 'test' } }, (response) =>
          resolve(text(response)),
        ).on('error', () => resolve(''));
      });
      return page !== '';
    },
    60_000,
  );
  return page;
}

function findPebble(): string {
  const fetched = fileURLToPath(new URL('../../../.setup/pebble/bin/pebble', import.meta.url));
  return existsSync(fetched) ? fetched : 'pebble';
}
