import { noDevice } from '../../../../chat/auth/sessions/session-renewal.js';
import { requireDeviceName } from '../../../../chat/auth/sessions/sessions.js';
import type { Caller } from '../../../../chat/context/types.js';
import { ChatError } from '../../../../chat/errors/chat-error.js';
import { requireMember } from '../../../../chat/people/restrictions.js';
import type { SessionRecord } from '../../../../chat/tables/session-tables.js';
import type { RowOf } from '../../../../chat/tables/table.js';
import { tables } from '../../../../chat/tables/tables.js';
import type { BotReach, BotScope, BotToken } from '../../../../model/bots.js';
import { botReasons } from '../reasons.js';

/** The end of the year 9999, the last time that the API can carry. Tokens last until they are revoked. */
export const never = 253_402_300_799_000;

export type TokenRequest = {
  readonly scope: BotScope | undefined;
  readonly reach?: BotReach | undefined;
  readonly label: string;
  readonly urgentAlerts?: boolean;
  readonly urgent?: boolean;
};

/** The settings that the token gets. Throws a refusal if the caller may not create it. */
export function checkedToken(caller: Caller, request: TokenRequest): Omit<BotToken, 'id' | 'createTime'> {
  const { scope, label } = request;
  if (scope === undefined) throw new ChatError(botReasons.BOT_SCOPE_MISSING);
  // It could add and invite people, which a guest can't.
  if (scope === 'manage') requireMember(caller);
  requireDeviceName(label);
  const urgent = request.urgent === true && scope !== 'read';
  const urgentAlerts = urgent || (request.urgentAlerts === true && scope !== 'read');
  const reachesAll = request.reach === 'all' && scope !== 'post';
  if (reachesAll) requireMember(caller);
  return {
    scope,
    ...(reachesAll && { reach: 'all' }),
    label,
    ...(urgentAlerts && { urgentAlerts }),
    ...(urgent && { urgent }),
  };
}

/** A token is a session with a scope, so that all which checks, ends and backs up sessions covers it. */
export function tokenSession(
  { scope, reach, label, createTime, urgentAlerts, urgent }: Omit<BotToken, 'id'>,
  silenced: boolean,
): SessionRecord {
  return {
    ...noDevice,
    deviceName: label,
    createTime,
    expireTime: never,
    silenced,
    guest: false,
    scope,
    ...(reach === 'all' && { reach }),
    ...(urgentAlerts && { urgentAlerts }),
    ...(urgent && { urgent }),
  };
}

/** The tokens among the sessions of a bot, oldest first. */
export function tokensIn(sessions: readonly RowOf<typeof tables.session>[]): readonly BotToken[] {
  const tokens = sessions.flatMap(({ parts: [, id], record }) => {
    const { scope, reach, deviceName: label, createTime, urgentAlerts, urgent } = record;
    if (scope === '') return [];
    return {
      id,
      scope,
      ...(reach === 'all' && { reach }),
      label,
      createTime,
      ...(urgentAlerts && { urgentAlerts }),
      ...(urgent && { urgent }),
    };
  });
  return tokens.sort((one, other) => one.createTime - other.createTime);
}
