import { useState } from 'react';
import type { EncryptedMember } from '../../../../src/client/encryption/encryption.js';
import { t } from '../../i18n/translate.js';
import { Avatar } from '../../people/avatar.js';
import { FullName } from '../../people/full-name.js';
import { usePeople, useSession } from '../../session/session-context.js';
import { Button } from '../../ui/controls/button.js';
import { Notice } from '../../ui/feedback/notice.js';
import { useAction } from '../../ui/feedback/use-action.js';
import { CheckIcon, EncryptedIcon } from '../../ui/icons/icons.js';
import { encryptionOf } from '../encryption-of.js';
import { useEncryptionStatus } from '../use-encryption.js';
import { VerifyScreen } from '../screens/verify-screen.js';
import styles from './conversation.module.css';
import { hasKeys } from './keys-needed.js';
import { useMembers } from './use-members.js';

type EncryptionDetailsProps = { readonly conversationId: string };

/** In a conversation's details: what encryption does and doesn't protect, and who gets the keys. */
export function EncryptionDetails({ conversationId }: EncryptionDetailsProps) {
  const status = useEncryptionStatus();
  return (
    <section className={styles.details} aria-label={t('encrypted.mark')}>
      <h3>
        <EncryptedIcon size={18} />
        {t('encrypted.mark')}
      </h3>
      <p>{t('encrypted.protected')}</p>
      <p>{t('encrypted.unprotected')}</p>
      <details>
        <summary>{t('encrypted.limits')}</summary>
        <p>{t('encrypted.unavailable')}</p>
        <p>{t('encrypted.risks')}</p>
      </details>
      {hasKeys(status) && <MemberKeys conversationId={conversationId} />}
    </section>
  );
}

function MemberKeys({ conversationId }: EncryptionDetailsProps) {
  const { client } = useSession().session;
  const people = usePeople();
  const { items = [], problem, list } = useMembers(conversationId);
  const [verified, setVerified] = useState<string>();
  const action = useAction();
  const include = async (member: EncryptedMember) => {
    await (await encryptionOf(client)).confirm(conversationId, member);
    await list?.load();
  };
  return (
    <>
      {(problem || action.problem) !== '' && <Notice look="bad">{problem || action.problem}</Notice>}
      <ul className={styles.members}>
        {items.map((member) => {
          const { accountId, username, standing, needsDecision, isVerified } = member;
          const isTrusted = standing === 'trusted';
          return (
            <li key={accountId}>
              <Avatar name={people.plainName(username)} of={username} size="small" />
              <div>
                <FullName username={username} />
                <p className={!isTrusted ? styles.bad : isVerified ? styles.good : undefined}>
                  {isTrusted && isVerified && <CheckIcon size={14} />}
                  {t(`encrypted.standings.${isTrusted && isVerified ? 'verified' : standing}`)}
                </p>
                {member.delaysKeyChanges && <p>{t('encrypted.delaysKeys')}</p>}
              </div>
              {standing === 'unannounced' && !needsDecision && !member.isRetired ? (
                <Button busy={action.busy} onClick={() => void action.run(async () => include(member))}>
                  {t('encrypted.confirm.unannounced')}
                </Button>
              ) : (
                (isTrusted || standing === 'changed') &&
                !isVerified && <Button onClick={() => setVerified(username)}>{t('encrypted.verify')}</Button>
              )}
            </li>
          );
        })}
      </ul>
      {verified !== undefined && (
        <VerifyScreen
          username={verified}
          onClose={() => {
            setVerified(undefined);
            void list?.load();
          }}
        />
      )}
    </>
  );
}
