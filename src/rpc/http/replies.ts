import type { OutgoingHttpHeaders, ServerResponse } from 'node:http';

export type Reply = { readonly status: number; readonly text: string; readonly headers: OutgoingHttpHeaders };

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
