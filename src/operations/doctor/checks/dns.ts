import type { DnsConfig } from '../../../config/dns-config.js';
import { askNode, publicPort } from '../../../node/delegation/blocked-servers.js';
import { compareDelegation } from '../../../node/delegation/compare-delegation.js';
import { delegationConditions, uncheckedCondition } from '../../../node/delegation/delegation-conditions.js';
import type { DelegatedNode } from '../../../node/delegation/dns-records.js';
import { readMembers } from '../../../node/delegation/read-members.js';
import { readReferrals, whyUnchecked } from '../../../node/delegation/parent-zone.js';
import { addressDoubt } from '../../../node/delegation/zone-advice.js';
import type { CheckContext } from '../check-context.js';
import { findingOf } from '../condition-findings.js';
import { about, failure, ok, orOk, skipped, warning, type Finding } from '../finding.js';
import { Unavailable, attempt } from '../probes/attempt.js';

/** Whether the parent zone delegates the public URL's host to the members, and whether each of them answers. */
export async function checkDns({ config, network }: CheckContext): Promise<Finding[]> {
  const { dns, cluster } = config;
  if (!dns || !cluster) return [skipped('Not checked', 'this node does not answer DNS')];
  const nodes = await attempt(network.timeout, async () => readMembers(config));
  if (nodes instanceof Unavailable) return [skipped('Not checked', nodes.reason)];
  return checkZone(dns, cluster.nodeId, nodes, network.timeout);
}

/** `timeout`: milliseconds for each probe. */
export async function checkZone(
  dns: DnsConfig,
  ownId: string,
  nodes: readonly DelegatedNode[],
  timeout: number,
): Promise<Finding[]> {
  const serving = nodes.filter(({ servesDns }) => servesDns !== false);
  const [delegation, ...probed] = await Promise.all([
    checkParent(dns, ownId, nodes, timeout),
    ...serving.map(async (node) => checkNode(dns, node, timeout)),
  ]);
  const ids = serving.map(({ id }) => id).join(', ');
  return [...delegation, ...orOk(probed.flat(), `These nodes answer DNS over UDP and TCP: ${ids}.`)];
}

async function checkParent(
  dns: DnsConfig,
  ownId: string,
  nodes: readonly DelegatedNode[],
  timeout: number,
): Promise<Finding[]> {
  const unchecked = whyUnchecked(dns);
  if (unchecked !== undefined) return [skipped('The delegation', unchecked)];
  const referrals = await attempt(3 * timeout, async (signal) => readReferrals(dns, timeout, signal));
  if (referrals instanceof Unavailable)
    return [findingOf(uncheckedCondition(ownId, dns.zone, referrals.reason))];
  const findings = delegationConditions(dns.zone, compareDelegation(dns.zone, nodes, referrals))
    .map(findingOf)
    // It wakes nobody as a condition, but is a security risk that must not pass a check.
    .map((one): Finding => (one.code === 'DELEGATION_STALE' ? { ...one, level: 'error' } : one));
  return findings.length > 0 ? findings : [ok(`The delegation of ${dns.zone} matches the members.`)];
}

async function checkNode(dns: DnsConfig, node: DelegatedNode, timeout: number): Promise<Finding[]> {
  const probes = node.addresses.flatMap((host) =>
    (['UDP', 'TCP'] as const).map(async (transport) => probe(dns, node.id, host, transport, timeout)),
  );
  const findings = (await Promise.all(probes)).flat();
  const doubt = addressDoubt(dns.zone, node);
  if (doubt !== undefined)
    findings.push(
      warning(
        'PUBLIC_ADDRESS_DOUBTFUL',
        doubt,
        'If people connect from the internet, set dns.addresses on that node (docs/admin/dns.md#behind-nat).',
      ),
    );
  // UDP and TCP usually get the same answer.
  return [...new Map(findings.map((one) => [one.message, about(node.id, one)])).values()];
}

async function probe(
  dns: DnsConfig,
  id: string,
  host: string,
  transport: 'UDP' | 'TCP',
  timeout: number,
): Promise<Finding[]> {
  const { zone } = dns;
  const port = publicPort(host, dns.port);
  const response = await attempt(timeout, async (signal) => askNode(dns, host, transport, signal));
  if (response instanceof Unavailable)
    return [
      warning(
        'NAME_SERVER_UNREACHABLE',
        `${id} does not answer DNS at ${host} over ${transport} (${response.reason}).`,
        `Start ${id} if it is stopped. Otherwise, open its ${transport} port ${port}. Some routers block only connections from inside, so also try "dig @${host} ${zone}" from outside.`,
      ),
    ];
  if (response.rcode === 'NOERROR' && response.flag_aa) return [];
  return [
    response.rcode === 'SERVFAIL' && !response.flag_ra
      ? warning(
          'NAME_SERVER_NOT_READY',
          `${id} answers DNS at ${host}, but gives no address for ${zone}.`,
          'Check that the node can reach a majority.',
        )
      : failure(
          'NAME_SERVER_WRONG',
          `The DNS server at ${host} is not a name server for ${zone}.`,
          `Check that ${id} has that address and the same "url", and that no other program uses its port ${port}.`,
        ),
  ];
}
