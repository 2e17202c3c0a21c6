import type { ServerResponse } from 'node:http';
import { cors } from '@connectrpc/connect';

/** Seconds for which browsers cache the answer to a preflight request; the longest that any of them accepts. */
const maxAge = 7_200;

/**
 * Allows pages of all origins to make calls and read the answers, in all protocols. The page of one node calls the
 * others when its own node fails; docs/development/design/clients.md#serving-the-web-app explains why all origins are allowed.
 */
export function allowEveryOrigin(response: ServerResponse): void {
  response.setHeader('access-control-allow-origin', '*');
  response.setHeader('access-control-expose-headers', cors.exposedHeaders.join(', '));
}

/** Answers the preflight request that a browser sends before a call to another origin. */
export function handlePreflight(response: ServerResponse): void {
  response.setHeader('access-control-allow-methods', cors.allowedMethods.join(', '));
  response.setHeader('access-control-allow-headers', [...cors.allowedHeaders, 'authorization'].join(', '));
  response.setHeader('access-control-max-age', maxAge);
  response.writeHead(204).end();
}
