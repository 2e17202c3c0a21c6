// A forwarded operation is built on whatever head the writer finds, so the check of the head does not stop a late one
// from undoing a newer one. Its epoch does: docs/development/design/requests.md#when-the-writer-fails.
import { StoreError } from '../../../storage/kv/store-error.js';
import { ChatError } from '../../errors/chat-error.js';
import type { Outcome } from './remote-writer.js';

/** The conditions under which a forwarded operation may still be applied. */
export type Fence = { readonly epoch: number; readonly isExpired: () => boolean };

/** The writer has not applied a forwarded operation, and never will. */
export class NotApplied extends Error {
  override readonly name = 'NotApplied';

  constructor(readonly status: 'fenced' | 'declined') {
    super(`a forwarded operation was ${status}`);
  }
}

/** What the node that has forwarded an operation learns of an error. It retries what is only this node's trouble. */
export function outcomeOf(error: unknown): Outcome {
  if (error instanceof NotApplied) return { status: error.status };
  if (error instanceof StoreError)
    return { status: error.code === 'UNKNOWN_OUTCOME' ? 'unknown' : 'declined' };
  if (!(error instanceof ChatError) || error.reason === 'OUTCOME_UNKNOWN') return { status: 'unknown' };
  return error.code === 'UNAVAILABLE' ? { status: 'declined' } : { status: 'refused', error };
}
