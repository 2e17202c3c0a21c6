import { isPooled, pooledBytes, releaseMessage } from '../../rpc/codec/message-pool.js';
import { installFramer, prefixBytes, type Framer, type GrpcRequest } from './grpc-internals.js';

/**
 * Sends all blocks of a response from one buffer. Pooled memory never reaches a socket, so no caller can get the bytes of
 * another. `next`: the message that is about to be written.
 */
export function reuseBuffers(request: GrpcRequest, next: Buffer): void {
  if (isPooled(next)) installFramer(request, createFramer);
}

function createFramer(): Framer {
  const frame = Buffer.alloc(prefixBytes + pooledBytes);
  frame.writeUInt32BE(pooledBytes, 1);
  return (message) => {
    if (!isPooled(message)) return undefined;
    message.copy(frame, prefixBytes);
    releaseMessage(message);
    return frame;
  };
}
