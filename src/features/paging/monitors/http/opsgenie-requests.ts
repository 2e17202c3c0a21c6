import { randomUUID } from 'node:crypto';
import type { IncomingMessage, OutgoingHttpHeaders, ServerResponse } from 'node:http';
import type { ChatError } from '../../../../chat/errors/chat-error.js';
import { endpoint, type HttpContext } from '../../../../rpc/http/endpoint.js';
import { jsonReply, send, type Reply } from '../../../../rpc/http/replies.js';
import { maxBodyBytes } from '../../../../rpc/http/request-body.js';
import type { HeartbeatCalls } from '../heartbeat-calls.js';
import type { HeartbeatCall } from '../heartbeat-rules.js';
import type { NamedHeartbeats } from '../named-heartbeats.js';
import type { RefusedCalls } from '../refused-calls.js';
import { isResolution, type CallBody } from './call-body.js';
import { guardCall, type ReadBody } from './guard-call.js';
import { isLinkPreview, previewRefusal } from './link-preview.js';

type Context = HttpContext<{
  readonly heartbeatCalls: HeartbeatCalls;
  readonly namedHeartbeats: NamedHeartbeats;
  readonly refusedCalls: RefusedCalls;
}>;

const methods = ['GET', 'POST', 'PUT', 'PATCH'];
const unsupported =
  "Holdfast supports only /v2/heartbeats/NAME/ping. To create or change a monitor, use the web app or 'holdfast heartbeat'.";
const badKey = "Could not authenticate. Send 'Authorization: GenieKey TOKEN' with a bot token that can post.";
const unknownName =
  "The bot's channel has no heartbeat monitor with this name. Create one with 'holdfast heartbeat create'.";

export const opsgenieHeartbeatEndpoint = endpoint('/v2/heartbeats', handlePing, { takesAlerts: true });

/** Serves the ping of Opsgenie's heartbeat API (docs/user/monitors.md). Never throws, and never logs the token. */
async function handlePing(
  context: Context,
  request: IncomingMessage,
  response: ServerResponse,
): Promise<void> {
  const { status, text, headers } = await replyTo(context, request);
  send(response, status, text, headers);
}

async function replyTo(context: Context, request: IncomingMessage): Promise<Reply> {
  const { call, log, relay } = context;
  const begin = performance.now();
  const reply = (status: number, fields: object, headers?: OutgoingHttpHeaders): Reply =>
    jsonReply(
      status,
      { ...fields, took: Math.round(performance.now() - begin) / 1_000, requestId: randomUUID() },
      headers,
    );
  const { method = '', url = '', headers } = request;
  const [path = '', query = ''] = url.split(/\?(.*)/s);
  const [, encoded] = /^\/v2\/heartbeats\/([^/]*)\/ping\/?$/.exec(path) ?? [];
  if (encoded === undefined) return reply(404, { message: unsupported });
  if (!methods.includes(method))
    return reply(405, { message: 'Use GET, POST, PUT or PATCH.' }, { allow: methods.join(', ') });
  if (isLinkPreview(request))
    return reply(previewRefusal.status, { message: previewRefusal.text }, previewRefusal.headers);
  const token = tokenIn(headers.authorization ?? '') || new URLSearchParams(query).get('apiKey');
  if (!token) return reply(401, { message: badKey });
  const name = decoded(encoded);
  if (name === '') {
    const errors = { name: "Put the monitor's URL-encoded name between /v2/heartbeats/ and /ping." };
    return reply(422, { message: 'Request is not processable. Please check the errors.', errors });
  }
  const running = log.begin('OpsgenieHeartbeat');
  const attempt = async (readBody: ReadBody): Promise<Reply> => {
    const readWhole = async (): Promise<CallBody> => {
      const body = await readBody(maxBodyBytes);
      if (body.refusal) throw body.refusal;
      return body;
    };
    const target = await relay?.targetFor(request);
    if (relay && target !== undefined) {
      const keyed = { method, headers, url: `${path}?apiKey=${encodeURIComponent(token)}` };
      return relay.send(target, keyed, (await readWhole()).tail);
    }
    const { sessions, namedHeartbeats, heartbeatCalls } = call.chat;
    const caller = await call.time.apply('read', async () => sessions.authenticate(token));
    const monitor = await call.time.apply('change', async () => namedHeartbeats.find(caller, name));
    const reported = callOf(await readWhole());
    await call.time.apply('change', async () => heartbeatCalls.take(monitor, reported));
    return reply(202, { result: 'PONG - Heartbeat received' });
  };
  try {
    const taken = await guardCall(context, request, { token, name, callOf }, attempt);
    running.succeed();
    return taken;
  } catch (cause) {
    const { error } = running.fail(cause, () => call.address);
    const [status, message] = refusalOf(error);
    const retry = { 'retry-after': String(Math.ceil((error.retryDelay ?? 1_000) / 1_000)) };
    return reply(status, { message }, status === 429 || status === 503 ? retry : {});
  }
}

function callOf(body: CallBody): HeartbeatCall {
  return { kind: body.refusal || isResolution(body) ? 'ignored' : 'alive' };
}

function refusalOf({ reason, code, message }: ChatError): readonly [status: number, message: string] {
  if (code === 'UNAUTHENTICATED' || code === 'PERMISSION_DENIED') return [401, badKey];
  if (code === 'NOT_FOUND') return [404, unknownName];
  if (reason === 'REQUEST_TOO_LARGE') return [413, 'The body can have up to 1 MiB.'];
  if (reason === 'UPLOAD_SLOW') return [408, 'The body arrived too slowly.'];
  return [reason === 'BOT_TOO_FAST' ? 429 : 503, message];
}

/** Alertmanager's webhook sends the key as the password of Basic authentication. Empty if there is none. */
function tokenIn(authorization: string): string {
  const [, scheme = '', value = ''] = /^(GenieKey|Basic) +(\S+)$/i.exec(authorization) ?? [];
  if (scheme.toLowerCase() !== 'basic') return value;
  return Buffer.from(value, 'base64')
    .toString()
    .replace(/^[^:]*:/, '')
    .trim();
}

/** Empty if it is malformed. */
function decoded(name: string): string {
  try {
    return decodeURIComponent(name);
  } catch {
    return '';
  }
}
