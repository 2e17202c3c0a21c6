import { lruCache } from '../../../chat/concurrency/lru-cache.js';
import { Semaphore } from '../../../chat/concurrency/semaphore.js';

/** Requests of one bot that a node works on at a time. */
const width = 32;
/** Milliseconds after which a slow request makes room for another one. */
const slow = 3_000;

/** Takes a bot's burst in order of arrival. All at once, its first alerts would page no sooner than its last. Refuses nothing. */
export class SenderQueue {
  private readonly slots = lruCache<string, Semaphore>(1_000);

  async run<T>(botId: string, work: () => Promise<T>): Promise<T> {
    const slots = this.slots.get(botId) ?? new Semaphore(width);
    this.slots.set(botId, slots);
    const release = await new Promise<() => void>((begin) => {
      void slots.run(async () => new Promise<void>((end) => begin(end)));
    });
    const timer = setTimeout(release, slow).unref();
    try {
      return await work();
    } finally {
      clearTimeout(timer);
      release();
    }
  }
}
