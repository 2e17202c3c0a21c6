import { useEffect, useState } from 'react';
import { ManualLink } from '../contact-methods/manual-link.js';
import { t } from '../i18n/translate.js';
import { useLiveList } from '../session/use-live-list.js';
import { Button } from '../ui/controls/button.js';
import { Notice } from '../ui/feedback/notice.js';
import { Section } from '../ui/layout/section.js';
import rows from '../ui/styles/settings-row.module.css';
import { KeysDialog } from './keys-dialog.js';
import styles from './keys.module.css';
import { onDemand } from './on-demand.js';
import { SettingRow } from './setting-row.js';
import { ownOverview, useSupportsEncryption } from './use-encryption.js';

const KeySettings = onDemand((chunk) => chunk.KeySettings);

/** Settings → Encryption. Loads the library only for people who have set it up. */
export function EncryptionSection() {
  const { items: [overview] = [], problem, list } = useLiveList(ownOverview);
  const isSupported = useSupportsEncryption();
  const [isOpen, setOpen] = useState(false);
  useEffect(() => list?.refresh(), [list]);
  const isNew = isSupported && overview?.isSetUp === false;
  return (
    <Section title={t('keys.title')} lead={t('keys.lead')}>
      {!overview && problem !== '' && <Notice look="bad">{problem}</Notice>}
      {!isSupported && <Notice>{t('keys.unsupported')}</Notice>}
      {isNew && !overview.isAllowed && <Notice>{t('keys.forbidden')}</Notice>}
      {isNew && overview.isAllowed && (
        <ul className={rows.list}>
          <SettingRow name={t('keys.notSetUp')} note={t('keys.notSetUpNote')}>
            <Button look="main" onClick={() => setOpen(true)}>
              {t('keys.setUp')}
            </Button>
          </SettingRow>
        </ul>
      )}
      {isSupported && overview?.isSetUp && <KeySettings onUnlock={() => setOpen(true)} />}
      <dl className={styles.facts}>
        <div>
          <dt>{t('keys.protectsTitle')}</dt>
          <dd>{t('keys.protects')}</dd>
        </div>
        <div>
          <dt>{t('keys.limitsTitle')}</dt>
          <dd>{t('keys.limits')}</dd>
          <dd>{t('keys.webLimit')}</dd>
        </div>
      </dl>
      <p className={rows.note}>
        <ManualLink page="docs/user/encryption.md">{t('keys.manual')}</ManualLink>
      </p>
      {isOpen && <KeysDialog onClose={() => setOpen(false)} />}
    </Section>
  );
}
