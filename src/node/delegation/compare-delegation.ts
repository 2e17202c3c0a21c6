import { isInZone } from '../../config/dns-config.js';
import { addressRecord, recordsOf, type DelegatedNode, type DnsRecord } from './dns-records.js';
import type { NameServerEntry, Referral } from './parent-zone.js';

/** A difference between the parent zone and the members, and the changes to the parent zone that end it. */
export type Difference = {
  /** `stale`: resolvers are sent to a machine that is not a member. */
  readonly kind: 'stale' | 'missing' | 'not_serving';
  readonly message: string;
  readonly create: readonly DnsRecord[];
  readonly delete: readonly DnsRecord[];
};

export type Delegation = {
  /** Without NS records, it is `unused` if the parent zone has addresses for the name, and otherwise `missing`. */
  readonly state: 'matches' | 'differs' | 'unused' | 'missing';
  readonly differences: readonly Difference[];
};

/** A difference at any of the parent's servers counts, because resolvers ask all of them. */
export function compareDelegation(
  zone: string,
  nodes: readonly DelegatedNode[],
  referrals: readonly Referral[],
): Delegation {
  if (referrals.every(({ entries }) => entries.length === 0))
    return { state: referrals.some(({ hasAddress }) => hasAddress) ? 'unused' : 'missing', differences: [] };
  const found = new Map<string, { difference: Difference; servers: string[] }>();
  for (const { server, entries } of referrals)
    for (const difference of differencesOf(zone, nodes, entries)) {
      const { servers = [] } = found.get(difference.message) ?? {};
      found.set(difference.message, { difference, servers: [...servers, server] });
    }
  const differences = [...found].map(([message, { difference, servers }]) =>
    servers.length === referrals.length
      ? difference
      : { ...difference, message: `${message.slice(0, -1)} (according to ${servers.join(', ')}).` },
  );
  return { state: differences.length > 0 ? 'differs' : 'matches', differences };
}

function differencesOf(
  zone: string,
  nodes: readonly DelegatedNode[],
  entries: readonly NameServerEntry[],
): Difference[] {
  // Some DNS hosts serve no glue. With them, the NS records have names outside the zone, and only the address counts.
  const leadsTo = ({ name, addresses }: NameServerEntry, node: DelegatedNode): boolean =>
    isInZone(name, zone) ? name === node.name : addresses.some((one) => node.addresses.includes(one));
  const missing = nodes
    .filter((node) => node.servesDns !== false && !entries.some((entry) => leadsTo(entry, node)))
    .map((node) => differs('missing', `${node.id} has no NS record.`, { create: recordsOf(zone, [node]) }));
  const ofEntries = entries.flatMap((entry) =>
    judgeEntry(
      zone,
      entry,
      nodes.filter((node) => leadsTo(entry, node)),
    ),
  );
  return [...ofEntries, ...missing];
}

/** `targets`: the members that the record leads to. */
function judgeEntry(zone: string, entry: NameServerEntry, targets: readonly DelegatedNode[]): Difference[] {
  const { name, addresses } = entry;
  const record = { name: zone, type: 'NS', value: name } as const;
  const recordsFor = (list: readonly string[]) => list.map((address) => addressRecord(name, address));
  const [node] = targets;
  if (!node) {
    const at = addresses.length > 0 ? ` (${addresses.join(', ')})` : '';
    const glue = isInZone(name, zone) ? recordsFor(addresses) : [];
    const message = `An NS record points to ${name}${at}, which is not a member.`;
    return [differs('stale', message, { delete: [record, ...glue] })];
  }
  if (node.servesDns === false)
    return [
      differs('not_serving', `An NS record points to ${node.id}, which has "dns" turned off.`, {
        delete: [record],
      }),
    ];
  const known = targets.flatMap((target) => target.addresses);
  if (known.length === 0) {
    const message = `${node.id} has no public address, so it gets no visitors until you set dns.addresses there.`;
    // A member that has announced nothing yet cannot be compared.
    return node.servesDns ? [differs('missing', message, {})] : [];
  }
  const wrong = addresses.filter((address) => !known.includes(address));
  const create = recordsFor(node.addresses.filter((address) => !addresses.includes(address)));
  if (wrong.length > 0) {
    const message = `${name} points to ${wrong.join(', ')}, but ${node.id} is at ${node.addresses.join(', ')}.`;
    return [differs('stale', message, { create, delete: recordsFor(wrong) })];
  }
  return addresses.length > 0 ? [] : [differs('missing', `${name} has no glue record.`, { create })];
}

function differs(
  kind: Difference['kind'],
  message: string,
  changes: Partial<Pick<Difference, 'create' | 'delete'>>,
): Difference {
  return { kind, message, create: [], delete: [], ...changes };
}
