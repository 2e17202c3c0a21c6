import { parseSessionToken } from '../../chat/auth/sessions/session-token.js';
import type { Caller } from '../../chat/context/types.js';
import { ChatError } from '../../chat/errors/chat-error.js';
import type { RequestContext } from '../rpc/route.js';
import { requireRequestInReach } from './bot-reach.js';
import { noteReads, requireScope } from './bot-scopes.js';
import { breakGlassMethods } from './break-glass-methods.js';

/**
 * `patient`: may wait 0.1 s longer, which is cheaper when many sessions call at once. Default: false.
 * `current`: reads the login, even if it is cached. Default: if the call needs that, and is not patient.
 * `forNotifiers`: see SlackMethod. Default: false.
 * Throws TOKEN_MISSING, TOKEN_MALFORMED, SESSION_ENDED, SESSION_EXPIRED, IMPORT_UNFINISHED or CALLS_TOO_MANY, and for
 * bots BOT_SCOPE_DENIED or BOT_TOO_FAST, and for break-glass sessions BREAK_GLASS_RESTRICTED.
 */
export async function authenticate(
  call: RequestContext,
  {
    patient = false,
    current = call.needsCurrentLogin && !patient,
    forNotifiers = false,
  }: { patient?: boolean; current?: boolean; forNotifiers?: boolean } = {},
): Promise<Caller> {
  const { chat, limits, screening } = call;
  call.screening = undefined;
  const isScreened = screening && (screening.current || !current);
  const caller = isScreened ? screening.caller : await callerOf(call, { patient, current });
  call.needsCurrentLogin = false;
  limits.call(caller.sessionId);
  requireScope(chat, caller, call.method, forNotifiers);
  requireRequestInReach(caller, call.uncheckedRequest);
  if (call.uncheckedRequest) noteReads(chat, caller, call.method, call.uncheckedRequest);
  call.uncheckedRequest = undefined;
  if (caller.breakGlassUntil !== undefined && !breakGlassMethods.has(call.method))
    throw new ChatError('BREAK_GLASS_RESTRICTED');
  return caller;
}

/** Checks only the session. Throws TOKEN_MISSING, TOKEN_MALFORMED, SESSION_ENDED, SESSION_EXPIRED or IMPORT_UNFINISHED. */
export function callerOf(
  call: RequestContext,
  { patient = false, current }: { readonly patient?: boolean; readonly current: boolean },
): Promise<Caller> {
  return call.chat.sessions.authenticate(tokenOf(call), { patient, current, address: () => call.address });
}

/** Throws TOKEN_MISSING, TOKEN_MALFORMED or SESSION_ENDED. */
export function tokenOf({ authorization, generation }: RequestContext): string {
  if (authorization === undefined || authorization === '') throw new ChatError('TOKEN_MISSING');
  const token = tokenIn(authorization);
  if (token === undefined) throw new ChatError('TOKEN_MALFORMED');
  // To a client that has seen a rewind, TOKEN_MALFORMED means that the server does not know its scheme.
  if (generation && !parseSessionToken(token)) throw new ChatError('SESSION_ENDED');
  return token;
}

export function tokenIn(authorization: string): string | undefined {
  // Hubot and others insist on Slack's prefixes. They use the same token for downloads.
  return /^(?:bearer|holdfast) +(?:xoxb-|xapp-)?(\S+) *$/i.exec(authorization)?.[1];
}
