import type { Store } from '../../storage/kv/store.js';

/** The same store for work that replaces rows with a copy, which would spread one node's damage to all nodes. */
export function withConfirmedReads(store: Store): Store {
  return {
    read: (requests, options) => store.read(requests, { ...options, confirm: true }),
    count: (range, options) => store.count(range, options),
    commit: (commit, options) => store.commit(commit, options),
    changes: (after, options) => store.changes(after, options),
    close: () => store.close(),
  };
}
