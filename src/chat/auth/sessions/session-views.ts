import type { Caller, Session } from '../../context/types.js';
import { ChatError } from '../../errors/chat-error.js';
import type { SessionRecord } from '../../tables/session-tables.js';
import { lifetime } from './session-renewal.js';
import { isSessionId } from './session-token.js';

export function requireSessionId(sessionId: string): void {
  if (sessionId === '') throw new ChatError('SESSION_ID_MISSING');
  if (!isSessionId(sessionId)) throw new ChatError('SESSION_ID_INVALID');
}

/** `sessionId`: of the caller. */
export function viewOf(session: SessionRecord & { readonly id: string }, { sessionId }: Caller): Session {
  const { id, deviceName, createTime, expireTime, client, browser, system, address, isNew } = session;
  return {
    id,
    deviceName,
    createTime,
    expireTime,
    current: id === sessionId,
    useTime: session.breakGlass ? createTime : expireTime - lifetime,
    ...(client !== '' && { client }),
    ...(browser !== '' && { browser }),
    ...(system !== '' && { system }),
    ...(address !== '' && { address }),
    ...(isNew && { isNew }),
    ...(session.onCallToken && { onCallToken: true }),
  };
}

export function callerOf(
  { accountId, sessionId }: Caller,
  {
    silenced = false,
    guest = false,
    scope = '',
    reach,
    breakGlass = false,
    onCallToken = false,
    expireTime = 0,
  }: Partial<SessionRecord>,
): Caller {
  return {
    accountId,
    sessionId,
    ...(silenced && { silenced }),
    ...(breakGlass && { breakGlassUntil: expireTime }),
    ...(scope === '' ? guest && { guest } : { scope }),
    ...(onCallToken ? { onCallToken } : reach && { reach }),
  };
}
