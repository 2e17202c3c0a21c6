import { useEffect, useState, type SubmitEvent } from 'react';
import { ClientError, hasReason } from '../../../src/client/client-error.js';
import { resetLinkOf, resetPassword } from '../../../src/client/login/anonymous-requests.js';
import { useApp } from '../session/session-context.js';
import { Button } from '../ui/controls/button.js';
import { Logo } from '../ui/icons/logo.js';
import { Notice } from '../ui/feedback/notice.js';
import { go } from '../navigation/route.js';
import { PaneLoading } from '../ui/layout/pane-loading.js';
import { TextField } from '../ui/controls/text-field.js';
import { passwordProblem } from './credential-rules.js';
import { t } from '../i18n/translate.js';
import styles from './welcome-page.module.css';

type Link =
  | { readonly state: 'loading' }
  /** The link does not work. `why`: the reason. */
  | { readonly state: 'ended'; readonly why: string }
  /** `username`: empty if unknown. `first`: nobody has used the account yet. */
  | { readonly state: 'works'; readonly username: string; readonly first: boolean };

/** Opened by a link from an administrator or an email, for people who have forgotten their password or have none yet. */
export function ResetPasswordPage({ code }: { readonly code: string }) {
  const app = useApp();
  const [link, setLink] = useState<Link>({ state: 'loading' });
  const [password, setPassword] = useState('');
  const [problem, setProblem] = useState<string>();
  const [refusal, setRefusal] = useState<string>();
  const [busy, setBusy] = useState(false);

  useEffect(() => {
    const stop = new AbortController();
    const { signal } = stop;
    resetLinkOf(app.createStranger(), code, { signal }).then(
      (found) => setLink({ state: 'works', ...found }),
      (error: unknown) => {
        if (signal.aborted) return;
        const ended = hasReason(error, 'RESET_ENDED');
        // After other errors, show the form: saving the password may still work.
        setLink(
          ended ? { state: 'ended', why: error.message } : { state: 'works', username: '', first: false },
        );
      },
    );
    return () => stop.abort();
  }, [app, code]);

  const submit = async (event: SubmitEvent) => {
    event.preventDefault();
    const found = passwordProblem(password);
    setProblem(found);
    setRefusal(undefined);
    if (found !== undefined) return;
    setBusy(true);
    try {
      const username = await resetPassword(app.createStranger(), { code, newPassword: password });
      go({ page: 'home' });
      await app.logIn({ username, password });
    } catch (error) {
      setRefusal(error instanceof ClientError ? error.message : t('common.pageFailed'));
      setBusy(false);
    }
  };

  return (
    <main className={styles.page}>
      <div className={styles.card}>
        <div className={styles.head}>
          <Logo size={52} />
          <h1>{link.state === 'ended' ? t('links.linkEnded') : t('links.choosePassword')}</h1>
          {link.state === 'works' && <p className={styles.lead}>{leadOf(link)}</p>}
        </div>
        {link.state === 'loading' && <PaneLoading />}
        {link.state === 'ended' && <Notice look="warn">{link.why}</Notice>}
        {link.state === 'works' && (
          <form className={styles.form} onSubmit={(event) => void submit(event)} noValidate>
            {link.username !== '' && (
              <TextField
                label={t('common.username')}
                name="username"
                autoComplete="username"
                readOnly
                value={link.username}
                onValue={() => undefined}
              />
            )}
            <TextField
              label={t('common.newPassword')}
              type="password"
              autoComplete="new-password"
              autoFocus
              value={password}
              onValue={(value) => {
                setPassword(value);
                if (problem !== undefined) setProblem(passwordProblem(value));
              }}
              problem={problem}
              hint={t('common.passwordHint')}
            />
            {refusal !== undefined && <Notice look="bad">{refusal}</Notice>}
            <Button type="submit" look="main" busy={busy}>
              {t('links.saveAndLogIn')}
            </Button>
          </form>
        )}
        <p className={styles.other}>
          <button type="button" className={styles.switch} onClick={() => go({ page: 'home' })}>
            {link.state === 'ended' ? t('common.logIn') : t('welcome.logInInstead')}
          </button>
        </p>
      </div>
    </main>
  );
}

function leadOf({ username, first }: { readonly username: string; readonly first: boolean }): string {
  if (first) return t('links.accountReady', { username });
  return t('links.passwordLogsOut');
}
