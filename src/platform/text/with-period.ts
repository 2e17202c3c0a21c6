/** Ends a message with a period, so that another sentence can follow. Messages that give advice already have one. */
export function withPeriod(message: string): string {
  return /[.?]$/.test(message) ? message : `${message}.`;
}
