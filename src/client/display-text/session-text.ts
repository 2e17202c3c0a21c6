import { t } from '../../model/i18n/client-messages.js';
import type { Session } from '../types.js';

/** What kind of client uses a session, such as "Firefox on Linux"; '': unknown. */
export function clientText({
  client,
  browser,
  system,
  onCallToken,
}: Pick<Session, 'client' | 'browser' | 'system' | 'onCallToken'>): string {
  if (onCallToken) return t('sessions.onCallToken');
  switch (client) {
    case 'browser': {
      const name = browser ?? t('sessions.browser');
      return system === undefined ? name : t('sessions.browserOn', { browser: name, system });
    }
    case 'command-line':
      return t('sessions.commandLine');
    case 'terminal':
      return t('sessions.terminal');
    case 'program':
      return t('sessions.program');
    default:
      return '';
  }
}
