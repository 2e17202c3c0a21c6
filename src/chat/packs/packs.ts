import type { BlobStore } from '../../storage/blobs/blob-store.js';
import type { ChangeBatch, Store } from '../../storage/kv/store.js';
import type { ChatContext } from '../context/chat-context.js';
import { readRow } from '../store-access/read-rows.js';
import { BucketPackFiles } from './bucket-pack-files.js';
import { PackFiles } from './pack-files.js';
import { packTables, type PackTotals } from './pack-tables.js';
import { PackedStore } from './packed-store.js';
import { Packer } from './packer.js';
import type { PackingOptions } from './packing-options.js';

export type PacksOptions = PackingOptions & {
  /** Called with what all packs contain, at the start and when it changes. */
  readonly onTotals?: (totals: PackTotals) => void;
  /** For the packer, if the chat's store refuses reads during an import. */
  readonly packerStore?: Store | undefined;
};

/** Everything that one node does for packs (docs/development/design/history.md#packs). */
export class Packs {
  /** The store for all other code: packed rows are read from it like any others. */
  readonly store: Store;
  readonly packer: Packer;
  /** As in `ChatContext`. */
  readonly prioritize: ChatContext['prioritize'];
  /** Revision of the totals that were last reported. */
  private told = 0;

  constructor(
    private readonly context: ChatContext,
    contents: BlobStore,
    private readonly options: PacksOptions,
  ) {
    const files = new PackFiles(contents, context.alone);
    const bucket = options.inBucket ? new BucketPackFiles(files) : undefined;
    this.store = new PackedStore(context.store, bucket ?? files);
    this.prioritize = bucket && (async (work) => bucket.prioritize(work));
    this.packer = new Packer(
      { ...context, store: options.packerStore ?? context.store },
      contents,
      files,
      options,
    );
  }

  /** Call this once `take` gets the changes of the store. */
  async start(): Promise<void> {
    await this.readTotals();
    this.packer.start();
  }

  async close(): Promise<void> {
    await this.packer.close();
  }

  /** Follows the changes of the store. Undefined: some were missed. Never throws. */
  take(batch: ChangeBatch | undefined): void {
    if (!batch) {
      this.readTotals().catch(() => undefined);
      return;
    }
    try {
      this.packer.take(batch);
      const totals = batch.changes.find(({ key }) => packTables.totals.has(key));
      if (totals?.type === 'put') this.tell(packTables.totals.decode(totals.value), batch.revision);
    } catch (error) {
      this.context.logger.warn({ err: error }, 'the row of a pack cannot be read');
    }
  }

  private async readTotals(): Promise<void> {
    const stored = await readRow(this.context.store, packTables.totals.at());
    if (stored) this.tell(stored.record, stored.revision);
  }

  private tell(totals: PackTotals, revision: number): void {
    if (revision < this.told) return;
    this.told = revision;
    this.options.onTotals?.(totals);
  }
}
