import { StoreError } from '../../../src/storage/kv/store-error.js';
import type { Store } from '../../../src/storage/kv/store.js';

/** Returns a function that makes the store full, with a share of its reserve used. It then refuses commits as both adapters do. */
export function fillable(store: Store): (reserveUsed?: number) => void {
  const commit = store.commit.bind(store);
  let used = -1;
  store.commit = async (one, options) => {
    const share = Number(one.reserve ?? 0);
    if (share < 1 && used >= share) throw new StoreError('OUT_OF_SPACE', 'full');
    return commit(one, options);
  };
  return (reserveUsed = 0) => {
    used = reserveUsed;
  };
}
