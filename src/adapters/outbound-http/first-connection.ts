/** Must reject once the signal aborts. The signal has no effect on a connection that is open. */
export type Attempt<T> = (signal: AbortSignal) => Promise<T>;

/**
 * Starts the attempts in order, each when the one before has failed or has had `headStart` milliseconds, as in RFC 8305.
 * Returns the first connection, and ends all others. Throws the error of the first attempt.
 */
export async function firstConnection<T extends { destroy(): unknown }>(
  attempts: readonly Attempt<T>[],
  headStart: number,
  signal: AbortSignal,
): Promise<T> {
  signal.throwIfAborted();
  const over = new AbortController();
  const abort = (): void => over.abort(signal.reason);
  signal.addEventListener('abort', abort);
  let timer: NodeJS.Timeout | undefined;
  try {
    return await new Promise<T>((resolve, reject) => {
      const errors: Error[] = [];
      let [started, failed] = [0, 0];
      const next = (): void => {
        clearTimeout(timer);
        const number = started;
        const attempt = over.signal.aborted ? undefined : attempts[number];
        if (!attempt) {
          if (failed === started) reject(errors[0] ?? new Error('there is no way to connect'));
          return;
        }
        started += 1;
        timer = setTimeout(next, headStart);
        attempt(over.signal).then(
          (connection) => {
            if (over.signal.aborted) {
              connection.destroy();
              reject(over.signal.reason as Error);
            } else resolve(connection);
            over.abort();
          },
          (error: unknown) => {
            errors[number] = error as Error;
            failed += 1;
            next();
          },
        );
      };
      next();
    });
  } finally {
    clearTimeout(timer);
    signal.removeEventListener('abort', abort);
  }
}
