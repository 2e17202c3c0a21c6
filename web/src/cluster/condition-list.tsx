import { conditionKey } from '../../../src/client/rules/conditions.js';
import type { ClusterCondition } from '../../../src/client/types.js';
import { t } from '../i18n/translate.js';
import { noticeList, noticeRequests } from '../notifications/notice-list.js';
import { manualOrigin } from '../session/service-addresses.js';
import { useSession } from '../session/session-context.js';
import { useLiveList } from '../session/use-live-list.js';
import { Button } from '../ui/controls/button.js';
import { ManualText } from '../ui/text/manual-text.js';
import styles from './condition-list.module.css';

/** Health conditions with their remedies. Servers write both in English. */
export function ConditionList({ conditions }: { readonly conditions: readonly ClusterCondition[] }) {
  const origin = manualOrigin(useSession().session.client);
  if (conditions.length === 0) return null;
  return (
    <ul className={styles.list} aria-label={t('overview.titles.conditions')}>
      {conditions.map((condition) => (
        <li key={conditionKey(condition)} className={styles.condition} data-severity={condition.severity}>
          <p className={styles.heading}>
            <span className={styles.severity}>{t(`overview.states.${condition.severity}`)}</span>
            {condition.delivery && (
              <span className={styles.delivery} data-delivery={condition.delivery}>
                {t(`overview.delivery.${condition.delivery}`)}
              </span>
            )}
          </p>
          <p className={styles.message} lang="en" dir="ltr">
            <ManualText text={condition.message} origin={origin} />
          </p>
          <p className={styles.remedy} lang="en" dir="ltr">
            <ManualText text={condition.remedy} origin={origin} />
          </p>
          {condition.id === 'PAGE_UNNOTICED' && <ViewNotices />}
        </li>
      ))}
    </ul>
  );
}

/** Only for people who have notices: everybody can read the condition. */
function ViewNotices() {
  const { items = [] } = useLiveList(noticeList);
  if (items.length === 0) return null;
  return (
    <Button className={styles.action} onClick={() => noticeRequests.call(undefined)}>
      {t('notices.viewAll')}
    </Button>
  );
}
