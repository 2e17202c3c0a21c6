import { isIPv6 } from 'node:net';
import type { ZoneNode } from '../dns/zone.js';

/** What the parent zone has to know about a member. */
export type DelegatedNode = Omit<ZoneNode, 'ready'>;

/** A record in the parent zone. Names have no final dot. */
export type DnsRecord = { readonly name: string; readonly type: 'NS' | 'A' | 'AAAA'; readonly value: string };

/** Seconds. Resolvers keep asking a removed machine for this long, and outlast an outage of the parent for as long. */
export const recordTtl = 3_600;

export function addressRecord(name: string, address: string): DnsRecord {
  return { name, type: isIPv6(address) ? 'AAAA' : 'A', value: address };
}

/** Each node's NS record, followed by its glue. */
export function recordsOf(zone: string, nodes: readonly DelegatedNode[]): DnsRecord[] {
  return nodes.flatMap(({ name, addresses }) => [
    { name: zone, type: 'NS' as const, value: name },
    ...addresses.map((address) => addressRecord(name, address)),
  ]);
}

/** Without indentation, because a line that begins with a space continues the previous name in a zone file. */
export function zoneFileLines(records: readonly DnsRecord[]): string[] {
  const width = Math.max(0, ...records.map(({ name }) => name.length + 1));
  return records.map(
    ({ name, type, value }) =>
      `${`${name}.`.padEnd(width)} ${recordTtl} IN ${type.padEnd(4)} ${value}${type === 'NS' ? '.' : ''}`,
  );
}

export function recordsJson(records: readonly DnsRecord[]): object[] {
  return records.map((record) => ({ ...record, ttl: recordTtl }));
}
