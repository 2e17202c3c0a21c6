import { Semaphore } from './semaphore.js';

/** A semaphore for each key. It takes memory only for keys that are in use. */
export class KeyedSemaphore {
  private readonly semaphores = new Map<string, Semaphore>();

  constructor(private readonly size: number) {}

  /** Undefined if nothing runs or waits for the key. */
  of(key: string): Pick<Semaphore, 'waiting'> | undefined {
    return this.semaphores.get(key);
  }

  /** Like `Semaphore.run`. */
  async run<T>(key: string, work: () => Promise<T>, wait?: Parameters<Semaphore['run']>[1]): Promise<T> {
    const turns = this.semaphores.get(key) ?? new Semaphore(this.size);
    this.semaphores.set(key, turns);
    try {
      return await turns.run(work, wait);
    } finally {
      if (turns.idle) this.semaphores.delete(key);
    }
  }
}
