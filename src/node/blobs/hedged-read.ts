/** A stream that has begun. `first`: its first item, which `rest` has already given. */
export type StartedStream<T> = { readonly first: T; readonly rest: AsyncGenerator<T, unknown> };

/**
 * Opens one source after the other until one gives an item. The next one is opened when one has failed, or after `patience`
 * milliseconds, because a node that hangs does not fail for a long time. Removes from `sources` the one that has answered
 * and those that have failed, and adds their errors to `causes`. Undefined if all have failed.
 */
export async function hedgedRead<T>(
  sources: (() => AsyncGenerator<T, unknown>)[],
  patience: number,
  causes: unknown[],
): Promise<StartedStream<T> | undefined> {
  const unasked = [...sources];
  return new Promise((resolve) => {
    let timer: NodeJS.Timeout | undefined;
    let isOver = false;
    const ask = () => {
      clearTimeout(timer);
      if (sources.length === 0) resolve(undefined);
      const open = unasked.shift();
      if (!open) return;
      timer = setTimeout(ask, patience);
      const rest = open();
      const settle = (next: IteratorResult<T, unknown> | undefined) => {
        if (isOver) {
          rest.return(undefined).catch(() => undefined);
          return;
        }
        sources.splice(sources.indexOf(open), 1);
        if (!next || next.done) return ask();
        isOver = true;
        clearTimeout(timer);
        resolve({ first: next.value, rest });
      };
      rest.next().then(settle, (cause: unknown) => {
        causes.push(cause);
        settle(undefined);
      });
    };
    ask();
  });
}
