import { isIP } from 'node:net';
import type { Answer } from 'dns-packet';
import { maxChallengeAge, type ChallengeReader } from './challenge-reader.js';
import type { Question } from './query.js';
import type { Rcode, Response } from './response.js';
import type { Zone, ZoneNode } from './zone.js';

/** How long resolvers may cache each kind of record, in seconds. */
export const ttls = {
  /** The chat's addresses. New visitors can be sent to a dead node for this long. */
  chat: 10,
  /** NS records and the nodes' own addresses. They expire together, because one is useless without the other. */
  node: 300,
  caa: 60,
  challenge: 1,
  negative: 10,
};

/** Milliseconds after storing a challenge, by when no node or resolver has earlier values. Resolvers round TTLs up. */
export const challengeDelay = maxChallengeAge + (ttls.challenge + 1) * 1_000;

type Challenges = Pick<ChallengeReader, 'read'>;

const challengeLabel = '_acme-challenge';
const failure: Response = { rcode: 'SERVFAIL' };

/** Types that are requests of their own, and not records. The last three are MAILB, MAILA and the reserved 0. */
const metaTypes: Readonly<Record<string, Rcode>> = {
  AXFR: 'REFUSED',
  IXFR: 'REFUSED',
  OPT: 'FORMERR',
  TSIG: 'FORMERR',
  TKEY: 'NOTIMP',
  UNKNOWN_253: 'NOTIMP',
  UNKNOWN_254: 'NOTIMP',
  UNKNOWN_0: 'NOTIMP',
};

/** The error for a question that this server never answers, whatever the state of the nodes. */
export function refusal({ labels, type, class: group }: Question, zone: Zone): Response | undefined {
  const apex = zone.name.split('.');
  const depth = labels.length - apex.length;
  const isOwn = group === 'IN' && apex.every((label, index) => labels[depth + index] === label);
  const rcode = isOwn ? metaTypes[type] : 'REFUSED';
  return rcode && { rcode };
}

/** For a question without a `refusal`. Only the TXT records of ACME's challenge need a wait. */
export function answer(
  { labels, type }: Question,
  zone: Zone,
  challenges: Challenges,
): Response | Promise<Response> {
  const depth = labels.length - zone.name.split('.').length;
  if (depth === 0) return answerApex(zone, type);

  const [label = ''] = labels;
  const name = `${label}.${zone.name}`;
  if (depth === 1 && label === challengeLabel)
    return type === 'TXT' ? answerChallenge(zone, name, challenges) : answerOther(zone, name, type);
  const node = depth === 1 ? zone.nodes.find((member) => member.name === name) : undefined;
  if (node) return answerNode(zone, node, type);
  // A node may have joined that an outdated view lacks.
  if (depth === 1 && !zone.current) return failure;
  return { rcode: 'NXDOMAIN', authorities: [soa(zone, ttls.negative)] };
}

function answerApex(zone: Zone, type: string): Response {
  const { name } = zone;
  switch (type) {
    case 'A':
    case 'AAAA':
      return answerChat(zone, type);
    case 'SOA':
      return found(zone, [soa(zone, ttls.negative)]);
    case 'NS':
      return answerNameServers(zone);
    case 'CAA':
      return found(
        zone,
        zone.caa.map((value) => ({ type, name, ttl: ttls.caa, data: { tag: 'issue', value } })),
      );
    default:
      return answerOther(zone, name, type);
  }
}

function answerChat(zone: Zone, type: 'A' | 'AAAA'): Response {
  const ready = zone.nodes.filter((node) => node.ready).flatMap((node) => node.addresses);
  // SERVFAIL makes the resolver ask another node, while it would believe an empty answer.
  if (!zone.current || ready.length === 0) return failure;
  const all = zone.nodes.flatMap((node) => node.addresses);
  // If only this family is down, SERVFAIL would delay the clients that wait for both families. So the answer is empty,
  // and must not be cached.
  const negativeTtl = all.some((address) => typeOf(address) === type) ? 0 : ttls.negative;
  return found(zone, addressRecords(zone.name, type, ready, ttls.chat), negativeTtl);
}

function answerNameServers(zone: Zone): Response {
  const servers = nameServers(zone);
  if (servers.length === 0) return failure;
  return {
    rcode: 'NOERROR',
    answers: servers.map(({ name }) => ({ type: 'NS', name: zone.name, ttl: ttls.node, data: name })),
    glue: (['A', 'AAAA'] as const).flatMap((type) =>
      servers.map(({ name, addresses }) => addressRecords(name, type, addresses, ttls.node)),
    ),
  };
}

function answerNode(zone: Zone, { name, addresses }: ZoneNode, type: string): Response {
  if (type !== 'A' && type !== 'AAAA') return answerOther(zone, name, type);
  // Another node may already know its addresses.
  if (addresses.length === 0) return failure;
  return found(zone, addressRecords(name, type, addresses, ttls.node));
}

async function answerChallenge(zone: Zone, name: string, challenges: Challenges): Promise<Response> {
  const values = await challenges.read().catch(() => undefined);
  if (!values) return failure;
  const records = [...new Set(values)].map((data): Answer => ({
    type: 'TXT',
    name,
    ttl: ttls.challenge,
    data,
  }));
  return found(zone, records, 0);
}

/** For a name that exists. ANY gets the placeholder of RFC 8482. */
function answerOther(zone: Zone, name: string, type: string): Response {
  if (type !== 'ANY') return found(zone, []);
  return found(zone, [{ type: 'HINFO', name, ttl: ttls.node, data: { cpu: 'RFC8482', os: '' } }]);
}

/** Without records, the SOA record says how long their absence may be cached (RFC 2308). */
function found(zone: Zone, answers: readonly Answer[], negativeTtl = ttls.negative): Response {
  return { rcode: 'NOERROR', answers, authorities: answers.length > 0 ? [] : [soa(zone, negativeTtl)] };
}

/** The zone has no secondary servers, so only `minimum` has an effect. */
function soa(zone: Zone, ttl: number): Answer {
  const data = {
    mname: nameServers(zone)[0]?.name ?? zone.name,
    rname: `hostmaster.${zone.name}`,
    serial: 1,
    refresh: 3_600,
    retry: 600,
    expire: 1_209_600,
    minimum: ttls.negative,
  };
  return { type: 'SOA', name: zone.name, ttl, data };
}

function nameServers({ nodes }: Zone): ZoneNode[] {
  return nodes
    .filter((node) => node.servesDns !== false && node.addresses.length > 0)
    .toSorted((a, b) => (a.name < b.name ? -1 : 1));
}

/** In random order, because many clients use the first. */
function addressRecords(
  name: string,
  type: 'A' | 'AAAA',
  addresses: readonly string[],
  ttl: number,
): Answer[] {
  return [...new Set(addresses)]
    .filter((address) => typeOf(address) === type)
    .map((data) => ({ data, rank: Math.random() }))
    .toSorted((a, b) => a.rank - b.rank)
    .map(({ data }) => ({ type, name, ttl, data }));
}

function typeOf(address: string): string | undefined {
  return { 4: 'A', 6: 'AAAA' }[isIP(address)];
}
