import { promisify } from 'node:util';
import { gunzip, inflate } from 'node:zlib';
import { Semaphore } from '../chat/concurrency/semaphore.js';
import { ChatError } from '../chat/errors/chat-error.js';
import { maxRequestBytes } from './parse-request.js';

/**
 * Decompresses two requests at a time, because a thousand small ones could fill the memory, and the commits of a single server
 * need the other two of libuv's threads.
 */
const gate = new Semaphore(2);

/** Throws REQUEST_TOO_LARGE, REQUEST_MALFORMED or REQUEST_COMPRESSION_UNKNOWN. */
export async function decompress(
  bytes: Uint8Array,
  encoding: string,
  maxBytes = maxRequestBytes,
): Promise<Buffer> {
  if (encoding !== 'gzip' && encoding !== 'deflate') throw new ChatError('REQUEST_COMPRESSION_UNKNOWN');
  const act = promisify(encoding === 'gzip' ? gunzip : inflate);
  try {
    return await gate.run(async () => act(bytes, { maxOutputLength: maxBytes }));
  } catch (cause) {
    const tooLarge = (cause as { code?: unknown }).code === 'ERR_BUFFER_TOO_LARGE';
    throw new ChatError(tooLarge ? 'REQUEST_TOO_LARGE' : 'REQUEST_MALFORMED', { cause });
  }
}
