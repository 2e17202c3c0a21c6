import type { IncomingMessage, ServerResponse } from 'node:http';
import { ChatError } from '../../chat/errors/chat-error.js';
import { PayloadPart } from '../../model/slack/payload-part.js';
import { authenticate } from '../auth/authenticate.js';
import type { MemoryHold } from '../limits/request-memory.js';
import type { RequestLog } from '../rpc/request-log.js';
import type { RequestContext } from '../rpc/route.js';
import { SlackError } from '../slack/method.js';
import { slackMethods } from '../slack/methods.js';
import { bodyOf } from './webhook-requests.js';

export const slackApiPath = '/slack/api/';
const errorNames: Partial<Record<string, string>> = {
  TOKEN_MISSING: 'not_authed',
  UNAUTHENTICATED: 'invalid_auth',
  BOT_SCOPE_DENIED: 'missing_scope',
  CONVERSATION_NOT_FOUND: 'channel_not_found',
  INVALID_ARGUMENT: 'invalid_arguments',
  PERMISSION_DENIED: 'restricted_action',
  UNAVAILABLE: 'service_unavailable',
};

/** Answers Slack's Web API (docs/api/slack.md). */
export async function handleSlackApi(
  { call, log, hold }: { call: RequestContext; log: RequestLog; hold: MemoryHold },
  request: IncomingMessage,
  response: ServerResponse,
): Promise<void> {
  const [path = '', query = ''] = (request.url ?? '').split(/\?(.*)/s);
  const running = log.begin('Slack');
  const send = (status: number, body: object): void => {
    response.writeHead(status, { 'content-type': 'application/json', 'cache-control': 'no-store' });
    response.end(JSON.stringify(body));
  };
  try {
    const method = slackMethods.get(path.slice(slackApiPath.length));
    if (!method) throw new SlackError('unknown_method');
    call.method = method.rpc;
    const caller = await call.time.apply('read', async () => authenticate(call, { current: true }));
    if (caller.scope === undefined) throw new SlackError('not_allowed_token_type');
    const args = parseArguments((await bodyOf(request, hold)).toString().trim() || query);
    send(200, {
      ok: true,
      ...(await call.time.apply('change', async () => method.handle({ call, caller, args }))),
    });
    running.succeed();
  } catch (cause) {
    request.resume();
    const own = cause instanceof SlackError ? cause.message : undefined;
    const { reason, code, retryDelay } = running.fail(
      own ? new ChatError('REQUEST_MALFORMED') : cause,
      () => call.address,
    ).error;
    const error = own ?? errorNames[reason] ?? errorNames[code] ?? reason.toLowerCase();
    if (code === 'RESOURCE_EXHAUSTED' && retryDelay !== undefined) {
      response.setHeader('retry-after', Math.ceil(retryDelay / 1_000));
      send(429, { ok: false, error: 'ratelimited' });
    } else send(code === 'UNAVAILABLE' ? 503 : 200, { ok: false, error });
  }
}

function parseArguments(text: string): PayloadPart {
  try {
    const fields = (
      text.startsWith('{') ? JSON.parse(text) : Object.fromEntries(new URLSearchParams(text))
    ) as Record<string, unknown>;
    for (const name of ['blocks', 'attachments']) {
      const value = fields[name];
      if (typeof value === 'string') fields[name] = JSON.parse(value || 'null');
    }
    return new PayloadPart(fields, () => {
      throw new SlackError('invalid_arguments');
    });
  } catch {
    throw new SlackError('invalid_json');
  }
}
