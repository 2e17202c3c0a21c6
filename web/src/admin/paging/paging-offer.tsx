import { t } from '../../i18n/translate.js';
import { formatRoute } from '../../navigation/route.js';
import { NextIcon, PhoneIcon } from '../../ui/icons/icons.js';
import styles from './paging-offer.module.css';

/** Leads to the guided setup of paging. */
export function PagingOffer() {
  return (
    <a className={styles.offer} href={formatRoute({ page: 'setup', part: 'paging' })}>
      <PhoneIcon size={24} />
      <span>
        <strong>{t('pagingSetup.title')}</strong>
        <span>{t('pagingSetup.offer')}</span>
      </span>
      <NextIcon size={18} />
    </a>
  );
}
