import { UnreadablePack } from '../../chat/errors/unreadable-pack.js';
import { PackFiles } from '../../chat/packs/pack-files.js';
import { chunksOf, packTables } from '../../chat/packs/pack-tables.js';
import { blockBytes, chunkBytes, type BlobStore } from '../../storage/blobs/blob-store.js';
import { noBlobs } from '../../storage/blobs/no-blobs.js';
import { inOrder } from './in-order.js';
import { withRetries, type Wait } from './retry.js';
import { TransferError } from './transfer-error.js';

/**
 * The file of a pack in blocks, for a backup. Waits for a new one to arrive at this node. Throws UnreadablePack if it
 * is lost.
 */
export async function packBlocks(
  contents: Pick<BlobStore, 'read'> | undefined,
  value: Uint8Array,
  wait: Wait,
): Promise<readonly Uint8Array[]> {
  const pack = packTables.pack.decode(value);
  const bytes = await withRetries(wait, async () => new PackFiles(contents ?? noBlobs).bytes(pack));
  const count = Math.ceil(bytes.length / blockBytes);
  return Array.from({ length: count }, (_, i) => bytes.subarray(i * blockBytes, (i + 1) * blockBytes));
}

/** Stores the file of a pack from a backup, and returns the row that refers to it. Repeating this changes nothing. */
export async function restorePack(
  contents: Pick<BlobStore, 'put'> | undefined,
  value: Uint8Array,
  blocks: readonly Uint8Array[],
): Promise<Uint8Array> {
  const pack = packTables.pack.decode(value);
  const bytes = Buffer.concat(blocks);
  for (const [i, { name, hashes }] of chunksOf(pack).entries()) {
    const part = bytes.subarray(i * chunkBytes, (i + 1) * chunkBytes);
    const stored = await (contents ?? noBlobs).put(name, inOrder([part]));
    if (!Buffer.from(stored.hashes).equals(hashes))
      throw new TransferError('DAMAGED', 'is damaged: packed messages do not match their checksum');
  }
  return packTables.pack.encode({ ...pack, restored: true });
}

/** Returns PACK_MISSING if packed messages could not be read. Otherwise returns the same error. */
export function orPackMissing(cause: unknown): unknown {
  if (!(cause instanceof UnreadablePack)) return cause;
  return new TransferError(
    'PACK_MISSING',
    'a pack of old messages cannot be read on this machine. ' +
      'Wait until holdfast status shows no files left to copy, then try again. ' +
      'If this command ran for hours, raise packing.keep_replaced_hours. ' +
      'If no node has the pack, see "Lost files and packs" in docs/admin/failures.md.',
    { cause },
  );
}
