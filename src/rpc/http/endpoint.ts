import type { IncomingMessage, ServerResponse } from 'node:http';
import type { MemoryHold } from '../limits/request-memory.js';
import type { RequestContext } from '../request-context.js';
import type { RequestLog } from '../request-log.js';
import type { PolicyLookup, Uses } from '../route.js';
import type { WebhookRelay } from './webhook-relay.js';

/** One request to an endpoint. */
export type HttpContext<Services = object> = {
  readonly call: RequestContext<Services>;
  readonly log: RequestLog;
  /** Counts the memory that the request takes. */
  readonly hold: MemoryHold;
  /** Looks up the access policy of the equivalent API method. */
  readonly policyOf: PolicyLookup;
  /** Passes the request to another node. Set only while this node isn't ready. */
  readonly relay: WebhookRelay | undefined;
  /** The context for another attempt, with its own time limit. */
  readonly renewed: () => HttpContext<Services>;
};

type Handler<Services> = (
  context: HttpContext<Services>,
  request: IncomingMessage,
  response: ServerResponse,
) => Promise<void>;

type EndpointOptions = {
  /** Matches only this path, with or without a trailing slash. */
  readonly isLeaf?: true;
  /** If the nodes serve DNS, the connection closes after each response, so that senders resolve the host name again. */
  readonly takesAlerts?: true;
};

/** A path of the web port that is not a method of the API, such as a webhook or a link in an email. */
export type Endpoint = EndpointOptions & { readonly path: string; readonly handle: Handler<object> };

/** `path`: the endpoint also gets the paths below it. `handle` has to authenticate the request. */
export function endpoint<Services = object>(
  path: `/${string}`,
  handle: Handler<Services>,
  options: EndpointOptions = {},
): Endpoint & Uses<Services> {
  return { ...options, path, handle: handle as Handler<object> };
}

/** Finds the endpoint with the longest matching path. Throws if two have the same path. */
export function endpointLookup(endpoints: readonly Endpoint[]): (path: string) => Endpoint | undefined {
  const twice = endpoints.find(({ path }, i) => endpoints.findIndex((one) => one.path === path) !== i);
  if (twice) throw new TypeError(`two endpoints have the path ${twice.path}`);
  const longestFirst = endpoints.toSorted((a, b) => b.path.length - a.path.length);
  return (path) => longestFirst.find((one) => serves(one, path));
}

function serves({ path, isLeaf }: Endpoint, requested: string): boolean {
  if (!requested.startsWith(path)) return false;
  const rest = requested.slice(path.length);
  if (rest === '') return true;
  return isLeaf ? rest === '/' : path.endsWith('/') || rest.startsWith('/');
}
