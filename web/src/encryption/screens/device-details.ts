import type { Session } from '../../../../src/client/types.js';
import { t } from '../../i18n/translate.js';
import { dateAndTime } from '../../ui/time/long-times.js';
import { shortDate } from '../../ui/time/times.js';

/** What tells two devices with the same name apart. */
export function deviceDetails(session: Session | undefined): string {
  if (!session) return '';
  const { address, createTime, useTime } = session;
  const times = t('settings.sinceUsed', { since: dateAndTime(createTime), used: shortDate(useTime) });
  return address ? `${address} · ${times}` : times;
}
