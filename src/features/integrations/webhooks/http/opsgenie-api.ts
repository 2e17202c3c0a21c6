// Opsgenie's alert API (docs/api/webhooks.md). Opsgenie queues a request and reports its outcome later. Holdfast has stored it
// before it responds, so the ID of a request and that of its alert only have to lead back to the alias.

import type { IncomingMessage } from 'node:http';
import { jsonReply } from '../../../../rpc/http/replies.js';
import { opsgenieAlert, opsgenieChange } from '../formats/opsgenie-event.js';
import type { EventApi, Failure } from './event-requests.js';

export const opsgeniePath = '/v2/alerts';

const statuses: Readonly<Record<Failure, number>> = {
  invalid: 422,
  unauthenticated: 401,
  unsupported: 404,
  busy: 429,
  unavailable: 503,
  internal: 500,
};

const supported =
  'Holdfast supports POST /v2/alerts, POST /v2/alerts/ID/close, /acknowledge and /notes, PUT /v2/alerts/ID/message and /description, and GET /v2/alerts/requests/ID.';
const idPrefix = 'alias-';

export const opsgenie: EventApi = {
  format: 'Opsgenie',
  tokenOf: (request) =>
    /^GenieKey +(\S+)/i.exec(request.headers.authorization ?? '')?.[1] ??
    partsOf(request).query.get('apiKey') ??
    '',
  read(request, json) {
    const { method = '' } = request;
    const { path, query } = partsOf(request);
    if (path === '' && method === 'POST') return opsgenieAlert(json());
    const [, requestId] = /^requests\/([^/]+)$/.exec(path) ?? [];
    if (requestId !== undefined && method === 'GET') return { reply: jsonReply(200, outcomeOf(requestId)) };
    const [, id = '', operation = ''] = /^(.+)\/(\w+)$/.exec(path) ?? [];
    const type = query.get('identifierType') ?? 'id';
    if (type === 'tiny') return { problem: "Holdfast's alerts have no tiny ID. Use identifierType=alias." };
    const read = opsgenieChange(method, operation, type === 'alias' ? decoded(id) : aliasOf(decoded(id)));
    // Closing and acknowledging need nothing from the body, which some senders leave out.
    return (
      read?.(operation === 'close' || operation === 'acknowledge' ? {} : json()) ?? {
        problem: `This request isn't supported. ${supported}`,
      }
    );
  },
  accepted: ({ event }) =>
    jsonReply(202, { result: 'Request will be processed', took: 0, requestId: idOf(event.key) }),
  refused: (failure, problem) => [
    statuses[failure],
    {
      message:
        failure === 'unauthenticated'
          ? 'Could not authenticate. Send "Authorization: GenieKey TOKEN" with an integration\'s token.'
          : problem,
      took: 0,
      requestId: '',
    },
  ],
};

/** `path`: the part below /v2/alerts, without slashes at its ends. */
function partsOf({ url = '' }: IncomingMessage): { readonly path: string; readonly query: URLSearchParams } {
  const [path = '', query] = url.slice(opsgeniePath.length).split(/\?(.*)/s);
  return { path: path.replace(/^\/|\/$/g, ''), query: new URLSearchParams(query) };
}

function outcomeOf(requestId: string): object {
  const alias = aliasOf(requestId);
  const data = { success: true, isSuccess: true, status: 'Processed', alertId: idOf(alias), alias };
  return { data, took: 0, requestId };
}

function idOf(alias: string): string {
  return idPrefix + Buffer.from(alias).toString('base64url');
}

function aliasOf(id: string): string {
  return id.startsWith(idPrefix) ? Buffer.from(id.slice(idPrefix.length), 'base64url').toString() : id;
}

function decoded(part: string): string {
  try {
    return decodeURIComponent(part);
  } catch {
    return part;
  }
}
