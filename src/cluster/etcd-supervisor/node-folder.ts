import { readFile, readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { z } from 'zod';
import { FolderError } from '../../platform/folder/folder-error.js';
import { MarkedFolder, markerName, type FolderKind } from '../../platform/folder/marked-folder.js';
import { EngineError } from './engine-error.js';
import { etcdFolder } from './member-flags.js';
import { describeDifference, type Peers } from './peers.js';

/** How a managed node came to its cluster. `pin`: that of its token. `nodes`: the peer ports that can admit it. */
export type NodeOrigin =
  | { readonly command: 'init' }
  | { readonly command: 'join'; readonly pin: string; readonly nodes: readonly string[] };

export type FolderRecord = {
  /** Undefined unless the node is managed. */
  readonly origin?: NodeOrigin | undefined;
  readonly nodeId: string;
  /** The cluster's members as this node last knew them. */
  readonly peers: Peers;
  /** Hexadecimal id of this node's member. Undefined until the cluster knows that it has started. */
  readonly memberId?: string | undefined;
  /** Whether the members use TLS with each other. */
  readonly tls?: boolean | undefined;
  /** While a cluster changes to TLS: whether this node's member already listens with it. */
  readonly tlsHere?: boolean | undefined;
  /** Id of its cluster. Undefined until the first `memberId` is known. Members of other clusters are ignored. */
  readonly clusterId?: string | undefined;
  /** Version of the etcd program that ran the member last. */
  readonly etcd?: string | undefined;
  /** The data has diverged from that of a majority, and must not be served again. */
  readonly diverged?: boolean | undefined;
  /** The addresses from and to which this folder has asked the cluster to move its member. */
  readonly claimed?: readonly string[] | undefined;
  /** The addresses that members have left, where old copies of their folders may still be. */
  readonly vacated?: readonly { readonly memberId: string; readonly address: string }[] | undefined;
  /** Another copy of this folder has moved the member to this address, so this copy must not run again. */
  readonly supersededAt?: string | undefined;
};

const kind: FolderKind<FolderRecord> = {
  format: 'holdfast-node',
  version: 1,
  content: z.object({
    origin: z
      .discriminatedUnion('command', [
        z.object({ command: z.literal('init') }),
        z.object({ command: z.literal('join'), pin: z.string(), nodes: z.array(z.string()) }),
      ])
      .optional(),
    nodeId: z.string(),
    peers: z.record(z.string(), z.string()),
    memberId: z.string().optional(),
    tls: z.boolean().optional(),
    tlsHere: z.boolean().optional(),
    clusterId: z.string().optional(),
    etcd: z.string().optional(),
    diverged: z.boolean().optional(),
    claimed: z.array(z.string()).optional(),
    vacated: z.array(z.object({ memberId: z.string(), address: z.string() })).optional(),
    supersededAt: z.string().optional(),
  }),
  noun: "a Holdfast cluster node's data",
};

export type OpenNodeFolderOptions = {
  readonly serverData: string;
  readonly nodeId: string;
  readonly peers: Peers;
  /** The record names the members, and `peers` only this node. */
  readonly managed?: boolean;
  /** Accepts other addresses for the recorded members. The caller must run `checkAddresses` then. */
  readonly allowMoves?: boolean;
  /** Accepts a folder whose member has lost its log. The caller must repair it then. */
  readonly allowLoss?: boolean;
  readonly tls?: boolean;
  /** Whether a cluster that was created without TLS may continue and change to it. Default: false. */
  readonly fromPlainText?: boolean;
  /**
   * Asks these addresses for the members of the cluster with this id, or of any cluster if it is undefined.
   * Undefined if nobody answers.
   */
  readonly realPeers: (
    addresses: readonly string[],
    clusterId: string | undefined,
  ) => Promise<Peers | undefined>;
};

/** A node's folder, locked by this process. Contains etcd's data, its socket, and a record of the cluster. */
export class NodeFolder {
  private constructor(
    private readonly folder: MarkedFolder<FolderRecord>,
    private known: FolderRecord,
    /** Whether the member has data from an earlier run. */
    public hasData: boolean,
  ) {}

  /**
   * Throws FolderError. Throws EngineError PEERS_DIFFER if the configured peers match neither the folder's
   * record nor the cluster's members, or TLS_DIFFERS. Nothing was changed then.
   */
  static async open(options: OpenNodeFolderOptions): Promise<NodeFolder> {
    const path = join(options.serverData, options.nodeId);
    const folder = await NodeFolder.lock(path);
    try {
      const hasData = await hasLog(path);
      const record = options.managed
        ? requireManaged(path, folder.content, hasData, options)
        : await agree(path, folder.content, hasData, options);
      await folder.write(record);
      return new NodeFolder(folder, record, hasData);
    } catch (error) {
      await folder.close();
      throw error;
    }
  }

  /** The record of a folder that has a node's data, otherwise undefined. Does not lock the folder. */
  static async look(path: string): Promise<FolderRecord | undefined> {
    return (await hasLog(path)) ? MarkedFolder.look(path, kind).catch(() => undefined) : undefined;
  }

  /** Locks the folder without checking its record, as for setting up a managed node. Throws FolderError. */
  static async lock(path: string): Promise<MarkedFolder<FolderRecord>> {
    return MarkedFolder.open(path, kind).catch(async (cause: unknown) => {
      throw await explainMarker(path, cause);
    });
  }

  /** Like `look`, also for a node that has not started yet. */
  static async readRecord(path: string): Promise<FolderRecord | undefined> {
    return MarkedFolder.look(path, kind).catch(() => undefined);
  }

  get path(): string {
    return this.folder.path;
  }

  get record(): FolderRecord {
    return this.known;
  }

  /** Stores new values. Returns a description of the changes, or undefined if nothing has changed. */
  async update({
    peers,
    memberId,
    clusterId,
    etcd,
    vacated = this.known.vacated,
  }: Pick<FolderRecord, 'peers' | 'memberId' | 'clusterId' | 'etcd' | 'vacated'>): Promise<
    string | undefined
  > {
    const difference = describeDifference(this.known.peers, peers);
    const { known } = this;
    const same = known.memberId === memberId && known.clusterId === clusterId && known.etcd === etcd;
    if (difference !== undefined || !same) {
      const record = { ...known, peers, memberId, clusterId, etcd, vacated };
      await this.folder.write(record);
      this.known = record;
    }
    return difference;
  }

  /** Stores the progress of the change to TLS. */
  async noteTls(change: Pick<FolderRecord, 'tls' | 'tlsHere'>): Promise<void> {
    await this.note(change);
  }

  async noteMove(change: Pick<FolderRecord, 'claimed' | 'supersededAt'>): Promise<void> {
    await this.note(change);
  }

  /** Call this once the member's data has been set aside. The folder still belongs to its cluster. */
  async forgetMember(): Promise<void> {
    await this.note({ memberId: undefined, diverged: undefined, claimed: undefined });
    this.hasData = false;
  }

  private async note(change: Partial<FolderRecord>): Promise<void> {
    const record = { ...this.known, ...change };
    await this.folder.write(record);
    this.known = record;
  }

  async markDiverged(): Promise<void> {
    this.known = { ...this.known, diverged: true };
    await this.folder.write(this.known);
  }

  /** Throws the system's error unless a file can be opened for writing, and read. */
  async verify(): Promise<void> {
    await readFile(join(this.path, markerName), { flag: 'r+' }).catch((error: unknown) => {
      // The marker is only ever replaced, so it need not be writable itself.
      if ((error as NodeJS.ErrnoException).code !== 'EACCES') throw error;
    });
  }

  async close(): Promise<void> {
    await this.folder.close();
  }
}

function requireManaged(
  path: string,
  known: FolderRecord | undefined,
  hasData: boolean,
  { nodeId, peers, allowMoves, allowLoss }: OpenNodeFolderOptions,
): FolderRecord {
  if (!known?.origin || known.nodeId !== nodeId)
    throw new FolderError(
      'FOREIGN',
      `${nodeId} has not been set up in ${path}. Run "holdfast init" or "holdfast join" first.`,
    );
  if (known.peers[nodeId] !== peers[nodeId] && !(allowMoves && hasData))
    throw new EngineError(
      'PEERS_DIFFER',
      `the cluster expects ${nodeId} at ${known.peers[nodeId] ?? ''}. Change "node.address" back to that address, or replace the node.`,
    );
  // The first node would found a second cluster.
  if (!hasData && !allowLoss && known.clusterId !== undefined)
    throw new EngineError(
      'DATA_LOST',
      `the data of ${nodeId} is missing from ${path}. Put it back, or move the folder somewhere else and run "holdfast join" with --replace ${nodeId}.`,
    );
  return known;
}

async function agree(
  path: string,
  known: FolderRecord | undefined,
  hasData: boolean,
  {
    nodeId,
    peers,
    tls = false,
    fromPlainText = false,
    allowMoves,
    allowLoss,
    realPeers,
  }: OpenNodeFolderOptions,
): Promise<FolderRecord> {
  // A new node that joins a cluster learns from it whether to use TLS.
  const fresh = { nodeId, peers, ...(tls && !fromPlainText && { tls }) };
  if (!known) return fresh;
  if (known.nodeId !== nodeId) {
    throw new FolderError(
      'FOREIGN',
      `data folder ${path} belongs to node ${known.nodeId}, not ${nodeId}. A node's folder must not be renamed.`,
    );
  }
  const began = known.tls ?? known.tlsHere ?? false;
  const fits = began === tls || (tls && fromPlainText);
  const difference = describeDifference(known.peers, peers);
  // The repair of a member that has lost its log needs the record of its cluster.
  const isMember = hasData || (allowLoss === true && known.clusterId !== undefined);
  if (difference === undefined && fits && (isMember || !fromPlainText)) return known;
  // Without data, the configuration of an earlier failed start does not matter.
  if (!isMember) return fresh;
  if (!fits) {
    throw new EngineError(
      'TLS_DIFFERS',
      `${path} belongs to a cluster that was created ${began ? 'with "tls" or "raft_tls"' : 'without "tls"'}, and the other nodes expect the same from this node. ` +
        `Configure it ${began ? 'with' : 'without'} TLS, or export the data and import it into a new cluster.`,
    );
  }
  const ids = (list: Peers): string => Object.keys(list).sort().join();
  if (difference === undefined || (allowMoves && ids(peers) === ids(known.peers))) return known;
  const addresses = new Set([...Object.values(known.peers), ...Object.values(peers)]);
  const real = await realPeers([...addresses], known.clusterId);
  // The node's own address stays as recorded: another copy of this folder may have changed it.
  if (real && describeDifference(real, peers) === undefined)
    return { ...known, peers: { ...peers, [nodeId]: known.peers[nodeId] ?? '' } };
  throw new EngineError(
    'PEERS_DIFFER',
    `the configured peers do not match the cluster that ${path} belongs to (${difference}). Correct the configuration. ` +
      'To change the members of a running cluster, use "holdfast node add" and "holdfast node remove".',
  );
}

/** A folder with a Raft log is a node's, so an unreadable marker in it is damage and not a wrong path. */
async function explainMarker(path: string, cause: unknown): Promise<unknown> {
  if (!(cause instanceof FolderError) || cause.code !== 'FOREIGN' || !(await hasLog(path))) return cause;
  if (((await MarkedFolder.formatOf(path)) ?? kind.format) !== kind.format) return cause;
  const message =
    `${join(path, markerName)} is missing or damaged, so this node cannot start or repair itself. ` +
    'Check the disk, then replace the node (docs/admin/failures.md#replace-a-dead-machine). If the cluster has no other node, restore a backup.';
  return new FolderError('DAMAGED', message, { cause });
}

async function hasLog(path: string): Promise<boolean> {
  const names = await readdir(join(path, etcdFolder, 'member', 'wal')).catch(() => []);
  return names.some((name) => name.endsWith('.wal'));
}
