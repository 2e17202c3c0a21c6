import { formatAddress, parseAddress } from '../../../cluster/etcd-supervisor/peers.js';
import { busyPorts } from '../../../node/delegation/busy-ports.js';
import { isUnderRepair } from '../../../node/repair/repair-conditions.js';
import { respondingNodes, type CheckContext } from '../check-context.js';
import { failure, ok, orOk, skipped, type Finding } from '../finding.js';
import { Unavailable } from '../probes/attempt.js';
import { stopped } from '../probes/local-status.js';
import type { Member } from '../probes/raft-ports.js';

/** The Raft and peer ports in both directions, and whether a stopped server's ports are free. */
export async function checkPorts(context: CheckContext): Promise<Finding[]> {
  const outbound = context.others.map(async (member) => checkOutbound(member, context));
  const [own, inbound, ...probed] = await Promise.all([
    checkOwnPorts(context),
    checkInbound(context),
    ...outbound,
  ]);
  const ids = context.others.map(({ id }) => id).join(', ');
  return ids === ''
    ? own
    : [...own, ...orOk(probed.flat(), `Outbound: this node can reach both ports on ${ids}.`), ...inbound];
}

async function checkOwnPorts({ config, self, network, status }: CheckContext): Promise<Finding[]> {
  const known = await status;
  if (known !== stopped)
    return [
      known instanceof Unavailable
        ? skipped("This server's ports", known.reason)
        : ok('The server is listening on its ports.'),
    ];
  const raftHost = config.cluster?.raftHost ?? self?.host;
  const ports = [
    { host: config.host, port: config.port },
    { host: config.host, port: config.webPort },
    { host: raftHost, port: self?.port },
    { host: raftHost, port: config.peerPort },
  ];
  const findings = ports.map(async ({ host, port }) =>
    host === undefined || !port || (await network.connect({ host, port })) instanceof Unavailable
      ? []
      : [
          failure(
            'PORT_TAKEN',
            `Another program is listening on ${formatAddress({ host, port })}.`,
            'Stop that program (find it with "ss -ltnp"), or choose another port.',
          ),
        ],
  );
  const ofDns = (config.dns ? await busyPorts(config.dns) : []).map((problem) => ({
    ...failure('PORT_TAKEN', problem, 'systemd-resolved can keep running (docs/admin/dns.md#port-53).'),
    // The server starts without it.
    topic: 'DNS_PORT_TAKEN',
  }));
  return orOk([...(await Promise.all(findings)).flat(), ...ofDns], "This server's ports are free.");
}

async function checkOutbound(member: Member, context: CheckContext): Promise<Finding[]> {
  const [raft, peer] = await Promise.all([checkRaftPort(member, context), checkPeerPort(member, context)]);
  // One closed port points to a firewall. Two usually mean that the node is down.
  const isDown = raft.some(({ code }) => code === 'PORT_OUTBOUND') && peer.length > 0;
  return [...raft, ...peer].map((one) => ({
    ...one,
    nodeId: member.id,
    ...(isDown && { topic: 'PORTS_CLOSED' }),
  }));
}

async function checkRaftPort(member: Member, { network, raft, record }: CheckContext): Promise<Finding[]> {
  const what = `the Raft port of ${member.id} at ${formatAddress(member)}`;
  const [connection, responses] = await Promise.all([network.connect(member), raft]);
  if (connection instanceof Unavailable) return [closed(what, member, connection.reason)];
  if (responses instanceof Unavailable) return [skipped(`Cluster membership at ${what}`, responses.reason)];
  const response = responses.get(member.id);
  if (response === undefined)
    return [
      failure(
        'RAFT_REFUSED',
        `Outbound: ${what} is open, but no cluster member responds.`,
        'Check that the other node is not stuck, and that large packets get through (MTU). Both nodes need certificates from the same CA, each valid for its own name.',
      ),
    ];
  return response === 'forming' || record?.clusterId === undefined || response.clusterId === record.clusterId
    ? []
    : [
        failure(
          'OTHER_CLUSTER',
          `Outbound: ${what} belongs to another cluster.`,
          'Correct its DNS record, or replace the node (docs/admin/failures.md).',
        ),
      ];
}

async function checkPeerPort(member: Member, context: CheckContext): Promise<Finding[]> {
  const { id, host } = member;
  const { config, self, network } = context;
  const stored = await context.stored;
  const record = stored instanceof Unavailable ? undefined : stored.nodes.get(id);
  const announced = record && (record.peer?.port ?? parseAddress(record.server)?.port);
  // Machines with the same Raft port usually have the same peer port too.
  const port = announced ?? (member.port === self?.port ? (config.peerPort ?? config.port) : 0);
  if (port === 0)
    return [skipped(`The peer port of ${id}`, 'this node cannot look up the port number right now')];
  const [connection, status] = await Promise.all([network.connect({ host, port }), context.status]);
  const nodes = respondingNodes(status);
  // The node may have found another way there.
  if (nodes.some((node) => node.id === id)) return [];
  const broken = nodes.find((node) => node.id === self?.id)?.brokenLinks.find(({ nodeId }) => nodeId === id);
  const reason = connection instanceof Unavailable ? connection.reason : broken?.reason;
  if (reason === undefined) return [];
  const what = `the peer port of ${id}${announced === undefined ? ', assumed to be' : ' at'} ${formatAddress({ host, port })}`;
  return [closed(what, { id, host, port }, reason)];
}

function closed(what: string, { id, port }: Member, reason: string): Finding {
  return failure(
    'PORT_OUTBOUND',
    `Outbound: this node cannot reach ${what} (${reason}).`,
    `Start ${id} if it is stopped. Otherwise, allow connections from this machine to its TCP port ${port}.`,
  );
}

async function checkInbound({ config, self, others, status }: CheckContext): Promise<Finding[]> {
  const known = await status;
  if (known instanceof Unavailable) return [skipped('Inbound', known.reason)];
  if (!self) return [];
  if (known.nodes.some((node) => node.id === self.id && isUnderRepair(node)))
    return [skipped('Inbound', 'this node is being repaired')];
  const findings = others.flatMap(({ id }) => {
    const node = respondingNodes(known).find((one) => one.id === id);
    if (!node) return [skipped(`Inbound from ${id}`, 'the node is unreachable')];
    const blocked = (what: string): Finding =>
      failure(
        'PORT_INBOUND',
        `Inbound: ${id} cannot reach this node's ${what}.`,
        `Allow connections from ${id} to that TCP port, and check what ${self.host} resolves to on ${id}.`,
      );
    const unknown = (port: string): Finding =>
      skipped(`Inbound from ${id} to the ${port} port`, 'no result is available yet');
    const probe = known.raftProbes.find(({ nodeId }) => nodeId === id);
    const broken = node.brokenLinks.find(({ nodeId }) => nodeId === self.id);
    const found: Finding[] = [];
    if (!probe) found.push(unknown('Raft'));
    else if (!probe.reachable) found.push(blocked(`Raft port at ${formatAddress(self)}`));
    if (broken) found.push(blocked(`peer port at ${broken.address} (${broken.reason})`));
    else if (!node.roundTrips.some(({ nodeId }) => nodeId === self.id)) {
      // A node that reaches neither port takes this one for stopped, and reports no broken link.
      const isCutOff = probe?.reachable === false && !node.settingsComparedWith.includes(self.id);
      found.push(
        isCutOff
          ? blocked(`peer port at ${formatAddress({ ...self, port: config.peerPort ?? config.port })}`)
          : unknown('peer'),
      );
    }
    return found;
  });
  return orOk(findings, 'Inbound: all other nodes can reach both ports on this node.');
}
