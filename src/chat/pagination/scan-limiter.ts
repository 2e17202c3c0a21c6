import { Semaphore } from '../concurrency/semaphore.js';
import { ChatError } from '../errors/chat-error.js';

/**
 * Number of searches through all accounts that run at once. Each page takes about 100 ms of processor time.
 */
const maxScans = 2;
/**
 * Milliseconds that a search waits for its turn. After that it is refused, so that callers get an answer in
 * time (G9).
 */
const maxWait = 1_000;

/** Limits how many searches through all accounts run at once. */
export class ScanLimiter {
  private readonly scans = new Semaphore(maxScans);

  /** Throws SEARCHES_TOO_MANY. */
  async run<T>(scan: () => Promise<T>): Promise<T> {
    const error = new ChatError('SEARCHES_TOO_MANY', { retryDelay: maxWait });
    return this.scans.run(scan, { most: maxWait, error });
  }
}
