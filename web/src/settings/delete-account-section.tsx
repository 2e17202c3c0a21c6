import { useState, type SubmitEvent } from 'react';
import { ClientError } from '../../../src/client/client-error.js';
import { useApp, useSession } from '../session/session-context.js';
import { Button } from '../ui/controls/button.js';
import { Dialog } from '../ui/layout/dialog.js';
import { Notice } from '../ui/feedback/notice.js';
import { Section } from '../ui/layout/section.js';
import { TextField } from '../ui/controls/text-field.js';
import { t } from '../i18n/translate.js';
import styles from '../ui/styles/form.module.css';

export function DeleteAccountSection({ hasPassword }: { readonly hasPassword: boolean }) {
  const [open, setOpen] = useState(false);
  return (
    <Section title={t('settings.deleteAccount')} lead={t('settings.deleteAccountLead')}>
      <div>
        <Button onClick={() => setOpen(true)}>{t('settings.askToDelete')}</Button>
      </div>
      {open && <DeleteDialog hasPassword={hasPassword} onClose={() => setOpen(false)} />}
    </Section>
  );
}

function DeleteDialog({
  hasPassword,
  onClose,
}: {
  readonly hasPassword: boolean;
  readonly onClose: () => void;
}) {
  const app = useApp();
  const { saved } = useSession();
  const [password, setPassword] = useState('');
  const [problem, setProblem] = useState('');
  const [busy, setBusy] = useState(false);

  const submit = async (event: SubmitEvent) => {
    event.preventDefault();
    setBusy(true);
    setProblem('');
    try {
      await app.deleteAccount(password);
    } catch (error) {
      if (!(error instanceof ClientError)) throw error;
      setProblem(error.message);
      setBusy(false);
    }
  };

  return (
    <Dialog title={t('forms.deleteQuestion', { name: saved.username })} onClose={onClose}>
      <form className={styles.form} onSubmit={(event) => void submit(event)} noValidate>
        <ul className={styles.facts}>
          <li>{t('settings.deleteLogsOut')}</li>
          <li>{t('settings.deleteForgets')}</li>
          <li>
            <strong>{t('settings.sentStays')}</strong> {t('settings.sentStaysHow')}
          </li>
          <li>{t('settings.nameIsFree', { username: saved.username })}</li>
        </ul>
        {hasPassword && (
          <TextField
            label={t('settings.yourPassword')}
            type="password"
            autoComplete="current-password"
            value={password}
            onValue={(value) => {
              setPassword(value);
              setProblem('');
            }}
          />
        )}
        {problem !== '' && <Notice look="bad">{problem}</Notice>}
        <div className={styles.actions}>
          <Button onClick={onClose}>{t('settings.keepAccount')}</Button>
          <Button type="submit" look="danger" busy={busy} disabled={hasPassword && password === ''}>
            {t('forms.deleteForEver')}
          </Button>
        </div>
      </form>
    </Dialog>
  );
}
