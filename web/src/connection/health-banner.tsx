import { useEffect, useState } from 'react';
import { announcedConditions, conditionKey, isOutage } from '../../../src/client/rules/conditions.js';
import { localStore } from '../browser/page-storage.js';
import { t } from '../i18n/translate.js';
import { formatRoute, useRoute } from '../navigation/route.js';
import { IconButton } from '../ui/controls/icon-button.js';
import { AlertIcon, CloseIcon, WarningIcon } from '../ui/icons/icons.js';
import styles from './health-banner.module.css';
import { useHealth, useIsStaff } from './use-health.js';
import { usePaged } from './use-paged.js';

/** Milliseconds between requests for the status. */
const interval = 30_000;
const dismissedKey = 'holdfast/dismissed-conditions';

/** Shows owners and admins the worst announced condition, above every view but the overview. */
export function HealthBanner() {
  return useIsStaff() ? <StaffBanner /> : null;
}

function StaffBanner() {
  const { status, error } = useHealth(interval);
  const route = useRoute();
  const isPaged = usePaged().hasCondition;
  const conditions = status ? announcedConditions(status) : [];
  const [isDismissed, dismiss] = useDismissal(status && conditions.map(conditionKey));
  if (route.page === 'admin' && route.part === undefined) return null;
  if (isOutage(error)) return <Banner message={t('overview.outage')} more={0} />;
  const [worst] = conditions;
  if (!worst || isPaged) return null;
  const shown = {
    message: worst.message,
    lang: 'en',
    more: conditions.length - 1,
    isOutdated: error !== undefined,
  };
  if (worst.severity === 'critical') return <Banner {...shown} />;
  return isDismissed ? null : <Banner {...shown} onDismiss={dismiss} />;
}

type BannerProps = {
  readonly message: string;
  readonly lang?: string;
  /** The number of other conditions. */
  readonly more: number;
  /** The latest request for the status has failed, so things may be worse by now. */
  readonly isOutdated?: boolean;
  /** Missing for a critical condition. */
  readonly onDismiss?: () => void;
};

function Banner({ message, lang, more, isOutdated, onDismiss }: BannerProps) {
  const severity = onDismiss ? 'warning' : 'critical';
  return (
    <section className={styles.banner} data-severity={severity} aria-label={t('health.title')}>
      {onDismiss ? <WarningIcon /> : <AlertIcon size={22} />}
      <div className={styles.body}>
        <p key={severity} className={styles.text} role={onDismiss ? 'status' : 'alert'}>
          <span className="hidden-but-read">{t(`overview.states.${severity}`)}: </span>
          {isOutdated && `${t('health.outdated')} `}
          <bdi lang={lang}>{message}</bdi>
        </p>
        <p className={styles.next}>
          {more > 0 && <span>{t('health.more', { count: more })}</span>}
          <a href={formatRoute({ page: 'admin' })}>{t('health.openOverview')}</a>
        </p>
      </div>
      {onDismiss && (
        <IconButton label={t('notices.dismiss')} onClick={onDismiss}>
          <CloseIcon />
        </IconButton>
      )}
    </section>
  );
}

/**
 * Whether all of these conditions were dismissed on this device, and a function that dismisses them. A condition that
 * ends is forgotten, so that it counts as new if it comes back. `keys`: undefined until the status is known.
 */
function useDismissal(keys: readonly string[] | undefined): readonly [boolean, () => void] {
  const [dismissed, setDismissed] = useState<readonly string[]>(
    () => localStore.getItem(dismissedKey)?.split('\n') ?? [],
  );
  const save = (next: readonly string[]) => {
    if (next.length > 0) localStore.setItem(dismissedKey, next.join('\n'));
    else localStore.removeItem(dismissedKey);
    setDismissed(next);
  };
  useEffect(() => {
    const lasting = dismissed.filter((key) => keys?.includes(key) ?? true);
    if (lasting.length < dismissed.length) save(lasting);
  });
  return [keys?.every((key) => dismissed.includes(key)) ?? false, () => save(keys ?? [])];
}
