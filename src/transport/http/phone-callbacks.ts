import type { IncomingMessage, ServerResponse } from 'node:http';
import type { CallbackReceiver } from '../../adapters/phones/callback-receiver.js';
import { ChatError } from '../../chat/errors/chat-error.js';
import type { PagingCallbacks } from '../../features/paging/contact-methods/paging-providers.js';
import type { RequestContext } from '../../rpc/request-context.js';
import { allowEveryOrigin, handlePreflight } from '../../rpc/http/cors.js';
import { send } from '../../rpc/http/replies.js';
import { bodyOf } from '../../features/integrations/bots/http/webhook-requests.js';
import type { WebhookContext } from '../../features/integrations/bots/http/webhook-requests.js';

/** The longest SMS has 1,600 characters, which a form encodes in up to 9 bytes each. */
const maxBytes = 32 * 1_024;
const statuses: Partial<Record<string, number>> = { REQUEST_TOO_LARGE: 413, REQUEST_MALFORMED: 400 };

type PagingContext = Omit<WebhookContext, 'call'> & {
  readonly call: RequestContext<{ readonly pagingCallbacks: PagingCallbacks }>;
  readonly receiver: CallbackReceiver;
};

/** Serves the callbacks of ntfy, Pushover and Twilio. Never throws, and never logs the path, which has a token. */
export async function handlePagingCallback(
  { call, log, hold, relay, receiver }: PagingContext,
  request: IncomingMessage,
  response: ServerResponse,
): Promise<void> {
  // ntfy's web app presses the button from its own origin.
  allowEveryOrigin(response);
  if (request.method === 'OPTIONS') {
    handlePreflight(response);
    return;
  }
  if (request.method !== 'POST') {
    send(response, 405, 'use POST', { allow: 'POST, OPTIONS' });
    return;
  }
  const running = log.begin('PagingCallback');
  try {
    const body = await bodyOf(request, hold, maxBytes);
    const target = await relay?.targetFor(request);
    if (relay && target !== undefined) {
      const { status, text, headers } = await relay.send(target, request, body);
      running.succeed();
      send(response, status, text, headers);
      return;
    }
    const { pagingCallbacks } = call.chat;
    const signature = String(request.headers['x-twilio-signature'] ?? '');
    const callback = { target: request.url ?? '', body: body.toString(), signature };
    const { status, text, isXml } = await call.time.apply('change', async () =>
      receiver.receive(callback, pagingCallbacks),
    );
    if (status === 200) running.succeed();
    else running.fail(new ChatError('REQUEST_MALFORMED'), () => call.address);
    send(response, status, text, isXml ? { 'content-type': 'text/xml; charset=utf-8' } : {});
  } catch (cause) {
    const { error } = running.fail(cause, () => call.address);
    send(response, statuses[error.reason] ?? 503, error.message, {});
  }
}
