import { isIPv6 } from 'node:net';
import { isLoopback } from '../../cluster/etcd-supervisor/listen-address.js';
import type { DnsConfig } from '../../config/dns-config.js';
import type { Zone } from '../dns/zone.js';
import type { Condition } from '../conditions/conditions.js';
import { askServer, type DnsResponse } from './ask-server.js';

export type Transport = 'UDP' | 'TCP';
/** Throws if nothing responds. */
export type AskNode = (host: string, transport: Transport) => Promise<unknown>;

/** Resolvers know no other port, but nothing forwards port 53 on loopback. */
export function publicPort(host: string, ownPort: number): number {
  return isLoopback(host) ? ownPort : 53;
}

/** Asks a node for the workspace's address, as a resolver does. */
export async function askNode(
  { zone, port }: Pick<DnsConfig, 'zone' | 'port'>,
  host: string,
  transport: Transport,
  signal: AbortSignal,
): Promise<DnsResponse> {
  return askServer({ host, port: publicPort(host, port) }, transport, { name: zone, type: 'A' }, signal);
}

/** The other nodes that work, but whose public address gives no DNS response. */
export async function blockedServers(
  ownId: string,
  { name, nodes }: Zone,
  ask: AskNode,
): Promise<Condition[]> {
  const targets = nodes
    .filter(({ ready, servesDns }) => ready && servesDns !== false)
    .flatMap(({ id, addresses }) =>
      addresses.flatMap((host) => (['UDP', 'TCP'] as const).map((transport) => ({ id, host, transport }))),
    );
  const results = await Promise.allSettled(targets.map(async ({ host, transport }) => ask(host, transport)));
  const reached = targets.filter((_, i) => results[i]?.status === 'fulfilled');
  // A node that reaches no public address, not even its own, lacks that IP version or is behind a router that doesn't loop back.
  const blocked = targets.filter(
    (one) =>
      one.id !== ownId &&
      !reached.includes(one) &&
      reached.some(({ host }) => isIPv6(host) === isIPv6(one.host)),
  );
  return [...new Set(blocked.map(({ id }) => id))].map((nodeId) => {
    const places = blocked
      .filter(({ id }) => id === nodeId)
      .map(({ host, transport }) => `${host} over ${transport}`);
    return {
      id: 'NAME_SERVER_UNREACHABLE',
      severity: 'warning',
      nodeId,
      message: `${nodeId} is running, but does not answer DNS at ${places.join(' or ')}, so ${name} survives fewer failures than it could.`,
      remedy: 'Open port 53 for UDP and TCP in the firewall of that node (docs/admin/dns.md#port-53).',
    };
  });
}
