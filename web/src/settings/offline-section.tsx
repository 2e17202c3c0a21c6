import { useSyncExternalStore } from 'react';
import { copyLimits } from '../../../src/client/offline-copy/copy-index.js';
import { t } from '../i18n/translate.js';
import { canCopy, isCopyOn, onCopyChange, setCopyOn } from '../offline-copy/page-copy.js';
import { Notice } from '../ui/feedback/notice.js';
import { Section } from '../ui/layout/section.js';
import styles from '../ui/styles/settings-row.module.css';

/** Whether this browser has an offline copy. */
export function OfflineSection() {
  const isOn = useSyncExternalStore(onCopyChange, isCopyOn);
  return (
    <Section
      title={t('settings.offline')}
      lead={t('settings.offlineLead', { count: copyLimits.bytes / 1e6 })}
    >
      {canCopy() ? (
        <div className={styles.list}>
          <label className={styles.row}>
            <span className={styles.text}>{t('settings.offlineCopy')}</span>
            <input
              type="checkbox"
              className={styles.check}
              checked={isOn}
              onChange={({ target }) => setCopyOn(target.checked)}
            />
          </label>
        </div>
      ) : (
        <Notice>{t('settings.offlineMissing')}</Notice>
      )}
    </Section>
  );
}
