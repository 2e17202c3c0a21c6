import { ChatError } from '../../../chat/errors/chat-error.js';
import { StoreError } from '../../../storage/kv/store-error.js';

/** Whether a failure, such as an election, is likely to be over in seconds. Of any other, people have to be told. */
export function isPassing(error: unknown): boolean {
  if (error instanceof StoreError) return ['UNAVAILABLE', 'UNKNOWN_OUTCOME', 'CLOSED'].includes(error.code);
  const reasons = ['CONTENDED', 'STORE_UNAVAILABLE', 'OUTCOME_UNKNOWN', 'SHUTTING_DOWN'];
  return error instanceof ChatError && reasons.includes(error.reason);
}
