import { Job, type JobObserver } from '../../platform/jobs/job.js';
import type { BlobStore, Chunk } from '../../storage/blobs/blob-store.js';
import type { ChangeBatch } from '../../storage/kv/store.js';
import { chunksOf, packTables } from '../packs/pack-tables.js';
import { tables } from '../tables/tables.js';

/** Milliseconds in which the node that wrote a chunk has usually sent it here. */
const usualDelay = 3_000;

/**
 * Copies new files and packs that have not arrived at this node, without waiting for `BlobReconciler`: those of a restore, and those that
 * were written while it was out of reach.
 */
export class ChunkFetcher {
  readonly ignoresMessages = true;
  /** By the key of their row. A newer version replaces one that still waits. */
  private readonly waiting = new Map<string, () => readonly Chunk[]>();
  /** The keys for the next or current run. Those that come later get a whole delay of their own. */
  private planned: readonly string[] = [];
  private readonly job: Job;

  constructor(
    private readonly contents: Pick<BlobStore, 'has' | 'repair'>,
    /** Called if this node may be missing chunks. */
    private readonly onMissing: () => void,
    observer: JobObserver | undefined,
  ) {
    this.job = new Job({
      name: 'blob_fetch',
      observer,
      interval: Infinity,
      run: async () => this.run(),
      // The reconciler tries again, and logs what fails.
      onError: () => undefined,
    });
    this.job.start();
  }

  /** Follows the changes of the store. Undefined: some were missed. Never throws. */
  take(batch: ChangeBatch | undefined): void {
    if (!batch) this.onMissing();
    for (const change of batch?.changes ?? []) {
      const isPack = packTables.pack.has(change.key);
      if (!isPack && !tables.piece.has(change.key)) continue;
      const name = Buffer.from(change.key).toString('latin1');
      if (change.type !== 'put') this.waiting.delete(name);
      else if (isPack) this.waiting.set(name, () => chunksOf(packTables.pack.decode(change.value)));
      else this.waiting.set(name, () => [tables.piece.decode(change.value)]);
    }
    this.plan();
  }

  /** Does not wait for a copy from another node, which may hang. */
  close(): void {
    void this.job.close();
    this.waiting.clear();
  }

  private plan(): void {
    if (this.waiting.size === 0 || this.planned.length > 0) return;
    this.planned = [...this.waiting.keys()];
    this.job.wake(usualDelay);
  }

  private async run(): Promise<void> {
    const errors: unknown[] = [];
    for (const name of this.planned) {
      const decode = this.waiting.get(name);
      this.waiting.delete(name);
      try {
        if (decode) await this.copy(decode);
      } catch (error) {
        errors.push(error);
        this.onMissing();
      }
    }
    this.planned = [];
    this.plan();
    if (errors.length > 0) throw errors[0];
  }

  private async copy(decode: () => readonly Chunk[]): Promise<void> {
    for (const chunk of decode()) if (!(await this.contents.has(chunk))) await this.contents.repair(chunk);
  }
}
