/**
 * Passes on the chunks. If the reader does not ask for the next one within `limit` milliseconds, ends the source and
 * calls `cutOff`. Otherwise the source would wait for as long as the connection exists.
 */
export async function* cutOffSlowReader(
  chunks: AsyncIterable<Uint8Array>,
  limit: number,
  cutOff: () => void,
): AsyncGenerator<Uint8Array> {
  const source = chunks[Symbol.asyncIterator]();
  const state = { slow: false };
  try {
    for (;;) {
      const next = await source.next();
      if (next.done) return;
      const timer = setTimeout(() => {
        state.slow = true;
        cutOff();
        void source.return?.();
      }, limit);
      try {
        yield next.value;
      } finally {
        clearTimeout(timer);
      }
      if (state.slow) return;
    }
  } finally {
    await source.return?.();
  }
}
