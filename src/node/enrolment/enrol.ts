import type { Enrolled, JoinMember } from '../../api/holdfast/internal/v1/join_pb.js';
import { newestSchema, oldestServedSchema } from '../../chat/store-access/schema.js';
import { addsBesideDead, has, parseVersion } from '../../cluster/etcd-supervisor/etcd-version.js';
import { parseAddress, type Peers } from '../../cluster/etcd-supervisor/peers.js';
import { version } from '../../process/version.js';
import { askCluster } from './join-client.js';
import { JoinError } from './join-error.js';
import type { JoinToken } from './join-token.js';
import { ProbeListener } from './port-probe.js';
import { connectTimeout, describeFailure, dial, isAcceptedSource, resolveHost } from './reachability.js';
import { hostOf } from '../../transport/network/bind-address.js';

export type EnrolOptions = {
  readonly token: JoinToken;
  readonly nodeId: string;
  /** HOST:PORT of the Raft port. */
  readonly address: string;
  readonly peerPort: number;
  /** P-256, as PEM. */
  readonly publicKey: string;
  /** The id of a dead node that this one replaces. */
  readonly replace?: string | undefined;
  /** Where both ports are opened for the cluster's probes. Default: all addresses. */
  readonly listenHost?: string | undefined;
  /** The versions of etcd that this machine can run, newest first. */
  readonly etcdVersions?: readonly string[] | undefined;
  readonly signal?: AbortSignal | undefined;
};

export type Enrolment = {
  /** Both as PEM. */
  readonly certificate: string;
  readonly authority: string;
  /** The current members and this node. */
  readonly peers: Peers;
  /** HOST:PORT of the members' peer ports, for `requestAdmission`. */
  readonly nodes: readonly string[];
  /** The configuration that all nodes share, as JSON. */
  readonly settings: string;
  readonly warnings: readonly string[];
};

/** Milliseconds. */
const maxClockDifference = 10_000;

/**
 * Checks the network in both directions, and then exchanges one use of the token for a certificate. A repetition with
 * the same key costs no use. Throws JoinError.
 */
export async function enrol(options: EnrolOptions): Promise<Enrolment> {
  const { token, nodeId, address, peerPort, publicKey, replace = '', listenHost, signal } = options;
  const raftPort = parseAddress(address)?.port;
  if (raftPort === undefined)
    throw new JoinError(`${address} is not a valid address. Use HOST:PORT with a port from 1 to 65535.`);
  if (raftPort === peerPort)
    throw new JoinError(`the Raft port and the peer port are both ${peerPort}. Choose two different ports.`);
  const listener = new ProbeListener();
  const request = {
    secret: token.secret,
    nodeId,
    address,
    peerPort,
    publicKey,
    replace,
    probe: listener.nonce,
  };
  const ask = async (validateOnly: boolean): Promise<Enrolled> =>
    askCluster({ nodes: token.nodes, pin: token.pin, signal }, async (client) => {
      const { outcome } = await client.enrol(
        { ...request, validateOnly, schema: newestSchema },
        signal && { signal },
      );
      if (outcome.case === 'enrolled') return outcome.value;
      throw new JoinError(
        outcome.value ??
          'the cluster sent a response that this version does not understand. Install the same version of Holdfast as the cluster.',
      );
    });
  try {
    await listener.listen(listenHost, raftPort);
    await listener.listen(listenHost, peerPort);
    const preview = await ask(true);
    // A cluster doesn't tell its schema, but refuses a program that is too old for it.
    const takesOlder = await askCluster({ nodes: token.nodes, pin: token.pin, signal }, async (client) => {
      const older = { ...request, validateOnly: true, schema: oldestServedSchema - 1 };
      return (await client.enrol(older, signal && { signal })).outcome.case === 'enrolled';
    });
    if (takesOlder)
      throw new JoinError(
        'the data in this cluster is too old for this version. Upgrade all nodes to 0.6.0, and run "holdfast upgrade finalize" on one of them.',
      );
    await Promise.all(preview.members.filter(({ up }) => up).map(requireReachable));
    await requireAcceptedSource(preview, listener.source);
    const enrolled = await ask(false);
    const { certificate, authority, members, settings } = enrolled;
    return {
      certificate,
      authority,
      settings,
      peers: { ...Object.fromEntries(members.map((one) => [one.nodeId, one.address])), [nodeId]: address },
      nodes: members.map(({ peerAddress }) => peerAddress).filter((one) => one !== ''),
      warnings: findWarnings(enrolled, {
        version,
        etcdVersions: options.etcdVersions ?? [],
        time: Date.now(),
      }),
    };
  } finally {
    await listener.close();
  }
}

type Machine = Pick<Enrolled, 'version' | 'time'> & { readonly etcdVersions: readonly string[] };

export function findWarnings(
  cluster: Pick<Enrolled, 'version' | 'etcdVersion' | 'time' | 'members'>,
  own: Machine,
): string[] {
  const warnings: string[] = [];
  if (own.version !== cluster.version)
    warnings.push(
      `this machine runs Holdfast ${own.version}, but the cluster runs ${cluster.version}. Install the same version everywhere`,
    );
  // An unknown version gives NaN.
  const differs = (etcd: string) =>
    Math.abs(parseVersion(etcd).minor - parseVersion(cluster.etcdVersion).minor) > 0;
  if (own.etcdVersions.length > 0 && own.etcdVersions.every(differs))
    warnings.push(
      `this machine has etcd ${own.etcdVersions.join(' and ')}, but the cluster runs ${cluster.etcdVersion}. Install the same minor version everywhere`,
    );
  const ahead = own.time - cluster.time;
  if (Math.abs(ahead) > maxClockDifference)
    warnings.push(
      `this machine's clock is ${Math.round(Math.abs(ahead) / 1_000)} s ${ahead > 0 ? 'ahead of' : 'behind'} the cluster's. ` +
        'Turn on time synchronization (NTP)',
    );
  const down = cluster.members.find(({ up }) => !up);
  if (down && !has(cluster.etcdVersion, addsBesideDead))
    warnings.push(
      `${down.nodeId} is down, and etcd ${cluster.etcdVersion} does not admit new nodes while a member is down. ` +
        `Start it, or run "holdfast node remove ${down.nodeId}" on another node`,
    );
  return warnings;
}

async function requireReachable({ nodeId, address, peerAddress }: JoinMember): Promise<void> {
  for (const port of [address, peerAddress].filter((one) => one !== '')) {
    try {
      (await dial(port, AbortSignal.timeout(connectTimeout))).destroy();
    } catch (cause) {
      throw new JoinError(
        `this machine cannot reach ${nodeId} at ${port} (${describeFailure(cause)}). Check the host name and the firewall.`,
        { cause },
      );
    }
  }
}

/** This machine's etcd will check the members' source addresses too. */
async function requireAcceptedSource(
  { nodeId, members }: Enrolled,
  source: string | undefined,
): Promise<void> {
  const prober = members.find((member) => member.nodeId === nodeId);
  if (!prober || source === undefined) return;
  const host = hostOf(prober.address);
  if (isAcceptedSource(source, await resolveHost(host))) return;
  throw new JoinError(
    `connections from ${nodeId} come from ${source} instead of ${host}, so etcd will reject them. ` +
      'Use addresses on the same network, with no NAT between the nodes.',
  );
}
