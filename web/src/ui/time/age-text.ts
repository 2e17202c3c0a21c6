import type { Time } from '../../../../src/client/types.js';
import { inTwoUnits } from '../../../../src/platform/time/time-units.js';
import { locale } from '../../i18n/language.js';

/** Such as "4 min. ago", or "now" during the first minute. */
export function ageText(time: Time, now: Time): string {
  const [{ count, unit }] = inTwoUnits((now - time) / 1_000);
  const isNow = unit === 'second';
  const format = new Intl.RelativeTimeFormat(locale, { style: 'short', numeric: isNow ? 'auto' : 'always' });
  return format.format(isNow ? 0 : -count, unit);
}
