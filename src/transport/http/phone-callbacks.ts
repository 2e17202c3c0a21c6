import type { IncomingMessage, ServerResponse } from 'node:http';
import { pagingPath } from '../../adapters/phones/callback-origins.js';
import type { CallbackReceiver } from '../../adapters/phones/callback-receiver.js';
import { ChatError } from '../../chat/errors/chat-error.js';
import type { PagingCallbacks } from '../../features/paging/contact-methods/paging-providers.js';
import { allowEveryOrigin, handlePreflight } from '../../rpc/http/cors.js';
import { send } from '../../rpc/http/replies.js';
import { endpoint, type Endpoint, type HttpContext } from '../../rpc/http/endpoint.js';
import { bodyOf } from '../../rpc/http/request-body.js';
import { textSize } from '../../rpc/request-size.js';

/** The longest SMS has 1,600 characters, which a form encodes in up to 9 bytes each. */
const maxBytes = 32 * 1_024;
const statuses: Partial<Record<string, number>> = { REQUEST_TOO_LARGE: 413, REQUEST_MALFORMED: 400 };

type Context = HttpContext<{ readonly pagingCallbacks: PagingCallbacks }>;

/** Serves the callbacks of ntfy, Pushover and Twilio. */
export function phoneCallbacks(receiver: CallbackReceiver): Endpoint {
  return endpoint(pagingPath, async (context: Context, request, response) =>
    handleCallback(receiver, context, request, response),
  );
}

/** Never throws, and never logs the path, which has a token. */
async function handleCallback(
  receiver: CallbackReceiver,
  { call, log, hold, relay }: Context,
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
    const receive = async () =>
      receiver.receive({ target: request.url ?? '', body: body.toString(), signature }, pagingCallbacks);
    const { status, text, isXml } = await call.whileParsed(call.network, textSize(body), async () =>
      call.time.apply('change', receive),
    );
    if (status === 200) running.succeed();
    else running.fail(new ChatError('REQUEST_MALFORMED'), () => call.address);
    send(response, status, text, isXml ? { 'content-type': 'text/xml; charset=utf-8' } : {});
  } catch (cause) {
    const { error } = running.fail(cause, () => call.address);
    send(response, statuses[error.reason] ?? 503, error.message, {});
  }
}
