import { memberStatus } from '../../cluster/etcd-supervisor/member-status.js';
import { spaceStatus, type SpaceLevel } from '../../cluster/etcd-supervisor/space.js';
import { EtcdStore } from '../../storage/etcd/etcd-store.js';
import { StoreError } from '../../storage/kv/store-error.js';
import type { Store } from '../../storage/kv/store.js';
import type { ClusterConfig } from '../../config/config.js';
import { notResponding, openLocalEtcd, type LocalEtcd } from './local-etcd.js';

/** Milliseconds between checks of the database size. */
const interval = 1_000;

/** Opens the store of a cluster for another program on this machine, through the running node. */
export class NodeStore {
  private level: SpaceLevel = 'ok';
  private looking: Promise<void> = Promise.resolve();
  private timer: NodeJS.Timeout | undefined;

  private constructor(
    private readonly quotaBytes: number,
    private readonly node: LocalEtcd,
  ) {}

  /** Throws StartError. */
  static async open(serverData: string, { nodeId, quotaBytes }: ClusterConfig): Promise<Store> {
    const opened = new NodeStore(quotaBytes, await openLocalEtcd(serverData, nodeId));
    try {
      return await opened.start();
    } catch (cause) {
      await opened.close();
      if (!(cause instanceof StoreError)) throw cause;
      throw notResponding(nodeId, cause);
    }
  }

  private async start(): Promise<Store> {
    await this.look();
    this.timer = setInterval(() => {
      this.looking = this.look();
    }, interval);
    const store = await EtcdStore.open({
      client: this.node.client,
      full: () => this.level === 'full',
      feedBytes: 0,
    });
    return {
      read: (requests, options) => store.read(requests, options),
      count: (range, options) => store.count(range, options),
      commit: (commit, options) => store.commit(commit, options),
      changes: (after, options) => store.changes(after, options),
      close: async () => {
        await store.close();
        await this.close();
      },
    };
  }

  /** Keeps the last known level while the member does not answer. */
  private async look(): Promise<void> {
    const status = await memberStatus(this.node.client, { deadline: interval }).catch(() => undefined);
    if (status) this.level = spaceStatus(status, this.quotaBytes, this.level).level;
  }

  private async close(): Promise<void> {
    clearInterval(this.timer);
    await this.looking;
    await this.node.close();
  }
}
