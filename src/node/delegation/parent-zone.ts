// Reads the delegation from the parent zone's own servers. A resolver would return the nodes' NS records instead of the
// parent's, and no glue, so it is used only to find those servers.
import { Resolver } from 'node:dns/promises';
import { SocketAddress, isIPv6 } from 'node:net';
import { formatAddress } from '../../cluster/etcd-supervisor/peers.js';
import { isInZone, type DnsConfig } from '../../config/dns-config.js';
import { timeoutSignal } from '../../platform/jobs/timeout-signal.js';
import { askServer, type DnsQuestion, type DnsResponse, type ServerAddress } from './ask-server.js';
import { isReservedName } from './zone-advice.js';

/** The target of an NS record. `addresses`: its glue, or for a name outside the zone, what it resolves to. */
export type NameServerEntry = { readonly name: string; readonly addresses: readonly string[] };

/** What one server of the parent zone says. No entries: the zone is not delegated. */
export type Referral = {
  readonly server: string;
  readonly entries: readonly NameServerEntry[];
  /** Whether the parent answers for the name itself, with A, AAAA or CNAME records. */
  readonly hasAddress: boolean;
};

export type ParentSettings = Pick<DnsConfig, 'zone' | 'resolver'>;

/** Nothing is known about the delegation. The message is a clause. */
export class ParentUnknown extends Error {}

const maxParentServers = 8;

/** Why the parent is never asked, as a clause. */
export function whyUnchecked({ zone, resolver }: ParentSettings): string | undefined {
  return resolver === undefined && isReservedName(zone)
    ? `${zone} is reserved for tests and examples, and dns.resolver is not set`
    : undefined;
}

/** One referral for each server that responds. `timeout`: milliseconds for each step. Throws ParentUnknown. */
export async function readReferrals(
  settings: ParentSettings,
  timeout: number,
  signal?: AbortSignal,
): Promise<Referral[]> {
  const unchecked = whyUnchecked(settings);
  if (unchecked !== undefined) throw new ParentUnknown(unchecked);
  const resolver = new Resolver({ timeout: Math.ceil(timeout / 3), tries: 2 });
  if (settings.resolver) resolver.setServers([formatAddress(settings.resolver)]);
  const cancel = (): void => resolver.cancel();
  signal?.addEventListener('abort', cancel);
  try {
    const { parent, servers } = await findParent(settings.zone, resolver);
    const ask = async (server: string): Promise<Referral> => {
      const hosts = await addressesOf(server, resolver);
      const deadline = timeoutSignal(timeout, signal);
      const { entries, hasAddress } = await Promise.any(
        hosts.map(async (host) => {
          // One program can be both the resolver and the parent's server.
          const port = host === settings.resolver?.host ? settings.resolver.port : 53;
          return askParent({ host, port }, settings.zone, deadline);
        }),
      );
      const completed = entries.map(async ({ name, addresses }) => ({
        name,
        addresses: isInZone(name, settings.zone) ? addresses : await addressesOf(name, resolver),
      }));
      return { server, hasAddress, entries: await Promise.all(completed) };
    };
    const results = await Promise.allSettled(servers.sort().slice(0, maxParentServers).map(ask));
    const referrals = results.flatMap((one) => (one.status === 'fulfilled' ? [one.value] : []));
    if (referrals.length > 0) return referrals;
    const reasons = results.map((one): unknown => one.status === 'rejected' && one.reason);
    throw (
      reasons.find((reason) => reason instanceof ParentUnknown) ??
      new ParentUnknown(`no name server of ${parent} gives a usable response`)
    );
  } finally {
    signal?.removeEventListener('abort', cancel);
    cancel();
  }
}

async function findParent(zone: string, resolver: Resolver): Promise<{ parent: string; servers: string[] }> {
  const labels = zone.split('.');
  for (let start = 1; start < labels.length; start += 1) {
    const parent = labels.slice(start).join('.');
    const servers = await orNone(parent, resolver.resolveNs(parent));
    if (servers.length > 0) return { parent, servers };
  }
  throw new ParentUnknown(`the resolver knows no parent zone of ${zone}`);
}

async function addressesOf(name: string, resolver: Resolver): Promise<string[]> {
  const lists = [resolver.resolve4(name), resolver.resolve6(name)].map(async (one) => orNone(name, one));
  return (await Promise.all(lists)).flat().map(canonical).sort();
}

/** Only a definite "no" is an empty list. */
async function orNone(name: string, lookup: Promise<string[]>): Promise<string[]> {
  return lookup.catch((cause: unknown) => {
    if (['ENODATA', 'ENOTFOUND'].includes((cause as NodeJS.ErrnoException).code ?? '')) return [];
    throw new ParentUnknown(`the resolver cannot look up ${name}`, { cause });
  });
}

async function askParent(
  server: ServerAddress,
  name: string,
  signal: AbortSignal,
): Promise<Omit<Referral, 'server'>> {
  const ask = async (type: DnsQuestion['type']): Promise<DnsResponse> => {
    const short = await askServer(server, 'UDP', { name, type }, signal);
    const response = short.flag_tc ? await askServer(server, 'TCP', { name, type }, signal) : short;
    if (!['NOERROR', 'NXDOMAIN'].includes(response.rcode ?? '')) throw new Error('the server has failed');
    return response;
  };
  const entries = entriesOf(await ask('NS'), name);
  const responses = entries.length > 0 ? [] : await Promise.all([ask('A'), ask('AAAA')]);
  return { entries, hasAddress: responses.some(({ answers = [] }) => answers.length > 0) };
}

function entriesOf(response: DnsResponse, zone: string): NameServerEntry[] {
  const { flag_aa: isAuthority, answers = [], authorities = [], additionals = [] } = response;
  // An answer without authority comes from a cache, such as that of a firewall that intercepts port 53.
  const names = [...(isAuthority ? answers : []), ...authorities].flatMap((record) =>
    record.type === 'NS' && record.name.toLowerCase() === zone ? [record.data.toLowerCase()] : [],
  );
  const isReferral = answers.length === 0 && names.length > 0;
  if (!isReferral && !isAuthority) throw new Error('the server is not authoritative');
  return [...new Set(names)].sort().map((name) => ({
    name,
    addresses: additionals
      .flatMap((record) =>
        (record.type === 'A' || record.type === 'AAAA') && record.name.toLowerCase() === name
          ? [canonical(record.data)]
          : [],
      )
      .sort(),
  }));
}

function canonical(address: string): string {
  return new SocketAddress({ address, family: isIPv6(address) ? 'ipv6' : 'ipv4' }).address;
}
