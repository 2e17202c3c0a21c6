import type { Logger } from 'pino';
import { MarkedFolder, conversionFormat } from '../../platform/folder/marked-folder.js';
import type { Store } from '../../storage/kv/store.js';
import type { Config } from '../../config/config.js';
import { awaitRestore } from './await-restore.js';
import { readPendingRestore, removePendingRestore, type PendingRestore } from './pending-restore.js';
import { RestoreGate } from './restore-gate.js';

/** The steps of a server's start that make its data whole, in their order. All throw StartError or StoreError. */
export class DataStart {
  private pending: PendingRestore | undefined;

  constructor(
    private readonly config: Config,
    private readonly logger: Pick<Logger, 'info' | 'warn'>,
  ) {}

  /** Call this before the node announces itself, which the other founders of a cluster wait for. */
  async claim(store: Store): Promise<void> {
    this.pending = await readPendingRestore(this.config.serverData);
    if (!this.own) return;
    const { claimForRestore } = await import('./finish-restore.js');
    await claimForRestore(store, this.config, this.own);
  }

  /** Restores the backup that `restore` or `init` has left for this node. */
  async fill(store: Store): Promise<void> {
    const { config, logger, own } = this;
    if (own) {
      const { finishRestore } = await import('./finish-restore.js');
      await finishRestore(store, config, own, logger);
    } else if ((await MarkedFolder.formatOf(config.serverData)) === conversionFormat) {
      const { finishConversion } = await import('./conversion.js');
      await finishConversion(store, config, logger);
    }
  }

  /** Waits for a restore that is expected or has begun. Returns a gate if the store is empty. */
  async awaitData(store: Store, onLargeImport?: () => Promise<void>): Promise<RestoreGate | undefined> {
    const { config, logger } = this;
    const isExpected = config.awaitRestore === true || this.pending !== undefined;
    const state = await awaitRestore(store, { config, logger, isExpected, onLargeImport });
    if (this.own) await removePendingRestore(config.serverData);
    return state === 'empty' ? new RestoreGate(store) : undefined;
  }

  private get own(): PendingRestore | undefined {
    return this.pending?.nodeId === this.config.cluster?.nodeId ? this.pending : undefined;
  }
}
