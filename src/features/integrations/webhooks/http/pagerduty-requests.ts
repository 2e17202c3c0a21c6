import type { IncomingMessage, ServerResponse } from 'node:http';
import { PayloadError, payloadOf } from '../../bots/payloads/payload.js';
import { pagerDutyEvent } from '../formats/pagerduty-event.js';
import { ChatError } from '../../../../chat/errors/chat-error.js';
import type { StatusCode } from '../../../../chat/errors/chat-error.js';
import { screenBody } from '../../../../rpc/auth/screen-request.js';
import { jsonReply, sendHeld } from '../../../../rpc/http/replies.js';
import type { Reply } from '../../../../rpc/http/replies.js';
import { bodyOf } from '../../../../rpc/http/request-body.js';
import { payloadIn } from './webhook-body.js';
import type { WebhookContext } from './webhook-requests.js';

/** Failures that are worth a retry. All others get 400, the only status whose reasons Alertmanager logs. */
const retryStatuses: Partial<Record<StatusCode, number>> = {
  RESOURCE_EXHAUSTED: 429,
  UNAVAILABLE: 503,
  DEADLINE_EXCEEDED: 503,
  CANCELLED: 503,
  INTERNAL: 500,
};

export const enqueuePath = '/v2/enqueue';

/** Serves PagerDuty's Events API v2 (docs/api/webhooks.md). Never throws, and never logs the body, which has the token. */
export async function handlePagerDutyEvent(
  context: WebhookContext,
  request: IncomingMessage,
  response: ServerResponse,
): Promise<void> {
  let body: Promise<Buffer> | undefined;
  const read = async () => (body ??= bodyOf(request, context.hold));
  await sendHeld(context, request, response, async (current) => replyTo(current, request, read));
}

async function replyTo(
  { call, log, relay }: WebhookContext,
  request: IncomingMessage,
  read: () => Promise<Buffer>,
): Promise<Reply> {
  if (request.method !== 'POST') return jsonReply(405, invalid('use POST'), { allow: 'POST' });
  const running = log.begin('PagerDutyEvent');
  try {
    const body = await read();
    const target = await relay?.targetFor(request);
    if (relay && target !== undefined) {
      const relayed = await relay.send(target, request, body);
      running.succeed();
      return relayed;
    }
    await screenBody(call, body);
    const json = payloadIn(body);
    const token = payloadOf(json).text('routing_key');
    if (token === '') throw new PayloadError('routing_key is required: use a bot token');
    const { sessions, webhooks } = call.chat;
    const caller = await call.time.apply('read', async () => sessions.authenticate(token));
    const event = pagerDutyEvent(json);
    await call.time.apply('change', async () => webhooks.enqueue(caller, event));
    running.succeed();
    return jsonReply(202, { status: 'success', message: 'Event processed', dedup_key: event.alert.subject });
  } catch (cause) {
    const isPayload = cause instanceof PayloadError;
    const { error } = running.fail(
      isPayload ? new ChatError('REQUEST_MALFORMED') : cause,
      () => call.address,
    );
    const status = error.reason === 'REQUEST_TOO_LARGE' ? undefined : retryStatuses[error.code];
    if (status !== undefined) {
      const headers = { 'retry-after': String(Math.ceil((error.retryDelay ?? 1_000) / 1_000)) };
      return jsonReply(
        status,
        { status: 'error', message: 'Event not processed', errors: [error.message] },
        headers,
      );
    }
    if (error.code === 'UNAUTHENTICATED')
      return jsonReply(400, invalid('routing_key is not a bot token, or the token was revoked'));
    return jsonReply(400, invalid(isPayload ? cause.message : error.message));
  }
}

function invalid(problem: string): object {
  return { status: 'invalid event', message: 'Event object is invalid', errors: [problem] };
}
