/**
 * Repeats `attempt` until it succeeds. After each failure, `waitOrThrow` either waits until the next attempt is due, or
 * throws to give up. Both get the number of earlier failures.
 */
export async function retry<T>(
  attempt: (failures: number) => Promise<T>,
  waitOrThrow: (error: unknown, failures: number) => Promise<void>,
): Promise<T> {
  for (let failures = 0; ; failures += 1) {
    try {
      return await attempt(failures);
    } catch (error) {
      await waitOrThrow(error, failures);
    }
  }
}
