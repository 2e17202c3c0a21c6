import { join } from 'node:path';
import { EngineError } from '../../cluster/etcd-supervisor/engine-error.js';
import { Membership } from '../../cluster/etcd-supervisor/membership.js';
import type {
  ClusterMember,
  MemberHealth,
  MembershipOptions,
} from '../../cluster/etcd-supervisor/membership.js';
import type { PeerTls } from '../../cluster/etcd-supervisor/peer-client.js';
import { RepairStore } from '../../cluster/repair/repair-store.js';
import { programName } from '../../platform/text/program-name.js';
import { ConfigError, peerTlsOf } from '../config/config.js';
import { readLocalConfig } from '../config/local-config.js';
import type { LocalConfigRequest } from '../config/local-config.js';
import { StartError } from '../process/start-error.js';
import { openLocalEtcd } from './local-etcd.js';
import { openPeerClient } from './open-peer-client.js';

export type { ClusterMember, MemberHealth };

/** The changes that commands can make. */
export type MembershipChanges = Pick<Membership, 'list' | 'health' | 'add' | 'remove' | 'replace'>;

/** `tls`: this node's files for the Raft port. */
export type ClusterSetup = { readonly managed: boolean; readonly tls: PeerTls | undefined };

/** A removal also ends the node's repair, which would add it again. */
class OperatorMembership extends Membership {
  constructor(
    private readonly repairs: RepairStore,
    options: MembershipOptions,
  ) {
    super(options);
  }

  override async remove(which: string): Promise<boolean> {
    // Waits out an election, and says why if there is no majority.
    await this.current();
    const repair = await this.repairs.cancel(which).catch((cause: unknown) => {
      throw new EngineError('UNAVAILABLE', 'the list of repairs cannot be read', { cause });
    });
    return (await super.remove(repair?.address ?? which)) || repair !== undefined;
  }
}

/**
 * Runs a command that changes the members of a cluster, through a node on this machine. Access to the node's folder is
 * the permission. Throws ConfigError, StartError, EngineError.
 */
export async function withMembership<T>(
  request: LocalConfigRequest,
  act: (membership: MembershipChanges, setup: ClusterSetup) => Promise<T>,
): Promise<T> {
  const config = readLocalConfig(request);
  const { serverData, cluster } = config;
  if (!cluster)
    throw new ConfigError(
      "this is a single server, not a cluster. Use --config to specify a cluster node's configuration.",
    );
  const peers = await openPeerClient(config, join(serverData, cluster.nodeId));
  const { client, close } = await openLocalEtcd(serverData, cluster.nodeId);
  try {
    return await act(new OperatorMembership(new RepairStore(client), { client, peers }), {
      managed: cluster.managed === true,
      tls: peerTlsOf(config),
    });
  } catch (cause) {
    if (!(cause instanceof EngineError) || cause.code !== 'UNAVAILABLE') throw cause;
    const message =
      `the cluster is not responding through ${cluster.nodeId}, and this command needs a majority of the nodes. ` +
      `Start the other nodes. If they are gone for good, create a new cluster from a surviving node with "${programName()} recover".`;
    throw new EngineError('UNAVAILABLE', message, { cause });
  } finally {
    await close();
  }
}

export function isExpectedFailure(error: unknown): error is Error {
  return error instanceof EngineError || error instanceof StartError;
}
