// Five machines that answer DNS for the chat's name, set up with the manual's commands and the records that these print.
import type { Host } from '../../harness/bed/host.js';
import { eventually } from '../../harness/deadline.js';
import { openLocalEtcd } from '../../src/operations/operator/local-etcd.js';
import { password } from '../testkit/client/api-client.js';
import { startPebble } from '../testkit/external/pebble.js';
import { DnsTree, useResolver } from '../testkit/hosts/dns-tree.js';
import { GuideSite } from '../testkit/hosts/guide-site.js';
import {
  awaitCertificate,
  initWithDns,
  join,
  makeToken,
  name,
  startAsPrinted,
  timeout,
  url,
} from './public-site.js';

export type DnsSite = Awaited<ReturnType<typeof startDnsSite>>;

const machine = { realClock: true };
/** Milliseconds in each direction, between any two machines and between a machine and anybody else. */
const delay = 10;

export const ownName = (host: Host) => `${host.name}.${name}`;

/** Ann is signed in on the bed's client, and her channel #ops has a webhook. */
export async function startDnsSite() {
  const site = await GuideSite.start(5, machine);
  const { bed, hosts } = site;
  const alpha = site.host(0);
  await bed.delayBetween(
    hosts.map((host) => [host]),
    delay,
  );
  /** A host that isn't a node. */
  const addHost = async (hostName: string) => {
    const host = await bed.addHost(hostName, machine);
    await bed.delayBetween([[host], hosts], delay);
    return host;
  };
  const tree = new DnsTree(await addHost('root'));
  const records = new Set<string>();
  const delegate = async (output: string) => {
    for (const line of output.match(/^\S+\. +\d+ IN .*/gm) ?? []) records.add(line);
    await tree.publish([...records]);
  };
  const founded = await site.shell(alpha, initWithDns);
  await delegate(founded);

  const authority = await addHost('authority');
  await Promise.all([tree.startResolver(authority, 'Unbound'), tree.startResolver(bed.client, 'BIND')]);
  for (const host of hosts) await useResolver(host, bed.client);
  const pebble = await startPebble({ host: authority, names: {}, resolver: `${authority.address}:53` });
  site.env = { ...pebble.env, HOLDFAST_TIMEOUT: '60' };
  site.ca = pebble.rootFile;

  const first = await startAsPrinted(site, alpha, founded);
  const token = (await site.shell(alpha, makeToken)).trim();
  const outputs: string[] = [];
  const others = await Promise.all(
    hosts.slice(1).map(async (host) => {
      const joined = await site.shell(host, join.replace('beta', host.name).replace('TOKEN', token));
      outputs.push(joined);
      return startAsPrinted(site, host, joined);
    }),
  );
  await delegate(outputs.join('\n'));
  await awaitCertificate(site, hosts);
  await awaitAllReady(site);

  const desk = async (commands: string) => site.shell(bed.client, commands);
  const [invitation = ''] = /\S+#\/signup\/\S+/.exec(founded) ?? [];
  await desk(`echo '${password}' | holdfast --server ${url} account create ann --invitation '${invitation}'`);
  await desk("holdfast channel create '#ops'");
  const webhook = (await desk("holdfast bot create '#ops' alerts")).trim();
  return { site, tree, authority, addHost, desk, webhook, nodes: [first, ...others] };
}

/** Resolves once the host's node leads. */
export async function makeLeader({ site }: DnsSite, leader: Host): Promise<void> {
  const call = { deadline: 3_000 };
  const leadsOrAsks = async (host: Host) => {
    const { client, close } = await openLocalEtcd(host.path('/var/lib/holdfast'), host.name);
    try {
      const status = await client.status(call);
      if (status.leader !== status.header?.memberId) return false;
      if (host === leader) return true;
      const { members } = await client.memberList({}, call);
      await client.moveLeader({ targetID: members.find((one) => one.name === leader.name)?.ID ?? 0n }, call);
      return false;
    } catch {
      return false;
    } finally {
      await close();
    }
  };
  const leads = async () => (await Promise.all(site.hosts.map(leadsOrAsks))).includes(true);
  await eventually(`${leader.name} leads`, leads, timeout, 250);
}

/** Resolves once every node names all five in its answers. */
export async function awaitAllReady({ bed, hosts }: GuideSite): Promise<void> {
  const script = `
    const counts = await Promise.all(process.argv.slice(1).map(async (server) => {
      const resolver = new (await import('node:dns/promises')).Resolver({ timeout: 1000, tries: 1 });
      resolver.setServers([server]);
      return (await resolver.resolve4('${name}').catch(() => [])).length;
    }));
    console.log(String(Math.min(...counts)));`;
  const command = [
    process.execPath,
    '--input-type=module',
    '-e',
    script,
    ...hosts.map(({ address }) => address),
  ];
  const isWhole = async () => Number(await bed.client.run(command)) === hosts.length;
  await eventually('all nodes are ready', isWhole, timeout, 1_000);
}
