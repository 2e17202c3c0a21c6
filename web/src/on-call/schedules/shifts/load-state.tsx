import { t } from '../../../i18n/translate.js';
import { agoText } from '../../../maintenance/time-text.js';
import { savedCopyText } from '../../../offline-copy/saved-copy-text.js';
import { Button } from '../../../ui/controls/button.js';
import { OnCallIcon } from '../../../ui/icons/icons.js';
import { EmptyState } from '../../../ui/layout/empty-state.js';
import { PaneLoading } from '../../../ui/layout/pane-loading.js';
import styles from './parts.module.css';
import { useMinute } from '../../../ui/time/use-minute.js';
import type { Live } from './use-on-call.js';

/** Says why schedules are missing or may be outdated. Renders nothing while they are current. */
export function LoadState({ live }: { readonly live: Live<unknown> }) {
  const { value, problem, reason, copy, reload } = live;
  const now = useMinute();
  const retry = <Button onClick={reload}>{t('common.tryAgain')}</Button>;
  if (copy) {
    return (
      <div className={styles.warning}>
        <p>
          {/* Outside of the status, which screen readers would repeat every minute. */}
          <span role="status">{savedCopyText(copy.time)}</span>{' '}
          <span className={styles.age}>({agoText(copy.time, now)})</span>
        </p>
        {retry}
      </div>
    );
  }
  if (problem === '') return value === undefined ? <PaneLoading /> : null;
  if (value !== undefined) {
    return (
      <div role="status" className={styles.warning}>
        <p>{t('schedules.outdated', { problem })}</p>
        {retry}
      </div>
    );
  }
  const isGuest = reason === 'MEMBERS_ONLY';
  const text = isGuest ? t('schedules.guests') : problem;
  return (
    <EmptyState icon={<OnCallIcon />} title={t('schedules.unavailable')} text={text}>
      {!isGuest && retry}
    </EmptyState>
  );
}
