import type { LiveShare } from '../../chat/presence/live-signals.js';
import type { IndexResponse, IndexQuery } from '../../features/messaging/search/search-index.js';
import type { Electorate } from '../../features/identity/single-sign-on/break-glass/outage-votes.js';
import type { ExecuteForwarded, RemoteWriter } from '../../chat/writer/forwarding/remote-writer.js';
import type { BlobStore } from '../../storage/blobs/blob-store.js';
import type { BlockScheduler } from '../../storage/blobs/block-scheduler.js';
import type { Store } from '../../storage/kv/store.js';
import type { ZoneCluster } from '../dns/cluster-zone.js';
import type { OwnAddresses } from '../peers/node-directory.js';
import type { Addresses } from '../../rpc/request-context.js';
import type { Cluster } from '../status/cluster.js';

/** What a node's chat does for the other nodes. */
export interface PeerChat {
  readonly executeForwarded: ExecuteForwarded;
  /** Called when another node can be reached again. */
  repairCopies(): void;
}

/** The data of a server, which is kept alone or in a cluster. */
export interface Backend {
  readonly cluster: Cluster;
  /** Whether reads and writes reach the store now. */
  readonly ready: boolean;
  /** Whether this server is alone, or its etcd member leads. */
  readonly leads: boolean;
  /** Whether this server runs the jobs that one node runs for all. Two nodes can both think so. */
  readonly runsJobs: boolean;
  /** Whether this node is unfit while another one is fit. It is not `ready` then, but still serves. */
  readonly sendsClientsAway?: boolean;
  /** No other server can write to the store, now or later. */
  readonly alone: boolean;
  /** Undefined for a single server. */
  readonly electorate?: Electorate;
  /**
   * Resolves once the store answers. A cluster's store needs a majority of the nodes. Throws an error with a one-line
   * message if the store cannot start. `beforeAnnouncing`: runs in a cluster, before the node announces itself.
   */
  start(beforeAnnouncing?: (store: Store) => Promise<void>): Promise<Store>;
  /** After `start`: resolves once the data has been compared with that of the other nodes, and may be served. */
  readonly verified?: Promise<void>;
  /** Where the content of files is stored. Call it once, after `start`. `turns`: of all files of this server. */
  openBlobs(turns: BlockScheduler): Promise<BlobStore>;
  /** The IP address that the Raft port listens on; undefined for a single server. */
  readonly raftHost?: string;
  /** As `WriterOptions.remote`; undefined for a single server. */
  readonly remoteWriter?: (failed?: readonly RemoteWriter[]) => RemoteWriter | undefined;
  /** Call it once the chat has started. Undefined for a single server. */
  serve?(chat: PeerChat): void;
  /** Searches the index of another node that has all of these conversations. Undefined if there is none. */
  searchRemoteIndexes(query: IndexQuery): Promise<IndexResponse | undefined>;
  /** Sets the addresses that clients and other nodes are given for this server. */
  announce(own: OwnAddresses): void;
  /** Undefined for a single server. */
  readonly forZone?: ZoneCluster;
  /** The addresses that clients may use. */
  readonly addresses: Addresses;
  /** Time limit of a call in milliseconds; undefined for none. */
  readonly requestTimeout: number | undefined;
  /** Resolves with the error that has ended the store for good. */
  readonly failure: Promise<Error>;
  /** Sends presence and typing signals to the other nodes. Never throws; signals may get lost. */
  share(share: LiveShare): void;
  /** Releases everything. Idempotent. */
  close(): Promise<void>;
}
