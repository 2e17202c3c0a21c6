import type { IncomingMessage, ServerResponse } from 'node:http';
import { PayloadError } from '../../bots/payloads/payload.js';
import { ChatError, isRefusal, type StatusCode } from '../../../../chat/errors/chat-error.js';
import type { HttpContext } from '../../../../rpc/http/endpoint.js';
import { isRetrying } from '../../../../rpc/http/retrying-senders.js';
import { isAbandoned } from '../../../../rpc/http/webhook-relay.js';
import { AlertBody } from './alert-body.js';
import { jsonReply, type Reply } from '../../../../rpc/http/replies.js';
import { sendHeld } from '../../../../rpc/http/send-held.js';
import { bodyOf, maxBodyBytes } from '../../../../rpc/http/request-body.js';
import { textSize } from '../../../../rpc/request-size.js';
import { payloadIn } from './webhook-body.js';
import type { Caller } from '../../../../chat/context/types.js';
import { toolNamedBy } from '../formats/monitoring-tools.js';
import type { WebhookRequest } from '../webhooks.js';
import { authenticateSender, reportOverload, type WebhookContext } from './authenticate-sender.js';

type Post = {
  readonly request: IncomingMessage;
  readonly token: string;
  readonly seq: string | undefined;
  readonly query: string;
  /** The reply if the path or the method is wrong. */
  readonly misuse: Reply | undefined;
  /** Reads the body when it is first needed. */
  readonly body: () => Promise<Buffer>;
};

type Answer = { readonly status: number; readonly word: string };

const removed = { status: 404, word: 'no_service' };
/** Slack's words, as far as it has any. */
const byReason: Partial<Record<string, Answer>> = {
  TOKEN_MALFORMED: removed,
  SESSION_ENDED: removed,
  SESSION_EXPIRED: removed,
  CONVERSATION_NOT_FOUND: { status: 404, word: 'channel_not_found' },
  REQUEST_TOO_LARGE: { status: 413, word: 'invalid_payload' },
  SERVER_OVERLOADED: { status: 503, word: 'service_unavailable' },
  STORE_FULL: { status: 503, word: 'service_unavailable' },
};
const byCode: Partial<Record<StatusCode, Answer>> = {
  INVALID_ARGUMENT: { status: 400, word: 'invalid_payload' },
  NOT_FOUND: { status: 404, word: 'message_not_found' },
  RESOURCE_EXHAUSTED: { status: 429, word: 'rate_limited' },
  UNAVAILABLE: { status: 503, word: 'service_unavailable' },
  INTERNAL: { status: 500, word: 'rollup_error' },
};
const prohibited = { status: 403, word: 'action_prohibited' };

/** Answers requests to the webhooks of bots (docs/api/webhooks.md). Never throws, and never logs the path, which is a secret. */
export async function handleWebhook(
  context: WebhookContext,
  request: IncomingMessage,
  response: ServerResponse,
): Promise<void> {
  const [path = '', query = ''] = (request.url ?? '').split(/\?(.*)/s);
  const [, token = '', seq, rest = ''] = /^\/hooks\/([\w-]+)(?:\/(\d{1,15}))?\/?(.*)$/s.exec(path) ?? [];
  let body: Promise<Buffer> | undefined;
  const post = {
    request,
    token,
    seq,
    query,
    misuse: misuseOf(request, seq, rest),
    body: async () => (body ??= postBodyOf(context, request, token)),
  };
  await sendHeld(context, request, response, async (current) => replyTo(post, current));
}

async function replyTo(post: Post, context: WebhookContext): Promise<Reply> {
  const { call, log, relay } = context;
  const { request, token, misuse } = post;
  const userAgent = request.headers['user-agent'] ?? '';
  const retries = isRetrying(userAgent);
  const running = log.begin('Webhook');
  try {
    const target = token === '' || misuse ? undefined : await relay?.targetFor(request);
    if (relay && target !== undefined) {
      const relayed = await relay.send(target, request, await post.body(), isAbandoned(request));
      running.succeed();
      return relayed;
    }
    // A browser or a link preview opens the URL without having an alert to send.
    if (misuse && !['POST', 'PUT', 'PATCH'].includes(request.method ?? ''))
      throw new PayloadError(misuse.text);
    const number = await applyInTurn(context, await authenticateSender(context, token), post);
    running.succeed();
    // Alertmanager takes nothing but exactly this text for success.
    if (request.headers.accept !== 'application/json')
      return { status: 200, text: 'ok', headers: { 'holdfast-seq': number } };
    return jsonReply(200, { ok: true, seq: number });
  } catch (cause) {
    const isPayload = cause instanceof PayloadError;
    const { error } = running.fail(
      isPayload ? new ChatError('REQUEST_MALFORMED') : cause,
      () => call.address,
    );
    if (misuse) return misuse;
    const { status, word } = byReason[error.reason] ?? byCode[error.code] ?? prohibited;
    const why =
      word === removed.word ? 'this webhook does not exist, or its token was revoked' : error.message;
    const headers =
      status === 429 || status === 503
        ? { 'retry-after': String(Math.ceil((error.retryDelay ?? 1_000) / 1_000)) }
        : {};
    const text = isPayload ? `${cause.word}: ${cause.message}` : `${word}: ${why}`;
    return { status: status === 429 && retries ? 503 : status, text, headers };
  }
}

