import { StoreError } from '../../storage/kv/store-error.js';
import { TransferError } from './transfer-error.js';

/**
 * Returns HISTORY_LOST if the store could not keep its old state until the end of the reading. Otherwise
 * returns the same error.
 */
export function orHistoryLost(cause: unknown): unknown {
  if (!(cause instanceof StoreError) || cause.code !== 'COMPACTED') return cause;
  return new TransferError(
    'HISTORY_LOST',
    'the cluster ran low on space and discarded the point-in-time view that was being read. Try again.',
    { cause },
  );
}
