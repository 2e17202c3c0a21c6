import { useState, type SubmitEvent } from 'react';
import { ClientError } from '../../../src/client/client-error.js';
import { SecurityClient } from '../../../src/client/rpc/security-client.js';
import { SignInClient } from '../../../src/client/login/sign-in-client.js';
import { hasPasskeys } from '../two-factor/has-passkeys.js';
import { useSession } from '../session/session-context.js';
import { Button } from '../ui/controls/button.js';
import { Notice } from '../ui/feedback/notice.js';
import { Section } from '../ui/layout/section.js';
import { TextField } from '../ui/controls/text-field.js';
import { t } from '../i18n/translate.js';
import styles from '../ui/styles/form.module.css';
import { usePasskey } from '../two-factor/passkeys.js';
import { usePasskeyAction } from '../two-factor/use-passkey-action.js';
import rows from '../ui/styles/settings-row.module.css';
import { passwordProblem } from '../login/credential-rules.js';

type Outcome = { readonly look: 'good' | 'bad'; readonly text: string };

type Props = { readonly onChanged: () => void; readonly onRemoved: () => void };

export function PasswordSection({ onChanged, onRemoved }: Props) {
  const { session, saved } = useSession();
  const [oldPassword, setOld] = useState('');
  const [newPassword, setNew] = useState('');
  const [problem, setProblem] = useState<string>();
  const [outcome, setOutcome] = useState<Outcome>();
  const [busy, setBusy] = useState(false);

  const submit = async (event: SubmitEvent) => {
    event.preventDefault();
    const found = passwordProblem(newPassword);
    setProblem(found);
    setOutcome(undefined);
    if (found !== undefined) return;
    setBusy(true);
    try {
      await session.client.changePassword({ oldPassword, newPassword });
      setOld('');
      setNew('');
      onChanged();
      setOutcome({ look: 'good', text: t('settings.passwordChanged') });
    } catch (error) {
      if (!(error instanceof ClientError)) throw error;
      setOutcome({ look: 'bad', text: error.message });
    } finally {
      setBusy(false);
    }
  };

  return (
    <Section title={t('common.password')} lead={t('settings.passwordLead')}>
      <form className={styles.form} onSubmit={(event) => void submit(event)} noValidate>
        <input type="text" name="username" autoComplete="username" value={saved.username} readOnly hidden />
        <TextField
          label={t('settings.currentPassword')}
          type="password"
          autoComplete="current-password"
          value={oldPassword}
          onValue={(value) => {
            setOld(value);
            setOutcome(undefined);
          }}
        />
        <TextField
          label={t('common.newPassword')}
          type="password"
          autoComplete="new-password"
          value={newPassword}
          onValue={(value) => {
            setNew(value);
            setOutcome(undefined);
            if (problem !== undefined) setProblem(passwordProblem(value));
          }}
          problem={problem}
          hint={t('common.passwordHint')}
        />
        {outcome && <Notice look={outcome.look}>{outcome.text}</Notice>}
        <div>
          <Button type="submit" look="main" busy={busy} disabled={oldPassword === '' || newPassword === ''}>
            {t('settings.changePassword')}
          </Button>
        </div>
      </form>
      {hasPasskeys() && <RemovePassword onRemoved={onRemoved} />}
    </Section>
  );
}

/** Leaves an account with passkeys only. */
function RemovePassword({ onRemoved }: { readonly onRemoved: () => void }) {
  const { client } = useSession().session;
  const action = usePasskeyAction();
  const remove = async () => {
    const passkey = await usePasskey(await SecurityClient.of(client).startPasskeyLogin(location.hostname));
    if (passkey === undefined) return false;
    await SignInClient.of(client).removePassword(passkey);
    onRemoved();
    return true;
  };
  return (
    <>
      <div className={rows.row}>
        <div className={rows.text}>
          <p className={rows.name}>{t('settings.passkeysOnly')}</p>
          <p className={rows.note}>{t('settings.passkeysOnlyNote')}</p>
        </div>
        <Button busy={action.busy} onClick={() => void action.run(remove)}>
          {t('settings.removePassword')}
        </Button>
      </div>
      {action.problem !== '' && <Notice look="warn">{action.problem}</Notice>}
    </>
  );
}
