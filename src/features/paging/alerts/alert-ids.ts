// The IDs of a group's alerts, as a record stores them.
import { hashOf } from './alert-record.js';

/** Number of IDs that count in one event. A record keeps twice as many. */
const maxIds = 1_000;

export function hashes(ids: readonly string[] = []): readonly string[] {
  return ids.slice(0, maxIds).map(hashOf);
}

export function overlap(some: readonly string[], others: readonly string[]): boolean {
  const all = new Set(others);
  return some.some((one) => all.has(one));
}

/** The latest IDs go to the end, so those that keep firing are never dropped. */
export function joined(earlier: readonly string[], newest: readonly string[]): readonly string[] {
  const moved = new Set(newest);
  return [...earlier.filter((id) => !moved.has(id)), ...moved].slice(-2 * maxIds);
}
