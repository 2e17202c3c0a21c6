import { useState, type SubmitEvent } from 'react';
import { PasswordResetClient } from '../../../src/client/mail/password-reset-client.js';
import { t } from '../i18n/translate.js';
import { go } from '../navigation/route.js';
import { useApp } from '../session/session-context.js';
import { Button } from '../ui/controls/button.js';
import { TextField } from '../ui/controls/text-field.js';
import { Notice } from '../ui/feedback/notice.js';
import { useAction } from '../ui/feedback/use-action.js';
import { Logo } from '../ui/icons/logo.js';
import styles from './welcome-page.module.css';

/** Requests a password reset link by email. It says the same for every account. */
export function ForgotPasswordPage() {
  const app = useApp();
  const [account, setAccount] = useState('');
  const [isRequested, setRequested] = useState(false);
  const { busy, problem, run } = useAction();
  const submit = (event: SubmitEvent) => {
    event.preventDefault();
    void run(async () => PasswordResetClient.of(app.createStranger()).request(account)).then(setRequested);
  };
  return (
    <main className={styles.page}>
      <div className={styles.card}>
        <div className={styles.head} aria-live="polite">
          <Logo size={52} />
          <h1>{isRequested ? t('forgot.checkEmail') : t('forgot.title')}</h1>
          <p className={styles.lead}>{isRequested ? t('forgot.sent') : t('forgot.lead')}</p>
        </div>
        {isRequested ? (
          <div className={styles.form}>
            <Notice>{t('forgot.noEmail')}</Notice>
            <Button onClick={() => setRequested(false)}>{t('forgot.again')}</Button>
          </div>
        ) : (
          <form className={styles.form} onSubmit={submit}>
            <TextField
              label={t('forgot.account')}
              name="username"
              autoComplete="username"
              autoCapitalize="none"
              autoCorrect="off"
              spellCheck={false}
              autoFocus
              required
              value={account}
              onValue={setAccount}
            />
            {problem !== '' && <Notice look="bad">{problem}</Notice>}
            <Button type="submit" look="main" busy={busy}>
              {t('forgot.send')}
            </Button>
          </form>
        )}
        <p className={styles.other}>
          <button type="button" className={styles.switch} onClick={() => go({ page: 'home' })}>
            {t('forgot.back')}
          </button>
        </p>
      </div>
    </main>
  );
}
