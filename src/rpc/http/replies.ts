import type { IncomingMessage, OutgoingHttpHeaders, ServerResponse } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';
import { withReadBarrier } from '../../storage/kv/read-barrier.js';
import type { HttpContext } from './endpoint.js';
import { holdTimeFor } from './retrying-senders.js';
import { isDisconnected } from './request-stream.js';

export type Reply = { readonly status: number; readonly text: string; readonly headers: OutgoingHttpHeaders };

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

export function jsonReply(status: number, body: object, headers: OutgoingHttpHeaders = {}): Reply {
  return { status, text: JSON.stringify(body), headers: { 'content-type': 'application/json', ...headers } };
}

export function send(
  response: ServerResponse,
  status: number,
  text: string,
  headers: OutgoingHttpHeaders,
): void {
  const common = { 'cache-control': 'no-store', 'x-content-type-options': 'nosniff' };
  response.writeHead(status, { 'content-type': 'text/plain; charset=utf-8', ...common, ...headers });
  response.end(text);
}
