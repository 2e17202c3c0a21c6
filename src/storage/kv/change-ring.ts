import { firstWhere } from '../../platform/sorted/first-where.js';
import { StoreError } from './store-error.js';
import type { ChangeBatch, Revision } from './store.js';

/**
 * Bytes of changes that a server keeps after all readers have had them. They should be dropped before the garbage
 * collector has moved them to the old generation.
 */
export const serverHistory = 128 * 1_024;

function sizeOf({ changes }: ChangeBatch): number {
  let bytes = 64;
  for (const change of changes) {
    bytes += 64 + change.key.length + (change.type === 'put' ? change.value.length : 0);
  }
  return bytes;
}

/**
 * Keeps the latest batches of changes in memory, for any number of readers. Their revisions increase, with
 * gaps.
 */
export class ChangeRing {
  /** Those that were dropped are undefined. */
  private batches: ({ readonly batch: ChangeBatch; readonly bytes: number } | undefined)[] = [];
  /** Each has the number of its next batch. */
  private readonly readers = new Set<{ number: number }>();
  private bytes = 0;
  /** Number of batches that were dropped but are still in the array. */
  private dropped = 0;
  /** Number of the first batch in the array, counted from the first one that was ever pushed. */
  private firstNumber = 0;
  private floor: Revision;
  private last: Revision;
  private waiting = new Set<() => void>();
  private closed = false;

  constructor(
    /** All later batches will be pushed. */
    start: Revision,
    /** Approximate number of bytes to keep. */
    private readonly capacity: number,
    /** The same for batches that all readers have had, while there are readers. */
    private readonly history = capacity,
  ) {
    this.floor = start;
    this.last = start;
  }

  /** All batches after this revision are available. */
  get since(): Revision {
    return this.floor;
  }

  /** Revision of the last batch, or `start` if there is none. */
  get revision(): Revision {
    return this.last;
  }

  push(batch: ChangeBatch): void {
    const bytes = sizeOf(batch);
    this.batches.push({ batch, bytes });
    this.bytes += bytes;
    this.last = batch.revision;
    while (this.dropped < this.batches.length && this.dropsOldest()) {
      const oldest = this.batches[this.dropped];
      this.batches[this.dropped] = undefined;
      this.bytes -= oldest?.bytes ?? 0;
      this.floor = oldest?.batch.revision ?? this.floor;
      this.dropped += 1;
    }
    // Often enough for batches of any size, and rarely enough to cost little.
    if (this.dropped > 16 && this.dropped * 2 > this.batches.length) {
      this.batches = this.batches.slice(this.dropped);
      this.firstNumber += this.dropped;
      this.dropped = 0;
    }
    this.wake();
  }

  /** Restarts at a revision after batches were missed. Readers are told that some are missing. */
  restart(revision: Revision): void {
    this.firstNumber += this.batches.length + 1;
    this.batches = [];
    this.dropped = 0;
    this.bytes = 0;
    this.floor = revision;
    this.last = revision;
    this.wake();
  }

  close(): void {
    this.closed = true;
    this.wake();
  }

  /**
   * Yields all batches after `after`, including future ones. Ends when the signal aborts. Throws COMPACTED or
   * CLOSED.
   */
  async *read(after: Revision, signal: AbortSignal | undefined): AsyncGenerator<ChangeBatch> {
    if (after < this.floor) throw missing(after);
    const onAbort = () => this.wake();
    signal?.addEventListener('abort', onAbort);
    const reader = { number: this.numberAfter(after) };
    this.readers.add(reader);
    try {
      let seen = after;
      while (!signal?.aborted) {
        const { number } = reader;
        if (this.closed) throw new StoreError('CLOSED', 'the store is closed');
        if (number < this.firstNumber + this.dropped) throw missing(seen);
        const batch = this.batches[number - this.firstNumber]?.batch;
        if (!batch) {
          await new Promise<void>((resolve) => this.waiting.add(resolve));
          continue;
        }
        reader.number += 1;
        seen = batch.revision;
        // If `after` is in the future, skip the batches before it.
        if (seen > after) yield batch;
      }
    } finally {
      this.readers.delete(reader);
      signal?.removeEventListener('abort', onAbort);
    }
  }

  private dropsOldest(): boolean {
    if (this.bytes > this.capacity) return true;
    if (this.bytes <= this.history) return false;
    for (const { number } of this.readers) if (number <= this.firstNumber + this.dropped) return false;
    return this.readers.size > 0;
  }

  /** Number of the first batch after a revision. */
  private numberAfter(revision: Revision): number {
    return this.firstNumber + firstWhere(this.batches, (one) => !!one && one.batch.revision > revision);
  }

  private wake(): void {
    const { waiting } = this;
    if (waiting.size === 0) return;
    this.waiting = new Set();
    for (const resolve of waiting) resolve();
  }
}

function missing(after: Revision): StoreError {
  return new StoreError('COMPACTED', `changes after revision ${after} are no longer available`);
}
