import type { IncomingMessage } from 'node:http';
import { UploadWatchdog } from '../../../../chat/concurrency/upload-watchdog.js';
import { ChatError } from '../../../../chat/errors/chat-error.js';
import { heartbeatLimits } from '../../../../model/content/monitors.js';
import { encodingOf } from '../../../../platform/text/decode-text.js';
import { maxBodyBytes } from '../../../../rpc/http/request-body.js';
import { chunksOf } from '../../../../rpc/http/request-stream.js';
import type { MemoryHold } from '../../../../rpc/limits/request-memory.js';
import { PayloadError, payloadOf } from '../../../integrations/bots/payloads/payload.js';
import { isAlertmanagers } from '../../../integrations/webhooks/formats/alertmanager-post.js';
import { payloadIn } from '../../../integrations/webhooks/http/webhook-body.js';

export type CallBody = {
  /** Up to the last 1 MiB that has arrived. */
  readonly tail: Buffer;
  /** UTF-8, unless the body starts with a byte order mark. */
  readonly encoding: string;
  /** Why the rest wasn't read: REQUEST_TOO_LARGE, UPLOAD_SLOW or REQUEST_MALFORMED. */
  readonly refusal?: ChatError;
};

/** Reads the body of a call to a monitor, and holds at most 2 MiB of it. Never throws, because a failure must still page. */
export async function readCallBody(
  request: IncomingMessage,
  hold: MemoryHold,
  maxBytes: number,
): Promise<CallBody> {
  const chunks = chunksOf(request)[Symbol.asyncIterator]();
  // It is never told of progress, so its period limits the whole body.
  const watchdog = new UploadWatchdog({ period: heartbeatLimits.maxBodySeconds * 1_000 });
  let [head, parts, held, total] = [Buffer.alloc(0), [] as Buffer[], 0, 0];
  // An even number of bytes is dropped, so that UTF-16 stays readable.
  const tail = (): Buffer => Buffer.concat(parts).subarray(-(maxBodyBytes - (total % 2)));
  try {
    if (Number(request.headers['content-length']) > maxBytes) throw new ChatError('REQUEST_TOO_LARGE');
    for (;;) {
      const next = await watchdog.follow(chunks.next());
      if (next.done) return { tail: tail(), encoding: encodingOf(head) };
      if (head.length < 2) head = Buffer.concat([head, next.value.subarray(0, 2)]);
      parts.push(next.value);
      held += next.value.length;
      total += next.value.length;
      if (total > maxBytes) throw new ChatError('REQUEST_TOO_LARGE');
      if (held > 2 * maxBodyBytes) [parts, held] = [[Buffer.from(tail())], maxBodyBytes];
      hold.set(held, parts.length);
    }
  } catch (cause) {
    const refusal = cause instanceof ChatError ? cause : new ChatError('REQUEST_MALFORMED', { cause });
    return { tail: tail(), encoding: encodingOf(head), refusal };
  } finally {
    // Not awaited, because it waits for the chunk that is overdue.
    void chunks.return?.().catch(() => undefined);
  }
}

/** Alertmanager resolves its Watchdog alert when Prometheus has stopped sending it, which is no sign of life. */
export function isResolution({ tail }: CallBody): boolean {
  if (!tail.includes('"resolved"')) return false;
  try {
    const payload = payloadOf(payloadIn(tail));
    return isAlertmanagers(payload) && payload.text('status') === 'resolved';
  } catch (error) {
    // A log can have any content, also more JSON than the parser accepts.
    if (error instanceof PayloadError || error instanceof ChatError) return false;
    throw error;
  }
}
