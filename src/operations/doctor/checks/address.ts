// etcd rejects a node that connects from an address that its certificate does not name. That looks like a bad
// certificate, but usually the machine has a new IP address, or is a clone.
import { X509Certificate } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { NodeHealth } from '../../../api/holdfast/v1/cluster_pb.js';
import { isLoopback } from '../../../cluster/etcd-supervisor/listen-address.js';
import { formatAddress } from '../../../cluster/etcd-supervisor/peers.js';
import { peerTlsOf } from '../../../config/config.js';
import { respondingNodes, type CheckContext } from '../check-context.js';
import { failure, type Finding } from '../finding.js';
import { Unavailable } from '../probes/attempt.js';
import { stopped } from '../probes/local-status.js';
import { askRaftPorts, type Member } from '../probes/raft-ports.js';

const guide = 'docs/admin/cluster.md#change-the-address-of-a-node';

type Credentials = { readonly certificate: X509Certificate; readonly ca: Buffer };

/** Whether a node that is out of service is still the machine that the cluster knows at its address. */
export async function checkAddress(context: CheckContext): Promise<Finding[]> {
  const { config, self, record, network } = context;
  const status = await context.status;
  if (!config.cluster || !self || !record) return [];
  if (respondingNodes(status).some(({ id, health }) => id === self.id && health === NodeHealth.HEALTHY))
    return [];
  const credentials = await readCredentials(context);
  const [addresses, isRejected, isTaken] = await Promise.all([
    network.resolve(self.host),
    credentials !== undefined && isRejectedByAll(credentials, context),
    respondsAs(self, credentials, context),
  ]);
  if (addresses instanceof Unavailable) return [];
  const isHere = (await Promise.all(addresses.map(async (one) => network.isOwn(one)))).includes(true);
  const [known, configured = known] = [formatAddress(self), config.cluster.peers[self.id]];
  const isMoving = configured !== known;
  // Behind NAT, a machine listens on another address than the one that the cluster knows.
  const isElsewhere = !isHere && (config.cluster.raftHost === undefined || isRejected);
  if (isTaken && (isElsewhere || (isMoving && status === stopped)))
    return [
      failure(
        'NODE_CLONED',
        `${self.id} is already running at ${known}, so this data folder is a clone.`,
        'Do not run the clone. To make this machine a new node, move its data folder and configuration away, then run "holdfast join".',
      ),
    ];
  const changed = (message: string, advice: string): Finding[] => [
    failure('ADDRESS_CHANGED', message, `${advice} (${guide}).`),
  ];
  const key = config.cluster.managed ? 'node.address' : 'peers';
  if (isMoving)
    return changed(
      `${self.id} is configured for ${configured}, but the cluster last knew it at ${known}.`,
      `Finish changing the node's address, or change "${key}" back`,
    );
  if (isElsewhere)
    return changed(
      `The cluster expects ${self.id} at ${self.host}, but this machine does not have that address. Its IP address has probably changed.`,
      'Give the machine its old IP address back, or move the node to the new one',
    );
  // A hosts file maps the machine's own name to loopback, and so hides where the name leads for the others.
  const isHidden = addresses.every(isLoopback) && !addresses.includes(self.host);
  return isRejected && isHidden
    ? changed(
        `The other nodes do not accept this machine as ${self.host}. Its IP address has probably changed, or it is a clone.`,
        `If ${self.id} is running on another machine, stop this one. Otherwise, make ${self.host} resolve to this machine on every node`,
      )
    : [];
}

/** Undefined without TLS, and if the certificate itself could be the problem. */
async function readCredentials({ config, now }: CheckContext): Promise<Credentials | undefined> {
  const files = peerTlsOf(config);
  if (!files) return undefined;
  try {
    const certificate = new X509Certificate(await readFile(files.certFile));
    const isValid = Date.parse(certificate.validFrom) <= now && now <= Date.parse(certificate.validTo);
    return isValid ? { certificate, ca: await readFile(files.caFile) } : undefined;
  } catch {
    return undefined;
  }
}

/** Whether other members run with certificates of this node's CA, but none of them responds to this machine. */
async function isRejectedByAll(
  { ca }: Credentials,
  { others, network, raft }: CheckContext,
): Promise<boolean> {
  const [responses, ...handshakes] = await Promise.all([
    raft,
    ...others.map(async ({ host, port }) => network.connect({ host, port, tlsName: host, ca })),
  ]);
  if (responses instanceof Unavailable || responses.size > 0) return false;
  return handshakes.some((one) => !(one instanceof Unavailable) && one.distrust === undefined);
}

/** Whether a member runs as this node at its address. A member shows its certificate even to a machine that it rejects. */
async function respondsAs(
  self: Member,
  credentials: Credentials | undefined,
  { config, network, record }: CheckContext,
): Promise<boolean> {
  if (credentials) {
    const handshake = await network.connect({ ...self, tlsName: self.host, ca: credentials.ca });
    if (handshake instanceof Unavailable || handshake.distrust !== undefined) return false;
    return handshake.certificate?.subject === credentials.certificate.subject;
  }
  const responses = await askRaftPorts(config, [self], network.timeout);
  const response = responses instanceof Unavailable ? undefined : responses.get(self.id);
  return typeof response === 'object' && response.clusterId === record?.clusterId;
}
