import { LRUCache } from 'lru-cache';
import { BlobError } from '../../storage/blobs/blob-store.js';
import { BucketFailure, UnreadablePack } from '../errors/unreadable-pack.js';
import type { PackFiles } from './pack-files.js';
import type { PackRecord } from './pack-records.js';

/** Milliseconds. A request has time to finish afterwards, whereas a failing bucket is retried for 20 s. */
const timeout = 2_000;
/** Milliseconds that an urgent operation waits for all reads together, its own and those that it queues behind. */
const urgentTimeout = 500;
const maxLateBlocks = 64;

type Blocks = Pick<PackFiles, 'block' | 'blockBytes'>;

/**
 * Keeps requests from waiting for a bucket that fails. A late read throws BucketFailure, but goes on for the next
 * attempt. While one is overdue, only cached blocks are returned, so that an outage does not delay every request.
 */
export class BucketPackFiles implements Blocks {
  /** Number of reads and urgent operations that have passed their time limits. */
  private overdue = 0;
  /** Each function ends the wait of one caller. */
  private readonly waiting = new Set<() => void>();
  /** Reads of `blockBytes` whose result no caller has got yet. `PackFiles` caches only those of `block`. */
  private readonly late = new LRUCache<string, Promise<Buffer>>({ max: maxLateBlocks });

  constructor(private readonly files: Blocks) {}

  block(pack: PackRecord, index: number): ReturnType<Blocks['block']> {
    return this.inTime(this.files.block(pack, index));
  }

  async blockBytes(pack: PackRecord, index: number): Promise<Buffer> {
    const name = `${pack.fileId} ${index}`;
    const reading = this.late.get(name) ?? this.files.blockBytes(pack, index);
    this.late.set(name, reading);
    reading.catch(() => this.late.delete(name));
    const bytes = await this.inTime(reading);
    this.late.delete(name);
    return bytes;
  }

  /**
   * Runs an urgent operation. It can queue behind any request: in its session, in the conversation's writer, or for a
   * semaphore. So once it is late, no request on this node waits for the bucket until the operation has ended.
   */
  async prioritize<T>(work: () => Promise<T>): Promise<T> {
    const state = { isOverdue: false };
    const timer = setTimeout(() => {
      state.isOverdue = true;
      this.overdue += 1;
      for (const stopWaiting of this.waiting) stopWaiting();
    }, urgentTimeout);
    try {
      return await work();
    } finally {
      clearTimeout(timer);
      if (state.isOverdue) this.overdue -= 1;
    }
  }

  private inTime<T>(reading: Promise<T>): Promise<T> {
    const waits = this.overdue === 0;
    let isOverdue = false;
    return new Promise((resolve, reject) => {
      const stopWaiting = (): void => {
        this.waiting.delete(stopWaiting);
        reject(new BucketFailure(new BlobError('UNAVAILABLE', 'the bucket does not respond in time')));
      };
      const giveUp = (): void => {
        isOverdue = waits;
        if (isOverdue) this.overdue += 1;
        stopWaiting();
      };
      this.waiting.add(stopWaiting);
      const fail = (error: Error): void =>
        reject(error instanceof UnreadablePack && error.retryable ? new BucketFailure(error.cause) : error);
      const timer = setTimeout(giveUp, waits ? timeout : 0);
      void reading.then(resolve, fail).finally(() => {
        clearTimeout(timer);
        this.waiting.delete(stopWaiting);
        if (isOverdue) this.overdue -= 1;
      });
    });
  }
}
