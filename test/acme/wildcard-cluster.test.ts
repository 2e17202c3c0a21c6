import { Resolver } from 'node:dns/promises';
import { pino } from 'pino';
import { assert, expect, it, onTestFinished } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import { freePorts } from '../../harness/free-port.js';
import { NameServer } from '../../src/node/dns/name-server.js';
import { CommandLine } from '../testkit/cli/command-line.js';
import { startPebble } from '../testkit/external/pebble.js';
import { shownCertificate } from '../testkit/network/shown-certificate.js';
import { ServerProcess } from '../testkit/server/server-process.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';

const zone = 'chat.example.test';
const hosts = [1, 2, 3, 4, 5].map((number) => `127.0.0.${number}`);

it('five nodes answer DNS-01, and finish a renewal after the ordering node and another have died', async () => {
  const [port = 0, webPort = 0, peerPort = 0, raftPort = 0] = await freePorts(4);
  const live = new Set(hosts);
  const ask = async (host: string): Promise<string[]> => {
    const { log = '' } = nodes.find((node) => node.host === host)?.server ?? {};
    const [, dnsPort = ''] = /"port":(\d+),"msg":"answering DNS queries"/.exec(log) ?? [];
    const resolver = new Resolver({ timeout: 2_000, tries: 1 });
    resolver.setServers([`${host}:${dnsPort}`]);
    return (await resolver.resolveTxt(`_acme-challenge.${zone}`).catch(() => [])).flat();
  };
  // Pebble asks only one server. This one passes on the values that all live nodes have.
  const source = {
    zone: () => ({
      name: zone,
      current: true,
      caa: [],
      nodes: hosts.map((host, i) => ({
        id: `node${i}`,
        name: `node${i}.${zone}`,
        addresses: [host],
        ready: true,
      })),
    }),
    challenges: async () =>
      (await Promise.all([...live].map(ask))).reduce((a, b) => a.filter((value) => b.includes(value))),
  };
  const relay = new NameServer({ source, port: 0, listen: ['127.0.0.1'], log: pino({ level: 'silent' }) });
  onTestFinished(async () => relay.close());
  await relay.start();
  const resolver = `127.0.0.1:${relay.status().port}`;
  const pebble = await startPebble({ names: {}, resolver });
  const useResolver = `import dns from 'node:dns'; dns.setServers(['${resolver}']);`;
  const settings = {
    url: `https://${zone}`,
    acme: pebble.settings,
    search: false,
    port,
    web_port: webPort,
    peer_port: peerPort,
    distributed_mode: true,
    peers: Object.fromEntries(hosts.map((host, i) => [`node${i}`, `${host}:${raftPort}`])),
  };
  const nodes = await Promise.all(
    hosts.map(async (host, i) => {
      const id = `node${i}`;
      const server = await ServerProcess.launch(await temporaryFolder(), {
        nodeId: id,
        config: { ...settings, host, dns: { port: 0, listen: [host], addresses: [host] } },
        env: { NODE_OPTIONS: `--import=data:text/javascript,${encodeURIComponent(useResolver)}` },
      });
      return { id, host, server };
    }),
  );
  const commonSerial = async (former?: string) => {
    let serials: (string | undefined)[] = [];
    const agree = async () => {
      const shown = nodes
        .filter(({ host }) => live.has(host))
        .flatMap(({ id, host }) =>
          [webPort, port].flatMap((at) =>
            [zone, `${id}.${zone}`].map(async (name) => shownCertificate(host, at, name, pebble.root)),
          ),
        );
      serials = (await Promise.all(shown)).map((certificate) => certificate?.serialNumber);
      return serials.every((serial) => serial !== undefined && serial !== former && serial === serials[0]);
    };
    await eventually('the nodes show one new certificate for all names', agree, 200_000, 1_000);
    return serials[0];
  };
  const first = await commonSerial();
  const issued = () => pebble.program.output.match(/Issued certificate serial/g);
  expect(issued()).toHaveLength(1);

  // A frozen CA keeps the order open until its node is dead.
  const orders = () => nodes.map(({ server }) => server.log.split('ordering a public certificate').length);
  const before = orders();
  const last = nodes[4];
  assert(last);
  pebble.program.signal('SIGSTOP');
  const shell = new CommandLine(await temporaryFolder(), '');
  const command = shell.run([
    'certs',
    'renew',
    zone,
    '--config',
    last.server.configPath,
    '--node-id',
    last.id,
  ]);
  const ordering = () => nodes.filter((_, i) => orders()[i] !== before[i]);
  await eventually('a node orders', () => ordering().length > 0, 60_000);
  const victims = [...new Set([...ordering(), last, ...nodes])].slice(0, 2);
  for (const { host } of victims) live.delete(host);
  await Promise.all(victims.map(async ({ server }) => server.kill()));
  pebble.program.signal('SIGCONT');
  await command;
  await commonSerial(first);
  expect(issued()).toHaveLength(2);

  const redirect = await fetch(`http://${[...live][0] ?? ''}:${pebble.httpPort}/a`, { redirect: 'manual' });
  expect(redirect.headers.get('location')).toBe(`https://${zone}/a`);
}, 480_000);
