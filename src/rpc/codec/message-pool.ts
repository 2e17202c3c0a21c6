// Reuses the memory of the messages that carry files. New buffers for each of them cause full garbage collections,
// which take longer than reading, checking and encrypting the file.
import { blockBytes } from '../../storage/blobs/blob-store.js';

/** A block, with the tag and the length of its field. */
export const pooledBytes = blockBytes + 4;
const maxPooled = 8;

const pool: Buffer[] = [];
const lent = new WeakSet<Buffer>();

/** Uninitialized memory for a message that is written to one call, once. */
export function allocateMessage(length: number): Buffer {
  if (length !== pooledBytes) return Buffer.allocUnsafeSlow(length);
  const message = pool.pop() ?? Buffer.allocUnsafeSlow(length);
  lent.add(message);
  return message;
}

export function isPooled(message: Buffer): boolean {
  return lent.has(message);
}

/** Call this once a pooled message has been copied. */
export function releaseMessage(message: Buffer): void {
  lent.delete(message);
  if (pool.length < maxPooled) pool.push(message);
}
