import { t } from '../i18n/translate.js';
import { Notice } from '../ui/feedback/notice.js';
import { isLastDevice } from './last-device.js';

/** Goes beside a button that signs out without asking. */
export function LastDeviceWarning() {
  return isLastDevice() && <Notice look="warn">{t('keys.lastDevice')}</Notice>;
}
