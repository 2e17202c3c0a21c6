import { t } from '../i18n/translate.js';
import type { PolledData } from '../session/use-polled-data.js';
import { Notice } from '../ui/feedback/notice.js';
import { dateAndTime } from '../ui/time/long-times.js';

type LoadProblemProps = {
  readonly data: PolledData<unknown>;
  /** Shown while the servers are too old. Default: the text for monitors and maintenance windows. */
  readonly unsupported?: string;
};

/** Says that data couldn't be loaded, and how old the data on the screen is. */
export function LoadProblem({ data, unsupported = t('monitors.unsupported') }: LoadProblemProps) {
  const { value, time, problem, isUnsupported } = data;
  if (problem === '') return null;
  if (value !== undefined)
    return <Notice look="warn">{t('monitors.stale', { problem, time: dateAndTime(time) })}</Notice>;
  return <Notice look="warn">{isUnsupported ? unsupported : problem}</Notice>;
}
