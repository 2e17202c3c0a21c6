import { randomBytes } from 'node:crypto';
import { join } from 'node:path';
import type { Logger } from 'pino';
import { ChatError } from '../../chat/errors/chat-error.js';
import { readIncarnation } from '../../chat/store-access/incarnation.js';
import type { BlobStore } from '../../storage/blobs/blob-store.js';
import type { BlockScheduler } from '../../storage/blobs/block-scheduler.js';
import { DiskBlobs } from '../../storage/blobs/disk-blobs.js';
import { StoreError } from '../../storage/kv/store-error.js';
import type { Store } from '../../storage/kv/store.js';
import { ChunkClient } from '../blobs/chunk-client.js';
import { fileReserve, filesFolder } from '../blobs/files-folder.js';
import { ReplicatedBlobs, type OtherNodes } from '../blobs/replicated-blobs.js';
import type { S3Config } from '../../config/files-config.js';
import type { Conditions } from '../conditions/conditions.js';
import type { NodeClient } from '../peers/node-client.js';
import type { LocalChunks } from '../status/cluster.js';
import { retryStore } from './cluster-start.js';

export type ClusterBlobsDependencies = {
  /** The data folder of this node. */
  readonly nodeFolder: string;
  readonly nodeId: string;
  readonly conditions: Conditions;
  readonly s3: S3Config | undefined;
  readonly nodeClient: NodeClient;
  readonly logger: Logger;
  /** Aborts when the node stops. */
  readonly signal: AbortSignal;
  readonly otherNodes: () => OtherNodes;
  readonly isMyTurn: () => boolean;
};

/** Opens the blob store of a node: the disks of all nodes, and the bucket if one is configured. */
export class ClusterBlobs {
  /** Other nodes can read from the start, which may never find a majority, and write as soon as the disk is open. */
  localChunks: LocalChunks;

  constructor(private readonly dependencies: ClusterBlobsDependencies) {
    const disk = DiskBlobs.forReading(join(dependencies.nodeFolder, filesFolder));
    const refuse = async (): Promise<never> => Promise.reject(new ChatError('STORE_UNAVAILABLE'));
    this.localChunks = {
      take: refuse,
      removeHere: refuse,
      readHere: (chunk, from, to) => disk.read(chunk, from, to, 'node'),
      readFromDisk: (chunk, from, to) => disk.read(chunk, from, to, 'node'),
    };
  }

  async open(turns: BlockScheduler, store: Store | undefined): Promise<BlobStore> {
    const { nodeFolder, s3, nodeClient, logger, signal, otherNodes, isMyTurn } = this.dependencies;
    const folder = join(nodeFolder, filesFolder);
    const disk = await DiskBlobs.open(folder, { reserve: fileReserve, turns });
    const nodes = new ReplicatedBlobs(disk, new ChunkClient(nodeClient), otherNodes, logger);
    const readFromDisk = nodes.readHere.bind(nodes);
    this.localChunks = {
      take: async (chunk, holder) => nodes.take(chunk, holder),
      removeHere: async (names) => nodes.removeHere(names),
      readHere: readFromDisk,
      readFromDisk,
    };
    if (!s3) return nodes;

    const { openBucket } = await import('../blobs/open-bucket.js');
    const random = (count: number) => randomBytes(count);
    if (!store) throw new StoreError('UNAVAILABLE', 'the node is still starting');
    const incarnation = await retryStore(signal, () => readIncarnation({ store, random }));
    const { nodeId, conditions } = this.dependencies;
    const health = { nodeId, conditions };
    const bucket = await openBucket({ s3, folder, disk, nodes, incarnation, isMyTurn, logger, health });
    this.localChunks = {
      ...this.localChunks,
      readHere: (chunk, from, to) => bucket.readForOthers(chunk, from, to),
    };
    return bucket;
  }
}
