import { BlobError, type BlobErrorCode } from '../../../storage/blobs/blob-store.js';
import { ChatError, type FeatureReason, type Reason } from '../../../chat/errors/chat-error.js';
import { fileReasons } from './reasons.js';

const reasons: Record<BlobErrorCode, Reason | FeatureReason> = {
  FULL: fileReasons.FILES_FULL,
  UNAVAILABLE: 'FILES_UNAVAILABLE',
  MISSING: 'FILES_UNAVAILABLE',
};

/** Converts errors of `BlobStore`; returns others as they are. */
export function asRefusal(cause: unknown): unknown {
  return cause instanceof BlobError ? new ChatError(reasons[cause.code], { cause }) : cause;
}
