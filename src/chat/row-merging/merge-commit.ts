import type { Check, Commit, Entry } from '../../storage/kv/store.js';

/**
 * Replaces rows by one, unless any has changed since it was read. So it undoes no write, and leaves nothing in a
 * partition that was deleted meanwhile.
 */
export function mergeCommit(rows: readonly Entry[], target: Check, value: Uint8Array): Commit {
  return {
    reserve: true,
    checks: [target, ...rows.map(({ key, revision }) => ({ key, revision }))],
    writes: [
      { type: 'put', key: target.key, value },
      ...rows.map(({ key }) => ({ type: 'delete' as const, key })),
    ],
  };
}
