import type { IncomingMessage, ServerResponse } from 'node:http';
import { PayloadError } from '../../bots/payloads/payload.js';
import { ChatError } from '../../../../chat/errors/chat-error.js';
import type { StatusCode } from '../../../../chat/errors/chat-error.js';
import type { HttpContext } from '../../../../rpc/http/endpoint.js';
import type { Webhooks } from '../webhooks.js';
import type { MemoryHold } from '../../../../rpc/limits/request-memory.js';
import { isRetrying } from '../../../../rpc/http/retrying-senders.js';
import { AlertBody } from './alert-body.js';
import { jsonReply, send, sendHeld } from '../../../../rpc/http/replies.js';
import type { Reply } from '../../../../rpc/http/replies.js';
import { bodyOf, maxBodyBytes } from '../../../../rpc/http/request-body.js';
import { payloadIn } from './webhook-body.js';

type Services = { readonly webhooks: Webhooks };

export type WebhookContext = HttpContext<Services>;

type Post = {
  readonly request: IncomingMessage;
  readonly token: string;
  readonly seq: string | undefined;
  readonly query: string;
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
  const [, token = '', seq] = /^\/hooks\/([\w-]+)(?:\/(\d{1,15}))?\/?$/.exec(path) ?? [];
  const methods = seq === undefined ? ['POST'] : ['PUT', 'PATCH', 'DELETE'];
  if (!methods.includes(request.method ?? '')) {
    send(response, 405, `invalid_method: use ${methods.join(' or ')}`, { allow: methods.join(', ') });
    return;
  }
  let body: Promise<Buffer> | undefined;
  const post = { request, token, seq, query, body: async () => (body ??= postBodyOf(request, context.hold)) };
  await sendHeld(context, request, response, async (current) => replyTo(post, current));
}

async function replyTo(post: Post, { call, log, relay }: WebhookContext): Promise<Reply> {
  const { request, token, seq, query } = post;
  const userAgent = request.headers['user-agent'] ?? '';
  const retries = isRetrying(userAgent);
  const running = log.begin('Webhook');
  try {
    const target = token === '' ? undefined : await relay?.targetFor(request);
    if (relay && target !== undefined) {
      const relayed = await relay.send(target, request, await post.body());
      running.succeed();
      return relayed;
    }
    const { sessions, webhooks } = call.chat;
    const caller = await call.time.apply('read', async () => sessions.authenticate(token));
    const body = await post.body();
    const payload = (): unknown => payloadIn(body, request.headers['content-type']);
    const number = await call.time.apply('change', async () => {
      if (request.method === 'DELETE') await webhooks.delete(caller, Number(seq));
      else if (seq !== undefined) await webhooks.edit(caller, Number(seq), payload());
      else {
        const requestId = String(request.headers['idempotency-key'] ?? '');
        const options = { ...optionsIn(query), requestId, userAgent, retries };
        return webhooks.post(caller, { payload: payload(), ...options });
      }
      return Number(seq);
    });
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

function optionsIn(query: string) {
  const fields = new URLSearchParams(query);
  const thread = fields.get('thread') ?? '';
  if (!/^\d{0,15}$/.test(thread)) throw new PayloadError('thread must be a message number');
  return { key: fields.get('key') ?? '', thread: Number(thread) };
}

/** Like `bodyOf`, but shortens a large group of alerts instead of refusing it. */
export async function postBodyOf(request: IncomingMessage, hold: MemoryHold): Promise<Buffer> {
  const fits = Number(request.headers['content-length']) <= maxBodyBytes;
  if (fits || !isRetrying(request.headers['user-agent'])) return bodyOf(request, hold);
  const alerts = new AlertBody();
  return alerts.withCount(await bodyOf(request, hold, maxBodyBytes, (chunk) => alerts.take(chunk)));
}
