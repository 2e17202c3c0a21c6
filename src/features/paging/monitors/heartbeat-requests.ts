import type { IncomingMessage, ServerResponse } from 'node:http';
import { isAlertmanagers } from '../../integrations/webhooks/formats/alertmanager-post.js';
import { PayloadError, payloadOf } from '../../integrations/bots/payloads/payload.js';
import type { HeartbeatCalls } from './heartbeat-calls.js';
import { heartbeatPath } from '../../../model/content/monitors.js';
import type { HttpContext } from '../../../rpc/http/endpoint.js';
import { endpoint } from '../../../rpc/http/endpoint.js';
import { payloadIn } from '../../integrations/webhooks/http/webhook-body.js';
import { send } from '../../../rpc/http/replies.js';
import { bodyOf } from '../../../rpc/http/request-body.js';

type HeartbeatContext = HttpContext<{ readonly heartbeatCalls: HeartbeatCalls }>;

const methods = ['GET', 'HEAD', 'POST'];
/** All other failures get 503, which curl and Alertmanager retry. */
const refusals: Partial<Record<string, readonly [status: number, text: string]>> = {
  HEARTBEAT_NOT_FOUND: [404, 'not_found: this monitor does not exist, or its URL was replaced'],
  REQUEST_TOO_LARGE: [413, 'too_large: the body can have up to 1 MiB'],
  BOT_TOO_FAST: [
    429,
    'rate_limited: this monitor has failed and recovered too often, so it stays down for now',
  ],
};

export const heartbeatEndpoint = endpoint(heartbeatPath, handleHeartbeat, { takesAlerts: true });

/** Takes a call to a heartbeat monitor (docs/user/monitors.md). Never throws, and never logs the path, which is a secret. */
async function handleHeartbeat(
  { call, log, hold, relay }: HeartbeatContext,
  request: IncomingMessage,
  response: ServerResponse,
): Promise<void> {
  if (!methods.includes(request.method ?? '')) {
    send(response, 405, 'invalid_method: use GET, HEAD or POST', { allow: methods.join(', ') });
    return;
  }
  const [path = ''] = (request.url ?? '').split('?', 1);
  const [, token = '', fail] = /^([\w-]+)(\/fail)?\/?$/.exec(path.slice(heartbeatPath.length)) ?? [];
  const running = log.begin('Webhook');
  try {
    const body = await bodyOf(request, hold);
    const target = token === '' ? undefined : await relay?.targetFor(request);
    if (relay && target !== undefined) {
      const { status, text, headers } = await relay.send(target, request, body);
      running.succeed();
      send(response, status, text, headers);
      return;
    }
    const read = () => (isResolution(body) ? 'ignored' : fail === undefined ? 'alive' : 'failed');
    await call.time.apply('change', async () => call.chat.heartbeatCalls.take(token, read));
    running.succeed();
    send(response, 200, 'ok', {});
  } catch (cause) {
    const { error } = running.fail(cause, () => call.address);
    const [status, text] = refusals[error.reason] ?? [503, `service_unavailable: ${error.message}`];
    const retry = { 'retry-after': String(Math.ceil((error.retryDelay ?? 1_000) / 1_000)) };
    send(response, status, text, status === 429 || status === 503 ? retry : {});
  }
}

/** Alertmanager resolves its Watchdog alert when Prometheus has stopped sending it, which is no sign of life. */
function isResolution(body: Buffer): boolean {
  if (!body.includes('"resolved"')) return false;
  try {
    const payload = payloadOf(payloadIn(body));
    return isAlertmanagers(payload) && payload.text('status') === 'resolved';
  } catch (error) {
    if (error instanceof PayloadError) return false;
    throw error;
  }
}
