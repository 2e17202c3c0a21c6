import { Job } from '../../platform/jobs/job.js';
import type { BlobStore, Chunk } from '../../storage/blobs/blob-store.js';
import type { ChatContext } from '../context/chat-context.js';
import { readAllPacks } from '../packs/conversation-packs.js';
import { storedChunks } from './stored-chunks.js';

/** A small chunk costs a seek, so the rate counts it as this many bytes. */
const smallestChunk = 64 * 1_024;
/** On a slow or busy disk, the scrubber rests this many times as long as it reads. */
const gentleness = 20;
/** Milliseconds between two saves of the progress, and until a failed pass continues. */
const saveInterval = 60_000;
const retryDelay = 60_000;

export type ScrubState = {
  /** The name of the chunk at which the current pass continues. Undefined between passes. */
  readonly next?: string | undefined;
  /** The names of damaged chunks that could not be replaced yet. */
  readonly damaged: readonly string[];
};

/** Persists the state on this node. Never throws. */
export interface ScrubProgress {
  load(): Promise<ScrubState | undefined>;
  save(state: ScrubState): Promise<void>;
}

export type BlobScrubberOptions = {
  /** Default: each start begins a new pass. */
  readonly progress?: ScrubProgress;
  /** Default: 4 MiB. */
  readonly bytesPerSecond?: number;
  /** Milliseconds between passes. Default: a day. */
  readonly interval?: number;
};

/** Slowly compares every copy on this node with its hashes, and replaces damaged ones. */
export class BlobScrubber {
  private readonly unrepaired = new Set<string>();
  private next: string | undefined;
  private loading: Promise<void> | undefined;
  private saving: Promise<void> = Promise.resolve();
  private readonly job: Job;

  constructor(
    private readonly context: ChatContext,
    private readonly contents: Pick<BlobStore, 'has' | 'repair'>,
    /** Called when a damaged copy could not be replaced. */
    private readonly onDamage: () => void,
    private readonly options: BlobScrubberOptions = {},
  ) {
    const { interval = 86_400_000 } = options;
    this.job = new Job({
      name: 'blob_scrub',
      observer: context.jobObserver,
      firstDelay: 0,
      interval: (failures) => (failures > 0 ? Math.min(interval, retryDelay) : interval),
      run: async () => this.pass(),
      onError: (err, failures) => {
        if (failures === 1)
          context.logger.warn({ err }, 'the background check for damaged files was interrupted; will retry');
      },
    });
  }

  start(): void {
    this.job.start();
  }

  async close(): Promise<void> {
    await this.job.close();
  }

  /** The names of the damaged chunks that could not be replaced, including those found before this start. */
  async damaged(): Promise<ReadonlySet<string>> {
    await this.load();
    return new Set(this.unrepaired);
  }

  /** For damaged chunks that have been replaced or deleted. */
  async forget(names: readonly string[]): Promise<void> {
    if (names.filter((name) => this.unrepaired.delete(name)).length > 0) await this.save();
  }

  private async pass(): Promise<void> {
    const { store } = this.context;
    const { signal } = this.job;
    const { bytesPerSecond = 4 * 1_024 * 1_024 } = this.options;
    await this.load();
    const { chunks: packed } = await readAllPacks(store, signal);
    let saved = performance.now();
    try {
      for await (const chunk of storedChunks(store, packed, this.next)) {
        this.next = chunk.name;
        if (signal.aborted) return;
        const began = performance.now();
        // The reconciler takes care of missing chunks.
        const isHere = await this.contents.has(chunk);
        if (isHere) await this.check(chunk);
        const ended = performance.now();
        if (ended - saved >= saveInterval) {
          saved = ended;
          await this.save();
        }
        const byRate = (Math.max(isHere ? chunk.size : 0, smallestChunk) / bytesPerSecond) * 1_000;
        // A repair that has waited for other nodes has not kept the disk busy.
        await this.job.sleep(Math.max(byRate, Math.min((ended - began) * gentleness, byRate * gentleness)));
      }
      this.next = undefined;
    } finally {
      await this.save();
    }
  }

  private async check(chunk: Chunk): Promise<void> {
    try {
      if (await this.contents.repair(chunk))
        this.context.logger.warn({ piece: chunk.name }, 'a damaged copy of a file was replaced');
    } catch {
      // The file may only have been deleted meanwhile. The reconciler finds out, tries again and reports.
      this.unrepaired.add(chunk.name);
      this.onDamage();
    }
  }

  private async load(): Promise<void> {
    this.loading ??= this.options.progress?.load().then((state) => {
      this.next = state?.next;
      for (const name of state?.damaged ?? []) this.unrepaired.add(name);
    });
    await this.loading;
  }

  private async save(): Promise<void> {
    const { progress } = this.options;
    this.saving = this.saving.then(async () =>
      progress?.save({ next: this.next, damaged: [...this.unrepaired] }),
    );
    await this.saving;
  }
}
