import { useState, type ReactNode } from 'react';
import { ClientError } from '../../../../src/client/client-error.js';
import { t } from '../../i18n/translate.js';
import { usePeople } from '../../session/session-context.js';
import { Button } from '../../ui/controls/button.js';
import { Notice } from '../../ui/feedback/notice.js';
import { useAction, type Action } from '../../ui/feedback/use-action.js';
import { isolated } from '../../ui/text/bidi-isolate.js';
import styles from '../keys.module.css';
import { VerifyDialog } from '../verify-dialog.js';

export type Admission = Action & {
  /** Shows the problem, if there is one. */
  readonly notice: ReactNode;
  /** Render it outside of any form, which would receive the dialog's submit events. */
  readonly dialog: ReactNode;
};

type ChangedPerson = { readonly username: string; readonly wasVerified: boolean };

/** The person whose new keys have caused this error. */
export function changedPerson(error: unknown): ChangedPerson | undefined {
  if (!(error instanceof ClientError) || error.reason !== 'ENCRYPTION_IDENTITY_CHANGED') return undefined;
  // The message starts with the username in every language.
  const [, username] = /^\u2068?([\w.-]+)\u2069?\s?[:：]/.exec(error.message) ?? [];
  if (username === undefined) return undefined;
  return { username, wasVerified: 'wasVerified' in error && error.wasVerified === true };
}

/** `useAction` for bringing people into a conversation. Offers to verify a person whose keys have changed. */
export function useAdmission(): Admission {
  const people = usePeople();
  const action = useAction();
  const [changed, setChanged] = useState<ChangedPerson>();
  const [step, setStep] = useState<'warning' | 'verifying' | 'accepted'>('warning');
  const run: Action['run'] = async (work) =>
    action.run(async () => {
      setStep('warning');
      try {
        await work();
      } catch (error) {
        setChanged(changedPerson(error));
        throw error;
      }
    });
  const problem = step === 'accepted' ? '' : action.problem;
  const warning = changed && (
    <>
      <p>
        {t(changed.wasVerified ? 'keys.verifiedChanged' : 'keys.changed', {
          name: isolated(people.fullName(changed.username)),
        })}
      </p>
      <div className={styles.noteActions}>
        <Button look="main" onClick={() => setStep('verifying')}>
          {t('encrypted.verify')}
        </Button>
      </div>
    </>
  );
  return {
    busy: action.busy,
    problem,
    run,
    notice: problem !== '' && <Notice look="bad">{warning ?? problem}</Notice>,
    dialog: changed && step === 'verifying' && (
      <VerifyDialog
        username={changed.username}
        onClose={() => setStep('warning')}
        onAccepted={() => setStep('accepted')}
      />
    ),
  };
}
