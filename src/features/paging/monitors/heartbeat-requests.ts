import type { IncomingMessage, ServerResponse } from 'node:http';
import { ChatError } from '../../../chat/errors/chat-error.js';
import { heartbeatLimits, heartbeatPath } from '../../../model/content/monitors.js';
import { joined } from '../../../model/markup/markup-writer.js';
import { endpoint, type HttpContext } from '../../../rpc/http/endpoint.js';
import { send, type Reply } from '../../../rpc/http/replies.js';
import { maxBodyBytes } from '../../../rpc/http/request-body.js';
import type { HeartbeatCalls } from './heartbeat-calls.js';
import type { HeartbeatCall } from './heartbeat-rules.js';
import { parseHeartbeatToken } from './heartbeat-token.js';
import { isResolution, type CallBody } from './http/call-body.js';
import { failureUrl, parseCallUrl, type CallUrl } from './http/call-url.js';
import { guardCall, type ReadBody } from './http/guard-call.js';
import { isLinkPreview, previewRefusal } from './http/link-preview.js';
import { logExcerpt } from './log-excerpt.js';
import { monitorReasons } from './reasons.js';
import type { RefusedCalls } from './refused-calls.js';

type HeartbeatContext = HttpContext<{
  readonly heartbeatCalls: HeartbeatCalls;
  readonly refusedCalls: RefusedCalls;
}>;

const methods = ['GET', 'HEAD', 'POST', 'PUT'];
const stillPages = 'A failure is recorded anyway, but a success is not';
/** All other failures get 503, which curl and Alertmanager retry. */
const refusals: Partial<Record<string, readonly [status: number, text: string]>> = {
  HEARTBEAT_NOT_FOUND: [404, 'not_found: this monitor does not exist, or its URL was replaced'],
  REQUEST_TOO_LARGE: [
    413,
    `too_large: the body can have up to ${heartbeatLimits.maxBodyBytes / 2 ** 20} MiB. ${stillPages}`,
  ],
  UPLOAD_SLOW: [
    408,
    `too_slow: the body must arrive within ${heartbeatLimits.maxBodySeconds} seconds. ${stillPages}`,
  ],
  BOT_TOO_FAST: [
    429,
    'rate_limited: this monitor has failed and recovered too often, so it stays down for now',
  ],
};

export const heartbeatEndpoint = endpoint(heartbeatPath, handleHeartbeat, { takesAlerts: true });

/** Takes a call to a heartbeat monitor (docs/user/monitors.md). Never throws, and never logs the path, which is a secret. */
async function handleHeartbeat(
  context: HeartbeatContext,
  request: IncomingMessage,
  response: ServerResponse,
): Promise<void> {
  const { status, text, headers } = await replyTo(context, request);
  send(response, status, text, headers);
}

async function replyTo(context: HeartbeatContext, request: IncomingMessage): Promise<Reply> {
  if (!methods.includes(request.method ?? ''))
    return {
      status: 405,
      text: 'invalid_method: use GET, HEAD, POST or PUT',
      headers: { allow: methods.join(', ') },
    };
  if (isLinkPreview(request)) return previewRefusal;
  const url = parseCallUrl(request.url ?? '');
  if ('status' in url) return url;
  const running = context.log.begin('Webhook');
  try {
    if (!parseHeartbeatToken(url.token)) throw new ChatError(monitorReasons.HEARTBEAT_NOT_FOUND);
    const reply = await guardCall(
      context,
      request,
      { token: url.token, callOf: (body) => callOf(url, body) },
      async (readBody) =>
        (await relayCall(context, request, url, readBody)) ?? takeCall(context, url, readBody),
    );
    running.succeed();
    return reply;
  } catch (cause) {
    const { error } = running.fail(cause, () => context.call.address);
    const [status, text] = refusals[error.reason] ?? [503, `service_unavailable: ${error.message}`];
    const retry = { 'retry-after': String(Math.ceil((error.retryDelay ?? 1_000) / 1_000)) };
    return { status, text, headers: status === 429 || status === 503 ? retry : {} };
  }
}

async function takeCall({ call }: HeartbeatContext, url: CallUrl, readBody: ReadBody): Promise<Reply> {
  const { heartbeatCalls } = call.chat;
  const monitor = await call.time.apply('read', async () => heartbeatCalls.authenticate(url.token));
  const body = await readBody(heartbeatLimits.maxBodyBytes);
  const reported = callOf(url, body);
  await call.time.apply('change', async () => heartbeatCalls.take(monitor, reported));
  if (body.refusal) throw body.refusal;
  return { status: 200, text: 'ok', headers: {} };
}

/** Undefined unless this node has no majority, and another node is ready. */
async function relayCall(
  { relay }: HeartbeatContext,
  request: IncomingMessage,
  url: CallUrl,
  readBody: ReadBody,
): Promise<Reply | undefined> {
  const target = await relay?.targetFor(request);
  if (!relay || !target) return undefined;
  const { headers } = request;
  // This node can't check the token. Before it reads a long body, the other node does, with a call that changes nothing.
  const mayBeLong = !request.complete && !(Number(headers['content-length']) <= maxBodyBytes);
  const check = { method: 'GET', url: `${heartbeatPath}${url.token}/log`, headers };
  const isTrusted = mayBeLong && (await relay.send(target, check, Buffer.alloc(0))).status === 200;
  const body = await readBody(isTrusted ? heartbeatLimits.maxBodyBytes : maxBodyBytes);
  const { kind, exitCode = 0, log = '' } = callOf(url, body);
  if (body.refusal && kind === 'ignored') throw body.refusal;
  const failure = { method: 'POST', url: failureUrl(url.token, exitCode), headers };
  const reply = await (kind === 'failed'
    ? relay.send(target, failure, Buffer.from(log))
    : relay.send(target, request, body.tail));
  if (body.refusal && reply.status === 200) throw body.refusal;
  return reply;
}

/** Of a refused request, only a failure counts. */
function callOf({ kind, exitCode, message }: CallUrl, body: CallBody): HeartbeatCall {
  if (isResolution(body)) return { kind: 'ignored' };
  if (kind !== 'failed') return { kind: body.refusal ? 'ignored' : kind };
  const text = new TextDecoder(body.encoding).decode(body.tail).trimEnd();
  const cut = body.refusal ? '[The rest of the log was too long, too slow or interrupted.]' : '';
  return { kind, exitCode, log: logExcerpt(joined([text, cut, message])) };
}
