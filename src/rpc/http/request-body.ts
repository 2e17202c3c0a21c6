import type { IncomingMessage } from 'node:http';
import { ChatError } from '../../chat/errors/chat-error.js';
import type { MemoryHold } from '../limits/request-memory.js';
import { timelyChunksOf } from './request-stream.js';

export const maxBodyBytes = 1_024 * 1_024;
/** Milliseconds in which a body has to end or make progress. Its sender is a program, which soon gives up waiting. */
const period = 20_000;

/** Reads the whole body. `keep`: shortens it while it arrives. Throws REQUEST_TOO_LARGE, REQUEST_MALFORMED or UPLOAD_SLOW. */
export async function bodyOf(
  request: IncomingMessage,
  hold: MemoryHold,
  maxBytes = maxBodyBytes,
  keep = (chunk: Buffer) => chunk,
): Promise<Buffer> {
  const parts: Buffer[] = [];
  let length = 0;
  try {
    for await (const chunk of timelyChunksOf(request, { period })) {
      const part = keep(chunk);
      length += part.length;
      if (length > maxBytes) break;
      hold.add(part.length);
      parts.push(part);
    }
  } catch (cause) {
    throw cause instanceof ChatError ? cause : new ChatError('REQUEST_MALFORMED', { cause });
  }
  if (length > maxBytes) throw new ChatError('REQUEST_TOO_LARGE');
  return Buffer.concat(parts);
}
