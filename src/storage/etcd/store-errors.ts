import { EtcdError, type EtcdErrorCode } from '../../cluster/etcd-client/etcd-error.js';
import { errorMessage } from '../../platform/text/error-message.js';
import { StoreError, type StoreErrorCode } from '../kv/store-error.js';

// All other codes become UNAVAILABLE if certainly nothing was done, because this member can't serve now. This
// includes CORRUPT: etcd accepts no writes until an operator has replaced the member whose data differs.
const codes: Partial<Record<EtcdErrorCode, StoreErrorCode>> = {
  INVALID: 'INVALID',
  COMPACTED: 'COMPACTED',
};

/**
 * Converts the error of a commit to a StoreError. `reason`: why waiting for the commit was given up, if it
 * was.
 */
export function commitError(cause: unknown, reason?: string): StoreError {
  if (reason !== undefined) {
    return new StoreError('UNKNOWN_OUTCOME', `the replicated store: a commit was abandoned: ${reason}`, {
      cause,
    });
  }
  const error = toEtcdError(cause);
  // A full etcd is an unknown outcome: it applies the transaction that reaches the quota, but reports the
  // same error as for a refused one.
  const code = error.nothingDone ? (codes[error.code] ?? 'UNAVAILABLE') : 'UNKNOWN_OUTCOME';
  return new StoreError(code, `the replicated store: ${error.message}`, { cause });
}

/** Converts the error of a read or a feed to a StoreError. */
export function readError(cause: unknown): StoreError {
  const error = toEtcdError(cause);
  return new StoreError(codes[error.code] ?? 'UNAVAILABLE', `the replicated store: ${error.message}`, {
    cause,
  });
}

function toEtcdError(cause: unknown): EtcdError {
  if (cause instanceof EtcdError) return cause;
  return new EtcdError('OUTCOME_UNKNOWN', errorMessage(cause), { cause });
}
