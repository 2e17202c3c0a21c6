import type { Time } from '../../../src/client/types.js';
import { t } from '../i18n/translate.js';
import { exactTime } from '../ui/time/times.js';

export function savedCopyText(time: Time | undefined): string {
  return time === undefined
    ? t('messages.savedCopy')
    : t('messages.savedCopyFrom', { time: exactTime(time) });
}