function misuseOf(
  { method = '' }: IncomingMessage,
  seq: string | undefined,
  rest: string,
): Reply | undefined {
  if (rest !== '')
    return {
      status: 404,
      text: "no_service: this path isn't supported; add nothing to the webhook's URL",
      headers: {},
    };
  const methods = seq === undefined ? ['POST'] : ['PUT', 'PATCH', 'DELETE'];
  if (methods.includes(method)) return undefined;
  return {
    status: 405,
    text: `invalid_method: use ${methods.join(' or ')}`,
    headers: { allow: methods.join(', ') },
  };
}

async function applyInTurn(context: WebhookContext, caller: Caller, post: Post): Promise<number> {
  const { call } = context;
  // `apply` reports a body that can't be read.
  const size = textSize(await post.body().catch(() => Buffer.alloc(0)));
  try {
    return await call.whileParsed(post.token, size, async () => apply(context, caller, post));
  } catch (error) {
    if (isRefusal(error, 'SERVER_OVERLOADED') && post.seq === undefined) {
      const format = toolNamedBy(post.request.headers['user-agent'] ?? '');
      await reportOverload(context, post.token, { error, format, isAlert: format !== '' });
    }
    throw error;
  }
}

/** Returns the number of the message. */
async function apply({ call }: WebhookContext, caller: Caller, post: Post): Promise<number> {
  const { webhooks, refusals } = call.chat;
  const { request, seq, query, misuse } = post;
  const {
    'user-agent': userAgent = '',
    'content-type': type,
    'idempotency-key': requestId = '',
  } = request.headers;
  let bytes: Buffer = Buffer.alloc(0);
  const body = (): string => bytes.toString();
  let parsed: WebhookRequest;
  try {
    bytes = await post.body();
    if (misuse) throw new PayloadError(misuse.text);
    const payload = request.method === 'DELETE' ? undefined : payloadIn(bytes, type);
    parsed = {
      payload,
      body,
      ...optionsIn(query),
      requestId: String(requestId),
      userAgent,
      retries: isRetrying(userAgent),
      isAbandoned: () => isAbandoned(request),
    };
  } catch (error) {
    const refused = { error, format: toolNamedBy(userAgent), isAlert: false, body };
    if (seq === undefined || misuse)
      await call.time.apply('change', async () => refusals.report(caller, refused));
    throw error;
  }
  return call.time.apply('change', async () => {
    if (seq === undefined) return webhooks.post(caller, parsed);
    if (request.method === 'DELETE') await webhooks.delete(caller, Number(seq));
    else await webhooks.edit(caller, Number(seq), parsed.payload);
    return Number(seq);
  });
}

function optionsIn(query: string): Pick<WebhookRequest, 'key' | 'thread'> {
  const fields = new URLSearchParams(query);
  const thread = fields.get('thread') ?? '';
  if (!/^\d{0,15}$/.test(thread)) throw new PayloadError('thread must be a message number');
  return { key: fields.get('key') ?? '', thread: Number(thread) };
}

/** Like `bodyOf`, but shortens a large group of alerts instead of refusing it, if the token is valid. */
export async function postBodyOf(
  { call, hold }: HttpContext,
  request: IncomingMessage,
  token: string,
): Promise<Buffer> {
  const fits = Number(request.headers['content-length']) <= maxBodyBytes;
  if (fits || !isRetrying(request.headers['user-agent']) || !(await call.chat.sessions.isKnownHere(token)))
    return bodyOf(request, hold);
  const alerts = new AlertBody();
  return alerts.withCount(await bodyOf(request, hold, maxBodyBytes, (chunk) => alerts.take(chunk)));
}
