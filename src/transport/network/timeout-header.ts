/** The longest delay of a timer in Node.js, in milliseconds. A longer one would fire at once. */
const longestTimer = 2 ** 31 - 1;
const units = new Map([
  ['H', 3_600_000],
  ['M', 60_000],
  ['S', 1_000],
  ['m', 1],
  ['u', 1e-3],
  ['n', 1e-6],
]);

/**
 * Whether a call's timeout is longer than a timer can wait, which is some 24 days. Such a call gets no limit; its
 * caller ends it. `text`: the value of the header `grpc-timeout`, or of `connect-timeout-ms`, which has no unit.
 */
export function exceedsMaxTimer(text: string): boolean {
  const unit = units.get(text.slice(-1));
  return (unit === undefined ? Number(text) : Number(text.slice(0, -1)) * unit) > longestTimer;
}
