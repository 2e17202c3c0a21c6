import { SecurityClient, type Security } from '../../../../src/client/rpc/security-client.js';
import { useLiveList, type ListSource } from '../../session/use-live-list.js';
import { formatRoute } from '../../navigation/route.js';
import { shortDate } from '../../ui/time/times.js';
import { t } from '../../i18n/translate.js';
import styles from './security-line.module.css';

const ownSecurity: ListSource<Security> = {
  load: async (client, signal) => [await SecurityClient.of(client).get({ signal })],
  changed: 'securityChanged',
};

/** Tells of a break-glass session, or leads to the settings if a second step was removed or is wanted. */
export function SecurityLine() {
  const [security] = useLiveList(ownSecurity).items ?? [];
  const { codesTime, passkeys = [], resetTime, requiredTime } = security ?? {};
  const isOn = codesTime !== undefined || passkeys.length > 0;
  const isNeeded = requiredTime !== undefined && !isOn;
  if (security?.breakGlassEndTime !== undefined)
    return (
      <p className={styles.line} role="status">
        {t('breakGlass.banner')}
      </p>
    );
  const href = formatRoute({ page: 'settings', part: 'security' });
  if (resetTime === undefined && !isNeeded)
    return security?.passkeyTestNeeded ? (
      <a className={styles.line} href={href}>
        {t('breakGlass.prepare')}
      </a>
    ) : null;
  return (
    <a className={styles.line} role="status" href={href}>
      {resetTime === undefined
        ? t('menus.stepNeeded', { date: shortDate(requiredTime ?? 0) })
        : t('menus.stepRemoved', { date: shortDate(resetTime) })}
    </a>
  );
}
