import { BlobError } from '../../storage/blobs/blob-store.js';
import { TransferError } from './transfer-error.js';

/**
 * Returns if the error says that the content of a file is lost: everything else is still worth a backup. Throws
 * FILES_UNREACHABLE if it only can't be read now, and any other error as it is.
 */
export function requireLost(cause: unknown): void {
  if (!(cause instanceof BlobError)) throw cause;
  if (cause.code === 'MISSING') return;
  throw new TransferError(
    'FILES_UNREACHABLE',
    `uploaded files cannot be read: ${cause.message}. Try again later.`,
    {
      cause,
    },
  );
}
