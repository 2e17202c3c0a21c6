import { isSessionToken } from '../../chat/auth/sessions/session-token.js';
import type { Caller } from '../../chat/context/types.js';
import { ChatError } from '../../chat/errors/chat-error.js';
import type { Rules } from '../policy.js';
import type { RequestContext } from '../request-context.js';
import { requireRequestInReach } from './bot-reach.js';
import { noteReads, requireScope, withinCreator, type BotRules } from './bot-scopes.js';

/**
 * How a session is checked.
 * - `current`: read from the store, even if it is cached. That read is the request's barrier.
 * - `cached`: taken from the cache if it is there.
 * - `patient`: like `current`, but on a cluster it may wait up to 0.25 s, so that several requests share the read.
 */
export type Freshness = 'current' | 'cached' | 'patient';

/**
 * Checks the session, and what the rules allow it. `request`: checked against the reach of a bot's token.
 * Throws the errors of `callerOf` and CALLS_TOO_MANY, for bots BOT_SCOPE_DENIED, BOT_TOO_FAST, BOT_CREATOR_GONE or
 * CONVERSATION_NOT_FOUND, for break-glass sessions BREAK_GLASS_RESTRICTED, and for on-call tokens ON_CALL_TOKEN_RESTRICTED or ON_CALL_TOKEN_PAUSED.
 */
export async function authenticate(
  call: RequestContext,
  rules: Rules & BotRules,
  freshness: Freshness,
  request?: unknown,
): Promise<Caller> {
  const { chat, limits, screening } = call;
  const current = freshness !== 'cached';
  call.screening = undefined;
  const isScreened = screening && (screening.current || !current);
  const caller = isScreened
    ? screening.caller
    : await callerOf(call, { patient: freshness === 'patient', current });
  limits.call(caller.sessionId);
  requireScope(chat, caller, rules);
  if (request !== undefined) {
    requireRequestInReach(caller, request);
    noteReads(chat, caller, rules, request);
  }
  if (caller.breakGlassUntil !== undefined && !rules.breakGlass)
    throw new ChatError('BREAK_GLASS_RESTRICTED');
  if (caller.onCallToken && !rules.onCallTokens) throw new ChatError('ON_CALL_TOKEN_RESTRICTED');
  if (caller.onCallToken) await chat.sessions.requireTokenOwner(caller);
  return caller.scope === undefined ? caller : withinCreator(chat, caller, rules);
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
  // After a rewind, clients of 0.6.0 send the scheme `Holdfast`, and take TOKEN_MALFORMED for a superseded server.
  if (generation && !isSessionToken(token)) throw new ChatError('SESSION_ENDED');
  return token;
}

export function tokenIn(authorization: string): string | undefined {
  // Hubot and others insist on Slack's prefixes. They use the same token for downloads.
  return /^(?:bearer|holdfast) +(?:xoxb-|xapp-)?(\S+) *$/i.exec(authorization)?.[1];
}
