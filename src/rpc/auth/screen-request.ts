// Decoding blocks the node, and can take a hundred times the request's bytes in memory. So every protocol asks here first.
// A small request with a well-formed token is decoded at once and authenticated by its route: its sender could have as
// much decoded by `Login`, and sends take their turn in the order of their arrival.
import type { DescMethod } from '@bufbuild/protobuf';
import { isSessionToken } from '../../chat/auth/sessions/session-token.js';
import { ChatError, isRefusal } from '../../chat/errors/chat-error.js';
import { continueRequest, withReadBarrier } from '../../storage/kv/read-barrier.js';
import { decompress } from '../decompress.js';
import { maxAnonymousBytes } from '../parse-request.js';
import type { Rules } from '../policy.js';
import type { RequestContext } from '../request-context.js';
import { callerOf, tokenIn } from './authenticate.js';
import { requireNode } from './require-node.js';

export type ScreenedRoute = { readonly method: DescMethod; readonly policy: Rules };

/** Also matches in UTF-16, which PowerShell sends. */
const tokenPattern = /h\0?f\0?1\0?_(?:\0?[\w-]){65}/g;
/** A message can quote other tokens before the sender's own. */
const maxTokensTried = 4;

/** Whether a request with this many uncompressed bytes has to pass `screenRequest` before it is decoded. */
export function needsScreening(call: RequestContext, { policy }: ScreenedRoute, length: number): boolean {
  return (
    length > maxAnonymousBytes || !(hasToken(call) || policy.credential === 'node' || isAnonymous(policy))
  );
}

/**
 * Returns the bytes to decode. `encoding`: their compression, if any. Throws the errors of `callerOf`, `requireNode` and
 * `decompress`.
 */
export async function screenRequest(
  call: RequestContext,
  route: ScreenedRoute,
  bytes: Buffer,
  encoding?: string,
): Promise<Buffer> {
  if (!needsScreening(call, route, bytes.length)) {
    if (encoding === undefined) return bytes;
    try {
      return await decompress(bytes, encoding, maxAnonymousBytes);
    } catch (error) {
      if (!isRefusal(error, 'REQUEST_TOO_LARGE')) throw error;
    }
  }
  await identify(call, route);
  return encoding === undefined ? bytes : decompress(bytes, encoding);
}

/**
 * For protocols whose token can be in the body. Before a large body is parsed, the request must have a valid token anywhere.
 * Which token counts is decided after parsing. Returns the sender for `whileParsed`: the token, if there is one. Throws the errors of `callerOf`.
 */
export async function screenBody(call: RequestContext, body: Buffer, query = ''): Promise<string> {
  const tokens = tokensIn(call, body, query);
  if (body.length <= maxAnonymousBytes) return tokens[0] ?? call.network;
  let refusal = new ChatError('TOKEN_MISSING');
  for (const token of tokens) {
    try {
      await call.time.apply('read', async () => call.chat.sessions.authenticate(token));
      return token;
    } catch (error) {
      if (!(error instanceof ChatError) || error.code !== 'UNAUTHENTICATED') throw error;
      refusal = error;
    }
  }
  throw refusal;
}

/** The sender for `whileParsed`. A forged token is refused at once, except by a route that needs none. */
export function senderOf(call: RequestContext, { policy }: ScreenedRoute): string {
  return isAnonymous(policy) ? call.network : (call.authorization ?? '');
}

/** Copies them, because a slice of a string would keep the whole body on the heap. */
function tokensIn({ authorization = '' }: RequestContext, body: Buffer, query: string): readonly string[] {
  const found = new Set(`${authorization} ${query} ${body.toString('latin1')}`.match(tokenPattern));
  return [...found]
    .slice(0, maxTokensTried)
    .map((token) => Buffer.from(token.replaceAll('\0', '')).toString());
}

/** The route continues with this session and this read barrier, so the call reads neither twice. */
async function identify(call: RequestContext, { method, policy }: ScreenedRoute): Promise<void> {
  if (policy.credential === 'node') return void requireNode(call);
  if (isAnonymous(policy) && !hasToken(call))
    throw new ChatError('REQUEST_TOO_LARGE', {
      about: `More than ${maxAnonymousBytes / 1_024} KiB without a session`,
    });
  const current = method.methodKind === 'unary';
  call.screening = await withReadBarrier(async () => ({
    caller: await call.time.apply('read', async () => callerOf(call, { current })),
    current,
    inScope: continueRequest(),
  }));
}

function hasToken({ authorization = '' }: RequestContext): boolean {
  return isSessionToken(tokenIn(authorization) ?? '');
}

function isAnonymous({ credential }: Rules): boolean {
  return credential === 'none' || credential === 'optional';
}
