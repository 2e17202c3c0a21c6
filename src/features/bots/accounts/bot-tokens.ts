import { noDevice } from '../../../chat/auth/sessions/session-renewal.js';
import type { RowOf } from '../../../chat/tables/table.js';
import { tables } from '../../../chat/tables/tables.js';
import type { SessionRecord } from '../../../chat/tables/tables.js';
import type { BotToken } from '../../../model/bots.js';

/** The end of the year 9999, the last time that the API can carry. Tokens last until they are revoked. */
export const never = 253_402_300_799_000;

/** The first schema with tokens whose posts all page. */
export const urgentTokenSchema = 7;

/** A token is a session with a scope, so that all which checks, ends and backs up sessions covers it. */
export function tokenSession(
  { scope, reach, label, createTime, urgentAlerts, urgent }: Omit<BotToken, 'id'>,
  silenced: boolean,
): SessionRecord {
  return {
    ...{ ...noDevice, deviceName: label, createTime, expireTime: never },
    ...{ silenced, guest: false, scope },
    ...(reach === 'all' && { reach }),
    ...(urgentAlerts && { urgentAlerts }),
    ...(urgent && { urgent }),
  };
}

/** The tokens among the sessions of a bot, oldest first. */
export function tokensIn(sessions: readonly RowOf<typeof tables.session>[]): readonly BotToken[] {
  const tokens = sessions.flatMap(({ parts: [, id], record }) => {
    const { scope = '', reach, deviceName: label, createTime, urgentAlerts, urgent } = record;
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
