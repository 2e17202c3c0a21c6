import type { IncomingMessage, ServerResponse } from 'node:http';
import type { Caller } from '../../../../chat/context/types.js';
import { ChatError, isRefusal } from '../../../../chat/errors/chat-error.js';
import { screenBody } from '../../../../rpc/auth/screen-request.js';
import { jsonReply, type Reply } from '../../../../rpc/http/replies.js';
import { sendHeld } from '../../../../rpc/http/send-held.js';
import { bodyOf, maxBodyBytes } from '../../../../rpc/http/request-body.js';
import { isAbandoned } from '../../../../rpc/http/webhook-relay.js';
import { textSize } from '../../../../rpc/request-size.js';
import { PayloadError } from '../../bots/payloads/payload.js';
import type { KeyedPost } from '../formats/incoming-post.js';
import { authenticateSender, reportOverload, type WebhookContext } from './authenticate-sender.js';
import { payloadIn } from './webhook-body.js';

/** Why a request has failed. 'busy' and 'unavailable' are worth a retry. */
export type Failure = 'invalid' | 'unauthenticated' | 'unsupported' | 'busy' | 'unavailable' | 'internal';

/** Another pager's API for events. */
export type EventApi = {
  readonly format: string;
  readonly onlyPost?: true;
  /** '' if the request has none. `json` is undefined if the body can't be parsed. Throws PayloadError. */
  tokenOf(request: IncomingMessage, json: unknown): string;
  /** Returns the reply to a request that changes nothing, or a problem if its path isn't supported. Throws PayloadError. */
  read(
    request: IncomingMessage,
    json: () => unknown,
  ): KeyedPost | { readonly reply: Reply } | { readonly problem: string };
  accepted(post: KeyedPost): Reply;
  refused(failure: Failure, problem: string): readonly [status: number, body: object];
};

/** `received`: as much as has been read, also of a body that is too large. */
type Body = { readonly whole: () => Promise<Buffer>; readonly received: () => Buffer };

const failures: Partial<Record<string, Failure>> = {
  UNAUTHENTICATED: 'unauthenticated',
  RESOURCE_EXHAUSTED: 'busy',
  UNAVAILABLE: 'unavailable',
  DEADLINE_EXCEEDED: 'unavailable',
  CANCELLED: 'unavailable',
  INTERNAL: 'internal',
};

/** The handler never throws, and never logs the request, which has the token. */
export function eventHandler(
  api: EventApi,
): (context: WebhookContext, request: IncomingMessage, response: ServerResponse) => Promise<void> {
  return async (context, request, response) => {
    let body: Promise<Buffer> | undefined;
    let chunks: Buffer[] = [];
    const keep = (chunk: Buffer): Buffer => {
      chunks.push(chunk);
      return chunk;
    };
    const read = {
      whole: async () =>
        (body ??= bodyOf(request, context.hold, maxBodyBytes, keep).then((whole) => {
          chunks = [whole];
          return whole;
        })),
      received: () => Buffer.concat(chunks),
    };
    await sendHeld(context, request, response, async (current) => replyTo(api, current, request, read));
  };
}

async function replyTo(
  api: EventApi,
  context: WebhookContext,
  request: IncomingMessage,
  read: Body,
): Promise<Reply> {
  const { call, log, relay } = context;
  if (api.onlyPost && request.method !== 'POST')
    return jsonReply(405, api.refused('invalid', 'use POST')[1], { allow: 'POST' });
  const running = log.begin(`${api.format}Event`);
  try {
    const target = await relay?.targetFor(request);
    const reply =
      relay && target !== undefined
        ? await relay.send(target, request, await read.whole(), isAbandoned(request))
        : await applyInTurn(api, context, request, read);
    running.succeed();
    return reply;
  } catch (cause) {
    const isPayload = cause instanceof PayloadError;
    const { error } = running.fail(
      isPayload ? new ChatError('REQUEST_MALFORMED') : cause,
      () => call.address,
    );
    const failure = (error.reason === 'REQUEST_TOO_LARGE' ? undefined : failures[error.code]) ?? 'invalid';
    const [status, body] = api.refused(failure, isPayload ? cause.message : error.message);
    const isFinal = failure === 'invalid' || failure === 'unauthenticated';
    return jsonReply(
      status,
      body,
      isFinal ? {} : { 'retry-after': String(Math.ceil((error.retryDelay ?? 1_000) / 1_000)) },
    );
  }
}

async function applyInTurn(
  api: EventApi,
  context: WebhookContext,
  request: IncomingMessage,
  read: Body,
): Promise<Reply> {
  const { call } = context;
  let body: Buffer;
  let sender: string;
  let fault: unknown;
  try {
    body = await read.whole();
    sender = await screenBody(call, body, `${request.url} ${request.headers.authorization}`);
  } catch (error) {
    [body, sender, fault] = [read.received(), call.network, error];
  }
  try {
    return await call.whileParsed(sender, textSize(body), async () =>
      apply(api, context, request, body, fault),
    );
  } catch (error) {
    if (isRefusal(error, 'SERVER_OVERLOADED'))
      await reportOverload(context, sender, { error, format: api.format, isAlert: true });
    throw error;
  }
}

/** `readFault`: why the body must not be parsed, if there is a reason. */
async function apply(
  api: EventApi,
  context: WebhookContext,
  request: IncomingMessage,
  body: Buffer,
  readFault: unknown,
): Promise<Reply> {
  const { call } = context;
  const { webhooks, refusals } = call.chat;
  const { format } = api;
  let json: unknown;
  let fault = readFault;
  try {
    if (fault === undefined) json = payloadIn(body);
  } catch (error) {
    // Without a body that can be parsed, the request may still show who has sent it.
    fault = error;
  }
  const text = (): string => body.toString();
  const token = api.tokenOf(request, json) || (fault === undefined ? '' : tokenIn(text()));
  if (token === '') throw (fault as Error | undefined) ?? new ChatError('TOKEN_MISSING');
  const caller: Caller = await authenticateSender(context, token);
  return call.time.apply('change', async () => {
    try {
      const post = api.read(request, () => {
        if (fault !== undefined) throw fault as Error;
        return json;
      });
      if ('reply' in post) return post.reply;
      if ('problem' in post) {
        await refusals.note(caller, format, post.problem);
        return jsonReply(...api.refused('unsupported', post.problem));
      }
      await webhooks.enqueue(caller, post, () => isAbandoned(request));
      return api.accepted(post);
    } catch (error) {
      await refusals.report(caller, { error, format, isAlert: true, body: text });
      throw error;
    }
  });
}

function tokenIn(body: string): string {
  return /(?:routing|service)_key\W{1,10}(hf1_[\w-]{65})/.exec(body)?.[1] ?? '';
}
