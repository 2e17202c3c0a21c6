import { useCallback } from 'react';
import type { Encryption, PersonIdentity } from '../../../../src/client/encryption/encryption.js';
import { t } from '../../i18n/translate.js';
import { usePeople, useSession } from '../../session/session-context.js';
import { Button } from '../../ui/controls/button.js';
import { Notice } from '../../ui/feedback/notice.js';
import { showToast } from '../../ui/feedback/toast.js';
import { useLoaded } from '../../ui/feedback/use-loaded.js';
import { Dialog } from '../../ui/layout/dialog.js';
import { PaneLoading } from '../../ui/layout/pane-loading.js';
import choice from '../../ui/styles/choice.module.css';
import { isolated } from '../../ui/text/bidi-isolate.js';
import { asClientError } from '../encryption-failure.js';
import { encryptionOf } from '../encryption-of.js';
import { GroupedCode } from './grouped-code.js';
import { WithKeys } from './keys-screen.js';
import { useKeyAction } from './use-key-action.js';

export type VerifyDialogProps = {
  readonly username: string;
  readonly onClose: () => void;
  /** Called after `onClose` if the user has verified or accepted the keys. */
  readonly onAccepted?: () => void;
};

export function VerifyScreen(props: VerifyDialogProps) {
  return (
    <WithKeys onClose={props.onClose}>
      <SafetyNumber {...props} />
    </WithKeys>
  );
}

function SafetyNumber({ username, onClose, onAccepted }: VerifyDialogProps) {
  const { client } = useSession().session;
  const name = isolated(usePeople().plainName(username));
  // Loaded once, so that the user confirms exactly the keys whose number is shown.
  const load = useCallback(
    async (signal: AbortSignal) => {
      const encryption = await encryptionOf(client);
      return encryption.person(username, { signal }).catch((error: unknown) => {
        throw asClientError(error);
      });
    },
    [client, username],
  );
  const { value: person, problem: unloaded } = useLoaded(load);
  const { busy, problem, run } = useKeyAction();
  const decide = async (how: keyof Pick<Encryption, 'accept' | 'verify'>, shown: PersonIdentity) => {
    if (!(await run(async (encryption) => encryption[how](shown)))) return;
    showToast({ text: how === 'verify' ? t('keys.verified', { name }) : t('keys.accepted') });
    onClose();
    onAccepted?.();
  };
  return (
    <Dialog title={t('keys.verifyTitle', { name })} onClose={onClose}>
      {!person && unloaded === '' && <PaneLoading />}
      {person && (
        <>
          {person.hasChanged && (
            <Notice look={person.wasVerified ? 'bad' : 'warn'}>
              {t(person.wasVerified ? 'keys.verifiedChanged' : 'keys.changed', { name })}
            </Notice>
          )}
          {person.isVerified && <Notice look="good">{t('keys.verified', { name })}</Notice>}
          <p>{t('keys.verifyLead', { name, username: person.username })}</p>
          <GroupedCode code={person.safetyNumber} label={t('keys.safetyNumber')} />
        </>
      )}
      {(unloaded || problem) !== '' && <Notice look="bad">{unloaded || problem}</Notice>}
      {person && !person.isVerified && (
        <div className={choice.choice}>
          {person.hasChanged ? (
            <Button disabled={busy} onClick={() => void decide('accept', person)}>
              {t('keys.accept')}
            </Button>
          ) : (
            <Button onClick={onClose}>{t('common.cancel')}</Button>
          )}
          <Button look="main" busy={busy} onClick={() => void decide('verify', person)}>
            {t('keys.markVerified')}
          </Button>
        </div>
      )}
    </Dialog>
  );
}
