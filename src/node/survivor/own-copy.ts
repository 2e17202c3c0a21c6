import { join } from 'node:path';
import type { Logger } from 'pino';
import type { KeyValue } from '../../cluster/etcd-client/api/mvccpb/kv_pb.js';
import { etcdFolder } from '../../cluster/etcd-supervisor/member-flags.js';
import type { Peers } from '../../cluster/etcd-supervisor/peers.js';
import { Job } from '../../platform/jobs/job.js';
import type { KeySink, MemberFiles } from '../../storage/etcd-files/member-files.js';
import type { LogPosition } from '../../storage/etcd-files/raft-log.js';
import { clusterPrefixes, storedCluster, type StoredCluster } from './stored-cluster.js';

/** Milliseconds in which a member that starts usually finds its majority, and between attempts to read its files. */
const firstDelay = 1_000;
const interval = 3_000;
/** Milliseconds for which one reading of the log serves all callers. */
const logLifetime = 1_000;

export type LogEnd = LogPosition & { readonly lastWriteTime: number | undefined };

export type OwnCopyDependencies = {
  readonly nodeFolder: string;
  readonly peers: () => Peers;
  readonly onRead: (cluster: StoredCluster) => void;
  readonly logger: Pick<Logger, 'debug'>;
};

const load = async () => import('../../storage/etcd-files/member-files.js');

/**
 * What a running node reads from its member's files. etcd serves nothing between its start and its first majority, and the
 * node still has to respond to other nodes. Nothing of the chat's store is read this way.
 */
export class OwnCopy {
  /** Set from the reading of the files until `close`. */
  database: Pick<MemberFiles, 'revision' | 'sizeBytes'> | undefined;
  private readonly job: Job;
  private readonly dataFolder: string;
  private log: Promise<LogEnd | undefined> | undefined;

  constructor(private readonly dependencies: OwnCopyDependencies) {
    this.dataFolder = join(dependencies.nodeFolder, etcdFolder);
    this.job = new Job({
      name: 'own_copy',
      firstDelay,
      interval,
      // It ends with the start, so an alert must not miss its runs.
      observer: undefined,
      run: async () => this.read(),
      onError: (error) => this.report(error),
    });
  }

  start(): void {
    this.job.start();
  }

  /** Call this once the member serves. `logEnd` goes on working. */
  async close(): Promise<void> {
    await this.job.close();
    this.database = undefined;
  }

  /** Undefined if the log cannot be read now. */
  async logEnd(): Promise<LogEnd | undefined> {
    this.log ??= this.readLog().finally(() => {
      setTimeout(() => (this.log = undefined), logLifetime).unref();
    });
    return this.log;
  }

  private async readLog(): Promise<LogEnd | undefined> {
    try {
      const { end, lastWriteTime } = await (await load()).readMemberLog(this.dataFolder);
      return { ...end, lastWriteTime };
    } catch (error) {
      this.report(error);
      return undefined;
    }
  }

  private async read(): Promise<void> {
    if (this.database) return;
    const { nodeFolder, peers } = this.dependencies;
    const { files, cluster } = await readOwnCluster(nodeFolder, peers(), this.job.signal);
    if (this.job.closed) return;
    this.database = { revision: files.revision, sizeBytes: files.sizeBytes };
    if (cluster.secrets) this.dependencies.onRead(cluster);
  }

  private report(err: unknown): void {
    this.dependencies.logger.debug({ err }, "etcd's files cannot be read now");
  }
}

/** Reads the member's whole database. Throws like `readMemberFiles`. */
export async function readOwnCluster(
  nodeFolder: string,
  peers: Peers,
  signal: AbortSignal,
): Promise<{ files: MemberFiles; cluster: StoredCluster; keys: ClusterKeys }> {
  const keys = new ClusterKeys();
  const files = await (await load()).readMemberFiles(join(nodeFolder, etcdFolder), keys, signal);
  return { files, keys, cluster: storedCluster(files, (prefix) => keys.withPrefix(prefix), peers) };
}

class ClusterKeys implements KeySink {
  private readonly entries = new Map<string, KeyValue>();

  put(entry: KeyValue): void {
    const key = Buffer.from(entry.key).toString();
    if (clusterPrefixes.some((prefix) => key.startsWith(prefix))) this.entries.set(key, entry);
  }

  delete(key: Uint8Array): void {
    this.entries.delete(Buffer.from(key).toString());
  }

  withPrefix(prefix: string): KeyValue[] {
    return [...this.entries].filter(([key]) => key.startsWith(prefix)).map(([, entry]) => entry);
  }
}
