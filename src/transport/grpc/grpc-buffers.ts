// Reuses the memory of the messages that carry files. New buffers for each of them cause full garbage collections,
// which take longer than reading, checking and encrypting the file.
import { blockBytes } from '../../storage/blobs/blob-store.js';
import { installFramer, prefixBytes } from './grpc-internals.js';
import type { Framer, GrpcRequest } from './grpc-internals.js';

/** A block, with the tag and the length of its field. */
const pooledBytes = blockBytes + 4;
const maxPooled = 8;

const pool: Buffer[] = [];
const lent = new WeakSet<Buffer>();

/** Uninitialised memory for a message that is written to one call, once. */
export function allocateMessage(length: number): Buffer {
  if (length !== pooledBytes) return Buffer.allocUnsafeSlow(length);
  const message = pool.pop() ?? Buffer.allocUnsafeSlow(length);
  lent.add(message);
  return message;
}

/**
 * Sends all blocks of a response from one buffer. Pooled memory never reaches a socket, so no caller can get the bytes of
 * another. `next`: the message that is about to be written.
 */
export function reuseBuffers(request: GrpcRequest, next: Buffer): void {
  if (lent.has(next)) installFramer(request, createFramer);
}

function createFramer(): Framer {
  const frame = Buffer.alloc(prefixBytes + pooledBytes);
  frame.writeUInt32BE(pooledBytes, 1);
  return (message) => {
    if (!lent.delete(message)) return undefined;
    message.copy(frame, prefixBytes);
    if (pool.length < maxPooled) pool.push(message);
    return frame;
  };
}
