import { useEffect } from 'react';
import { EncryptionClient } from '../../../src/client/encryption/encryption-client.js';
import { ManualLink } from '../contact-methods/manual-link.js';
import { t } from '../i18n/translate.js';
import { useSession } from '../session/session-context.js';
import { useLiveList } from '../session/use-live-list.js';
import { Notice } from '../ui/feedback/notice.js';
import { useAction } from '../ui/feedback/use-action.js';
import { Section } from '../ui/layout/section.js';
import rows from '../ui/styles/settings-row.module.css';
import { ownOverview, refreshEncryption } from './use-encryption.js';

/** The admins' switch for encrypted conversations. */
export function EncryptionPolicy() {
  const open = useSession();
  const { items: [overview] = [], problem: unloaded, list } = useLiveList(ownOverview);
  const { busy, problem, run } = useAction();
  useEffect(() => list?.refresh(), [list]);
  const allow = async (isAllowed: boolean) => {
    await EncryptionClient.of(open.session.client).allow(isAllowed);
    await refreshEncryption(open);
  };
  return (
    <Section title={t('keys.policyTitle')} lead={t('keys.policyLead')}>
      {overview && (
        <label className={rows.row}>
          <span className={rows.text}>{t('keys.policy')}</span>
          <input
            type="checkbox"
            className={rows.check}
            disabled={busy}
            checked={overview.isAllowed}
            onChange={({ target }) => void run(async () => allow(target.checked))}
          />
        </label>
      )}
      {(problem || unloaded) !== '' && <Notice look="bad">{problem || unloaded}</Notice>}
      <p className={rows.note}>
        {t('keys.policyNote')} <ManualLink page="docs/admin/encryption.md">{t('keys.manual')}</ManualLink>
      </p>
    </Section>
  );
}
