import { clientText } from '../../../src/client/display-text/session-text.js';
import type { Session } from '../../../src/client/types.js';
import { t } from '../i18n/translate.js';

/** `session`: undefined until the list of sessions has it. */
export function deviceLabel(session: Session | undefined): string {
  const name = session ? session.deviceName || clientText(session) : '';
  return name || t('settings.unnamed');
}
