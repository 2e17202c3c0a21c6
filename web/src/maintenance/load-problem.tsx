import { t } from '../i18n/translate.js';
import type { PolledData } from '../session/use-polled-data.js';
import { Notice } from '../ui/feedback/notice.js';
import { dateAndTime } from '../ui/time/long-times.js';

/** Says that data couldn't be loaded, and how old the data on the screen is. */
export function LoadProblem({ data }: { readonly data: PolledData<unknown> }) {
  const { value, time, problem } = data;
  if (problem === '') return null;
  if (value !== undefined)
    return <Notice look="warn">{t('monitors.stale', { problem, time: dateAndTime(time) })}</Notice>;
  return <Notice look="warn">{problem}</Notice>;
}
