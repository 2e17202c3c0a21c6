import type { BotToken } from '../../../model/bots.js';
import { decodeKey } from '../../../storage/kv/key-codec.js';
import type { Entry } from '../../../storage/kv/store.js';
import { encodeSession, noDevice } from '../../../chat/auth/sessions/session-renewal.js';
import { tables } from '../../../chat/tables/tables.js';

/** The end of the year 9999, the last time that the API can carry. Tokens last until they are revoked. */
export const never = 253_402_300_799_000;

/** A token is a session with a scope, so that all which checks, ends and backs up sessions covers it. */
export function encodeToken(
  { scope, reach, label, createTime, urgentAlerts, urgent }: Omit<BotToken, 'id'>,
  silenced: boolean,
): Uint8Array {
  return encodeSession({
    ...{ ...noDevice, deviceName: label, createTime, expireTime: never },
    ...{ silenced, guest: false, scope },
    ...(reach === 'all' && { reach }),
    ...(urgentAlerts && { urgentAlerts }),
    ...(urgent && { urgent }),
  });
}

/** The tokens among the sessions of a bot, oldest first. */
export function tokensIn(sessions: readonly Entry[] = []): readonly BotToken[] {
  const tokens = sessions.flatMap(({ key, value }) => {
    const {
      scope = '',
      reach,
      deviceName: label,
      createTime,
      urgentAlerts,
      urgent,
    } = tables.session.decode(value);
    return scope === ''
      ? []
      : [
          {
            id: String(decodeKey(key)[3]),
            scope,
            ...(reach === 'all' && { reach }),
            label,
            createTime,
            ...(urgentAlerts && { urgentAlerts }),
            ...(urgent && { urgent }),
          },
        ];
  });
  return tokens.sort((one, other) => one.createTime - other.createTime);
}
