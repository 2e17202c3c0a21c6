import type { IncomingMessage, ServerResponse } from 'node:http';
import { codeToHttpStatus } from '@connectrpc/connect/protocol-connect';
import { ChatError } from '../../chat/errors/chat-error.js';
import type { Chat } from '../../features/create-chat.js';
import { authenticate } from '../../rpc/auth/authenticate.js';
import { screenBody } from '../../rpc/auth/screen-request.js';
import { isDisconnected } from '../../rpc/http/request-stream.js';
import { textSize } from '../../rpc/request-size.js';
import { RequestContext } from '../../rpc/request-context.js';
import { parseArguments } from './arguments.js';
import { errorName } from './error-names.js';
import { uploadPath } from './file-methods.js';
import { SlackError, type SlackMethod } from './method.js';
import { slackMethods } from './methods.js';
import { originOf } from './origin.js';
import { isRetrying } from '../../rpc/http/retrying-senders.js';
import { scopeNames } from './scope-names.js';
import { Warnings } from './warnings.js';
import { jsonReply, send, type Reply } from '../../rpc/http/replies.js';
import { sendHeld } from '../../rpc/http/send-held.js';
import { takeUpload } from './slack-upload.js';
import { postBodyOf } from '../../features/integrations/webhooks/http/webhook-requests.js';
import type { HttpContext } from '../../rpc/http/endpoint.js';

export const slackApiPath = '/slack/api/';

export type SlackContext = HttpContext<Chat>;

/** Answers Slack's Web API (docs/api/slack.md). */
export async function handleSlackApi(
  context: SlackContext,
  request: IncomingMessage,
  response: ServerResponse,
): Promise<void> {
  const [path = '', query = ''] = (request.url ?? '').split(/\?(.*)/s);
  if (path.startsWith(uploadPath)) {
    // Only a small part of a file is in memory at a time.
    context.hold.end();
    const token = path.slice(uploadPath.length);
    await answerSlack(context, request, response, async () => takeUpload(context.call, token, request));
  } else {
    const name = path.slice(slackApiPath.length);
    let body: Promise<Buffer> | undefined;
    const token = request.headers.authorization?.replace(/^Bearer +/i, '') ?? '';
    const read = async () => (body ??= postBodyOf(context, request, token));
    await sendHeld(context, request, response, async (current) =>
      replyOf(
        current,
        request,
        async () => callMethod(current, request, response, { name, query, read }),
        200,
      ),
    );
  }
}

/** Sends the result or the error of `work` in Slack's form. */
export async function answerSlack(
  context: SlackContext,
  request: IncomingMessage,
  response: ServerResponse,
  work: () => Promise<object>,
): Promise<void> {
  const { status, text, headers } = await replyOf(context, request, work);
  send(response, status, text, headers);
}

/** `refusedStatus`: for final refusals; default: their own. */
async function replyOf(
  { call, log, hold }: SlackContext,
  request: IncomingMessage,
  work: () => Promise<object>,
  refusedStatus?: number,
): Promise<Reply> {
  const running = log.begin('Slack');
  const reply = (status: number, body: object, headers = {}): Reply => {
    const json = jsonReply(status, body, { 'content-type': 'application/json; charset=utf-8', ...headers });
    hold.add(Buffer.byteLength(json.text));
    return json;
  };
  try {
    const result = reply(200, { ok: true, ...(await work()) });
    running.succeed();
    return result;
  } catch (cause) {
    const isOwn = cause instanceof SlackError;
    const refusal = running.fail(isOwn ? new ChatError('REQUEST_MALFORMED') : cause, () => call.address);
    const { code, reason, retryDelay } = refusal.error;
    const body = { ok: false, error: isOwn ? cause.message : errorName(refusal.error) };
    if (code === 'UNAVAILABLE' || reason === 'STORE_FULL') return reply(503, body);
    if (code !== 'RESOURCE_EXHAUSTED') return reply(refusedStatus ?? codeToHttpStatus(refusal.code), body);
    if (retryDelay === undefined) return reply(refusedStatus ?? 413, body);
    const status = isRetrying(request.headers['user-agent']) ? 503 : 429;
    return reply(
      status,
      { ok: false, error: 'ratelimited' },
      { 'retry-after': Math.ceil(retryDelay / 1_000) },
    );
  }
}

async function callMethod(
  context: SlackContext,
  request: IncomingMessage,
  response: ServerResponse,
  { name, query, read }: { name: string; query: string; read: () => Promise<Buffer> },
): Promise<object> {
  const { call } = context;
  const method = slackMethods.get(name);
  if (!method) throw new SlackError('unknown_method');
  const origin = originOf(request, call);
  const body = await read();
  const work = async () => runMethod(context, request, response, { method, origin, query, body });
  return call.whileParsed(await screenBody(call, body, query), textSize(body), work);
}

async function runMethod(
  { call: base, policyOf }: SlackContext,
  request: IncomingMessage,
  response: ServerResponse,
  { method, origin, query, body }: { method: SlackMethod; origin: string; query: string; body: Buffer },
): Promise<object> {
  const args = parseArguments(body, request.headers['content-type'], query);
  const token = args.text('token');
  const authorization = token === '' ? base.authorization : `Bearer ${token}`;
  const userAgent = request.headers['user-agent'];
  const call = new RequestContext<Chat>(
    base,
    authorization,
    undefined,
    () => base.address,
    undefined,
    userAgent,
  );
  const rules = { ...policyOf(method.rpc), ...method.rules };
  call.admission?.admit({ priority: rules.priority === 'send' ? 'send' : 'ordinary' }, call, {});
  // A node without a majority refuses here (G9). The method has no deadline, so that it can settle unknown outcomes.
  const caller = await base.time.apply('read', async () => authenticate(call, rules, 'current'));
  if (caller.scope === undefined) throw new SlackError('not_allowed_token_type');
  response.setHeader('x-oauth-scopes', scopeNames[caller.scope]);
  const warnings = new Warnings();
  const isAbandoned = (): boolean => isDisconnected(request);
  return warnings.addedTo(await method.handle({ call, caller, args, origin, warnings, isAbandoned }));
}
