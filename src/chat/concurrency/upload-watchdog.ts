import { ChatError } from '../errors/chat-error.js';

/**
 * While the server waits for a client for this many milliseconds, at least `fewest` bytes have to arrive: 1 KiB/s, which
 * is 86 MB in a day.
 */
const defaultPeriod = 60_000;
const fewest = 60 * 1_024;

/** Ends uploads that make no progress, because each of them takes memory and one of the places for transfers. */
export class UploadWatchdog {
  private waited = 0;
  private bytes = 0;

  /** `retryDelay`: for the refusal. Without it, clients take the refusal as final. */
  constructor(private readonly options: { readonly period?: number; readonly retryDelay?: number } = {}) {}

  /** Waits for the next bytes of a client. Throws UPLOAD_SLOW. */
  async follow<T>(next: Promise<T>): Promise<T> {
    const { period = defaultPeriod, ...details } = this.options;
    const begin = performance.now();
    let timer: NodeJS.Timeout | undefined;
    const end = new Promise<never>((_, reject) => {
      timer = setTimeout(() => reject(new ChatError('UPLOAD_SLOW', details)), period - this.waited);
    });
    try {
      return await Promise.race([next, end]);
    } finally {
      clearTimeout(timer);
      this.waited += performance.now() - begin;
    }
  }

  /** Call this with the number of bytes that have arrived. */
  add(bytes: number): void {
    this.bytes += bytes;
    if (this.bytes < fewest) return;
    this.bytes = 0;
    this.waited = 0;
  }
}
