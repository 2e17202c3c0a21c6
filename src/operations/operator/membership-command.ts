import { isIPv6 } from 'node:net';
import { join } from 'node:path';
import { EngineError } from '../../cluster/etcd-supervisor/engine-error.js';
import {
  Membership,
  type ClusterMember,
  type MemberHealth,
  type MembershipOptions,
} from '../../cluster/etcd-supervisor/membership.js';
import { NodeFolder } from '../../cluster/etcd-supervisor/node-folder.js';
import type { PeerTls } from '../../cluster/etcd-supervisor/peer-client.js';
import { parseAddress } from '../../cluster/etcd-supervisor/peers.js';
import { RepairStore } from '../../cluster/repair/repair-store.js';
import { programName } from '../../platform/text/program-name.js';
import { ConfigError, peerTlsOf } from '../../config/config.js';
import { readLocalConfig, type LocalConfigRequest } from '../../config/local-config.js';
import { StartError } from '../../process/start-error.js';
import { openLocalEtcd } from './local-etcd.js';
import { openPeerClient } from './open-peer-client.js';

export type { ClusterMember, MemberHealth };

/** The changes that commands can make. */
export type MembershipChanges = Pick<
  Membership,
  'list' | 'health' | 'add' | 'votersWithout' | 'remove' | 'move' | 'replace'
>;

/** `tls`: this node's files for the Raft port. */
export type ClusterSetup = { readonly managed: boolean; readonly tls: PeerTls | undefined };

/** Adds what the node's folder and the repairs know. */
class OperatorMembership extends Membership {
  constructor(
    private readonly repairs: RepairStore,
    private readonly folder: string,
    options: MembershipOptions,
  ) {
    super(options);
  }

  /** Also ends the node's repair, which would add it again. */
  override async remove(which: string): Promise<boolean> {
    // Waits out an election, and says why if there is no majority.
    await this.current();
    const repair = await this.repairs.cancel(which).catch(repairsUnreadable);
    return (await super.remove(repair?.address ?? which)) || repair !== undefined;
  }

  /** `typed`: HOST:PORT, or only the host if the port stays. */
  override async move(which: string, typed: string): Promise<ClusterMember> {
    const target = (await this.current()).find(({ id, name, address }) =>
      [id, name, address].includes(which),
    );
    if (!target) throw new EngineError('NO_SUCH_MEMBER', `there is no node named ${which}`);
    const text = isIPv6(typed) ? `[${typed}]` : typed;
    const hasPort = /:\d*$/.test(text);
    const address = hasPort ? text : `${text}:${parseAddress(target.address)?.port ?? ''}`;
    if (['0.0.0.0', '::'].includes(parseAddress(address)?.host ?? ''))
      throw new EngineError(
        'BAD_PEERS',
        `other nodes cannot connect to ${typed}. Use the machine's own address.`,
      );
    if ((await this.repairs.current().catch(repairsUnreadable))?.nodeId === target.name)
      throw new EngineError(
        'UNSAFE',
        `${which} is being repaired. Wait for the repair, or replace the node.`,
      );
    // The node would refuse to start there (address-check.ts).
    const { vacated = [] } = (await NodeFolder.readRecord(this.folder)) ?? {};
    if (vacated.some((one) => one.memberId === target.id && one.address === address))
      throw new EngineError(
        'UNSAFE',
        `${which} cannot go back to an address it used before. Choose another port, or replace the node (docs/admin/failures.md).`,
      );
    return super.move(which, address);
  }
}

function repairsUnreadable(cause: unknown): never {
  throw new EngineError('UNAVAILABLE', 'the list of repairs cannot be read', { cause });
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
  const folder = join(serverData, cluster.nodeId);
  const peers = await openPeerClient(config, folder);
  const { client, close } = await openLocalEtcd(serverData, cluster.nodeId);
  try {
    return await act(new OperatorMembership(new RepairStore(client), folder, { client, peers }), {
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
