import { LRUCache } from 'lru-cache';
import { BlobError } from '../../storage/blobs/blob-store.js';
import { BucketFailure, UnreadablePack } from '../errors/unreadable-pack.js';
import type { PackFiles } from './pack-files.js';
import type { PackRecord } from './pack-tables.js';

/** Milliseconds. A request has time to finish afterwards, whereas a failing bucket is retried for 20 s. */
const timeout = 2_000;
/** The same while an urgent operation is running. */
const urgentTimeout = 500;
const maxLateBlocks = 64;

type Blocks = Pick<PackFiles, 'block' | 'blockBytes'>;

/**
 * Keeps requests from waiting for a bucket that fails. A late read throws BucketFailure, but goes on for the next
 * attempt. While one is overdue, only cached blocks are returned, so that an outage does not delay every request.
 */
export class BucketPackFiles implements Blocks {
  private overdue = 0;
  /** Number of running urgent operations. */
  private urgent = 0;
  /** Each function gives up a read that has passed `urgentTimeout`. */
  private readonly slow = new Set<() => void>();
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
   * Runs an urgent operation. It can queue behind any request, in its session or in the conversation's writer, so the
   * shorter timeout applies to all reads of this node meanwhile.
   */
  async prioritize<T>(work: () => Promise<T>): Promise<T> {
    this.urgent += 1;
    for (const giveUp of this.slow) giveUp();
    try {
      return await work();
    } finally {
      this.urgent -= 1;
    }
  }

  private inTime<T>(reading: Promise<T>): Promise<T> {
    const waits = this.overdue === 0;
    let isOverdue = false;
    return new Promise((resolve, reject) => {
      const stopWaiting = (): void => {
        clearTimeout(timer);
        this.slow.delete(giveUp);
      };
      const giveUp = (): void => {
        stopWaiting();
        isOverdue = waits;
        if (isOverdue) this.overdue += 1;
        reject(new BucketFailure(new BlobError('UNAVAILABLE', 'the bucket does not respond in time')));
      };
      const onSlow = (): void => {
        timer = setTimeout(giveUp, timeout - urgentTimeout);
        this.slow.add(giveUp);
        if (this.urgent > 0) giveUp();
      };
      const fail = (error: Error): void =>
        reject(error instanceof UnreadablePack && error.retryable ? new BucketFailure(error.cause) : error);
      let timer = waits ? setTimeout(onSlow, urgentTimeout) : setTimeout(giveUp, 0);
      void reading.then(resolve, fail).finally(() => {
        stopWaiting();
        if (isOverdue) this.overdue -= 1;
      });
    });
  }
}
