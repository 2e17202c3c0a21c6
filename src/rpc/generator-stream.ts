import type { TakenStream, Taker } from '../chat/delivery/delivery.js';

/** Passes on the items of a generator, for streams that are short-lived and few. */
export function generatorStream<T>(items: AsyncGenerator<T, undefined>): TakenStream<T> {
  const next = async (): Promise<IteratorResult<T, undefined>> => {
    const { done, value } = await items.next();
    return done ? { done, value: undefined } : { done: false, value };
  };
  return {
    next,
    take: (taker: Taker<T>) => {
      next().then(
        (item) => taker.resolve(item),
        (error: unknown) => taker.reject(error),
      );
    },
    return: async () => {
      // Not awaited: a generator that waits for data ends only when that has come.
      void items.return(undefined).catch(() => undefined);
      return Promise.resolve({ done: true, value: undefined });
    },
    [Symbol.asyncIterator]() {
      return this;
    },
  };
}
