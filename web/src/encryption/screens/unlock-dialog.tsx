import { useState, type SubmitEvent } from 'react';
import type { EncryptionStatus } from '../../../../src/client/encryption/encryption.js';
import { t } from '../../i18n/translate.js';
import { useSession } from '../../session/session-context.js';
import { Button } from '../../ui/controls/button.js';
import { TextField } from '../../ui/controls/text-field.js';
import { Notice } from '../../ui/feedback/notice.js';
import { showToast } from '../../ui/feedback/toast.js';
import { Dialog } from '../../ui/layout/dialog.js';
import choice from '../../ui/styles/choice.module.css';
import rows from '../../ui/styles/settings-row.module.css';
import { shortDate } from '../../ui/time/times.js';
import styles from '../keys.module.css';
import { noteRecoveryKeySaved } from '../new-recovery-key.js';
import { NewKeyDialog } from './new-key-dialog.js';
import { useApproval } from './use-approval.js';
import { useKeyAction } from './use-key-action.js';

type UnlockDialogProps = { readonly status: EncryptionStatus; readonly onClose: () => void };

/** For a device without the user's current keys. */
export function UnlockDialog({ status, onClose }: UnlockDialogProps) {
  const [way, setWay] = useState<'recover' | 'reset'>();
  const approval = useApproval(t('keys.waitingForApproval'));
  const isReplaced = status.state === 'replaced';
  const { keylessReset } = status;
  const canApprove = status.devices.some(({ isApproved, isCurrent }) => isApproved && !isCurrent);
  const ask = async () =>
    approval.start(async (encryption, compare, signal) => {
      await encryption.requestApproval(compare, { signal });
      showToast({ text: t('keys.unlocked') });
    });
  if (way === 'reset')
    return (
      <NewKeyDialog
        title={t('keys.resetTitle')}
        lead={t('keys.resetLead')}
        points={[
          isReplaced ? t('keys.resetLosesNewer') : t('keys.resetLoses'),
          t('keys.othersApprove'),
          t('keys.peopleAccept'),
        ]}
        yes={t('keys.reset')}
        create={async (encryption) => encryption.reset()}
        onClose={() => setWay(undefined)}
      />
    );
  return (
    <Dialog title={isReplaced ? t('keys.replacedTitle') : t('keys.unlock')} onClose={onClose}>
      {way === 'recover' ? (
        <RecoverForm onBack={() => setWay(undefined)} />
      ) : (
        (approval.view ?? (
          <>
            <p>{isReplaced ? t('keys.replaced') : t('keys.locked')}</p>
            {keylessReset && (
              <p>
                {t('keys.keptUntil', {
                  day: shortDate(keylessReset.time),
                  until: shortDate(keylessReset.expireTime),
                })}
              </p>
            )}
            {isReplaced && <Notice look="warn">{t('keys.replacedNotYou')}</Notice>}
            {approval.problem !== '' && <Notice look="bad">{approval.problem}</Notice>}
            <div className={styles.ways}>
              {canApprove && (
                <Button look="main" onClick={() => void ask()}>
                  {t('keys.askApproval')}
                </Button>
              )}
              <Button look={canApprove ? 'quiet' : 'main'} onClick={() => setWay('recover')}>
                {t('keys.enterKey')}
              </Button>
            </div>
            <p className={rows.note}>
              {canApprove ? t('keys.haveNeither') : t('keys.lostKey')}{' '}
              <button type="button" className={styles.link} onClick={() => setWay('reset')}>
                {t('keys.reset')}
              </button>
            </p>
          </>
        ))
      )}
    </Dialog>
  );
}

function RecoverForm({ onBack }: { readonly onBack: () => void }) {
  const { accountId } = useSession().saved;
  const [key, setKey] = useState('');
  const { busy, problem, run } = useKeyAction();
  const submit = (event: SubmitEvent) => {
    event.preventDefault();
    void run(async (encryption) => {
      await encryption.recover(key);
      noteRecoveryKeySaved(accountId);
      showToast({ text: t('keys.unlocked') });
    });
  };
  return (
    <form className={styles.stack} onSubmit={submit}>
      <TextField
        label={t('keys.recoveryKey')}
        hint={t('keys.keyHint')}
        problem={problem === '' ? undefined : problem}
        value={key}
        onValue={setKey}
        dir="ltr"
        autoFocus
        autoComplete="off"
        autoCapitalize="characters"
        autoCorrect="off"
        spellCheck={false}
      />
      <div className={choice.choice}>
        <Button disabled={busy} onClick={onBack}>
          {t('common.cancel')}
        </Button>
        <Button type="submit" look="main" busy={busy} disabled={key.trim() === ''}>
          {t('keys.unlock')}
        </Button>
      </div>
    </form>
  );
}
