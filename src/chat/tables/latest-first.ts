/** Converts a message's number or a thread's turn to one that is lower for later ones, and back. */
export function latestFirst(number: number): number {
  return Number.MAX_SAFE_INTEGER - number;
}
