import type { IncomingMessage, ServerResponse } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';
import { withReadBarrier } from '../../storage/kv/read-barrier.js';
import type { HttpContext } from './endpoint.js';
import { send, type Reply } from './replies.js';
import { isDisconnected } from './request-stream.js';
import { holdTimeFor } from './retrying-senders.js';

/** Sends the reply of `attempt`. If the sender wouldn't retry a temporary failure soon, this retries it first. */
export async function sendHeld<Services>(
  context: HttpContext<Services>,
  request: IncomingMessage,
  response: ServerResponse,
  attempt: (context: HttpContext<Services>) => Promise<Reply>,
): Promise<void> {
  const holdEnd = performance.now() + holdTimeFor(request.headers['user-agent']);
  let reply = await attempt(context);
  while (reply.status === 503 || reply.status === 429) {
    const delay = Number(reply.headers['retry-after'] ?? 1) * 1_000;
    if (performance.now() + delay > holdEnd) break;
    await sleep(delay);
    if (isDisconnected(request)) return;
    reply = await withReadBarrier(async () => attempt(context.renewed()));
  }
  send(response, reply.status, reply.text, reply.headers);
}
