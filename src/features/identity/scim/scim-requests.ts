import type { IncomingMessage, ServerResponse } from 'node:http';
import { scimPath } from '../../../model/scim.js';
import { countJson } from '../../../platform/text/count-json.js';
import { endpoint, type HttpContext } from '../../../rpc/http/endpoint.js';
import { bodyOf } from '../../../rpc/http/request-body.js';
import { textSize } from '../../../rpc/request-size.js';
import type { RequestContext } from '../../../rpc/request-context.js';
import { scimLimits } from './limits.js';
import type { ScimResponse } from './protocol.js';
import { isObject } from './resources.js';
import type { ScimAccess } from './scim-access.js';
import { ScimError } from './scim-error.js';
import type { ScimGroups } from './scim-groups.js';
import type { ScimUsers } from './scim-users.js';
import { hashOf } from './tables.js';

export type Scim = { readonly access: ScimAccess; readonly users: ScimUsers; readonly groups: ScimGroups };

type Services = { readonly scim: Scim };
type Call = RequestContext<Services>;

export const scimEndpoint = endpoint(scimPath, handleScim);

/** The URL to give to a provider. */
export function scimUrl({ addresses }: Pick<Call, 'addresses'>): string {
  return (addresses.url ?? addresses.webServers[0] ?? '').replace(/\/$/, '') + scimPath;
}

/** Serves SCIM (docs/admin/scim.md). Never throws, and never logs a request's query or body, which name people. */
export async function handleScim(
  { call, log, hold }: Pick<HttpContext<Services>, 'call' | 'log' | 'hold'>,
  request: IncomingMessage,
  response: ServerResponse,
): Promise<void> {
  const { method = '', url = '', headers } = request;
  const target = url.slice(scimPath.length);
  const isChange = method !== 'GET' && !target.includes('/.search');
  const running = log.begin('Scim');
  let known: ScimAccess | undefined;
  let body = '';
  let release: ((deadline: Call['time']) => void) | undefined;
  let result: ScimResponse;
  try {
    const { scim } = call.chat;
    // Okta's header authentication sends whatever the admin has pasted, with or without the scheme.
    const token = (headers.authorization ?? '').replace(/^(bearer +)+/i, '');
    const verdict = await call.time.apply('read', async () => scim.access.check(token));
    if (verdict !== 'unknown') known = scim.access;
    if (verdict === 'former')
      throw new ScimError(401, 'This token was replaced or revoked. Give the provider a new one.');
    if (verdict !== 'valid')
      throw new ScimError(401, 'Send the token from "holdfast admin scim-token" as a bearer token.');
    const bytes = await bodyOf(request, hold, scimLimits.bodyBytes);
    release = await call.limits.parsed.begin(token, textSize(bytes));
    body = bytes.toString();
    const { respond } = await import('./protocol.js');
    const asked = { method, base: scimUrl(call), target, body };
    result = await call.time.apply(isChange ? 'change' : 'read', async () => respond(scim, asked));
    running.succeed();
    const resource = result.body;
    await noteWithin(call, async () =>
      known?.note(isChange ? { kind: 'change', subjects: subjectsOf(target, resource) } : { kind: 'read' }),
    );
  } catch (cause) {
    if (cause instanceof ScimError) running.succeed();
    const error =
      cause instanceof ScimError ? cause : translate(running.fail(cause, () => call.address).error);
    const { scimType, message: detail } = error;
    // Okta retries only after 429. After any other failure, it stops managing the person until its admin retries by hand.
    const status = error.status === 503 && /^Okta\b/.test(headers['user-agent'] ?? '') ? 429 : error.status;
    const schemas = ['urn:ietf:params:scim:api:messages:2.0:Error'];
    result = { status, body: { schemas, status: String(status), ...(scimType && { scimType }), detail } };
    const [path = '/'] = /^\/\w{1,30}(\/[\w-]{22}(?![\w-]))?/.exec(target) ?? [];
    // Providers ask for resources that don't exist, to find out whether they do.
    const isProbe = status === 404 && (method === 'GET' || method === 'DELETE');
    const text = `${method} ${path}: ${status} ${detail}`;
    const [subject] = isChange ? subjectsOf(target, parsed(body)) : [];
    await noteWithin(call, async () =>
      known?.note(isProbe ? { kind: 'read' } : { kind: 'error', text, subject }),
    );
  } finally {
    release?.(call.time);
  }
  const json = result.body && JSON.stringify(result.body);
  hold.add(json?.length ?? 0);
  response.writeHead(result.status, {
    'content-type': 'application/scim+json; charset=utf-8',
    'cache-control': 'no-store',
    'x-content-type-options': 'nosniff',
    ...(result.location && { location: result.location }),
    ...(result.status === 401 && { 'www-authenticate': 'Bearer' }),
    ...((result.status === 429 || result.status === 503) && { 'retry-after': '10' }),
  });
  response.end(json ?? '');
}

/** Hashes for the user or group of a change: of its id, if the URL has one, and of its name. A new one has no id. */
function subjectsOf(target: string, resource: unknown): readonly string[] {
  const [, endpoint = '', id] = /^\/+(\w+)(?:\/+([^/?]+))?/.exec(target) ?? [];
  const kind = endpoint.toLowerCase();
  const field = kind === 'users' ? 'username' : 'displayname';
  const name = Object.entries(isObject(resource) ? resource : {}).find(
    ([key]) => key.toLowerCase() === field,
  )?.[1];
  return [id, name].flatMap((value) => (typeof value === 'string' ? [hashOf(kind, value)] : []));
}

function parsed(body: string): unknown {
  try {
    return countJson(body).values > scimLimits.bodyValues ? undefined : JSON.parse(body.trim());
  } catch {
    return undefined;
  }
}

/** A store that doesn't respond must not hold back the response. */
async function noteWithin(call: Call, note: () => Promise<void>): Promise<void> {
  await call.time.apply('change', note).catch(() => undefined);
}

function translate({
  reason,
  code,
  message,
}: {
  readonly reason: string;
  readonly code: string;
  readonly message: string;
}): ScimError {
  if (reason === 'REQUEST_TOO_LARGE') return new ScimError(413, message);
  if (code === 'INVALID_ARGUMENT') return new ScimError('invalidValue', message);
  return new ScimError(code === 'INTERNAL' ? 500 : reason === 'SERVER_OVERLOADED' ? 429 : 503, message);
}
