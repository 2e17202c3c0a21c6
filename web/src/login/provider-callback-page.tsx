import { useEffect, useRef, useState, type ReactNode, type SubmitEvent } from 'react';
import { SignInClient, type Newcomer } from '../../../src/client/login/sign-in-client.js';
import { typedUsername } from '../../../src/client/input/typed-username.js';
import { takeTicket, type ProviderTicket } from './provider-ticket.js';
import { useApp } from '../session/session-context.js';
import { Button } from '../ui/controls/button.js';
import { Logo } from '../ui/icons/logo.js';
import { Notice } from '../ui/feedback/notice.js';
import { PaneLoading } from '../ui/layout/pane-loading.js';
import { go } from '../navigation/route.js';
import { TextField } from '../ui/controls/text-field.js';
import { useAction } from '../ui/feedback/use-action.js';
import { t } from '../i18n/translate.js';
import { usernameProblem } from './credential-rules.js';
import styles from './welcome-page.module.css';

/** Where a provider sends the browser back to. Logs in, and asks people who are new if their username is taken. */
export function ProviderCallbackPage({ code }: { readonly code: string }) {
  const app = useApp();
  const [calls] = useState(() => SignInClient.of(app.createStranger()));
  const ticket = useRef<ProviderTicket>(undefined);
  const [taken, setTaken] = useState<string>();
  const [isLost, setLost] = useState(false);
  const { busy, problem, run } = useAction();

  const finish = async (newcomer?: Newcomer) => {
    const proof = { ticket: ticket.current?.ticket ?? '', code, invitation: ticket.current?.invitation };
    const result = await calls.finish(proof, app.device, newcomer);
    if (result.state === 'taken') setTaken(result.username);
    if (result.state !== 'done') return;
    go({ page: 'home' });
    await app.take(result.saved);
  };
  useEffect(() => {
    // React may run this twice.
    if (ticket.current) return;
    ticket.current = takeTicket();
    if (ticket.current) void run(async () => finish());
    else setLost(true);
  }, []);

  const isAsking = taken !== undefined;
  return (
    <main className={styles.page}>
      <div className={styles.card}>
        <div className={styles.head}>
          <Logo size={52} />
          <h1>{isAsking ? t('outside.newHere') : t('outside.signingIn')}</h1>
          {isAsking && (
            <p className={styles.lead}>
              {t('outside.taken', { hasUsername: taken !== '', username: taken })}
            </p>
          )}
        </div>
        {busy && !isAsking && <PaneLoading />}
        {isLost && <Notice look="warn">{t('outside.begunElsewhere')}</Notice>}
        {problem !== '' && <Notice look="bad">{problem}</Notice>}
        {isAsking && (
          <NewcomerForms
            taken={taken}
            busy={busy}
            onChosen={(newcomer) => void run(async () => finish(newcomer))}
          />
        )}
        {!busy && (
          <p className={styles.other}>
            <button type="button" className={styles.switch} onClick={() => go({ page: 'home' })}>
              {t('common.logIn')}
            </button>
          </p>
        )}
      </div>
    </main>
  );
}

/** For a person who is new to the provider, and may have an account here. `taken`: its username, or somebody else's. */
function NewcomerForms({
  taken,
  busy,
  onChosen,
}: {
  readonly taken: string;
  readonly busy: boolean;
  readonly onChosen: (newcomer: Newcomer) => void;
}) {
  const [isMine, setMine] = useState<boolean>();
  const [username, setUsername] = useState('');
  const [known, setKnown] = useState(taken);
  const [password, setPassword] = useState('');
  const [problem, setProblem] = useState<string>();
  const form = (submit: () => void, button: string, field: ReactNode) => (
    <form
      className={styles.form}
      noValidate
      onSubmit={(event: SubmitEvent) => {
        event.preventDefault();
        submit();
      }}
    >
      {field}
      <Button type="submit" look="main" busy={busy}>
        {button}
      </Button>
    </form>
  );
  if (isMine === undefined) {
    return (
      <div className={styles.form}>
        <Button onClick={() => setMine(true)}>{t('outside.isMine')}</Button>
        <Button onClick={() => setMine(false)}>{t('outside.isNotMine')}</Button>
      </div>
    );
  }
  if (isMine) {
    const existing = { username: typedUsername(known), password };
    const field = (
      <>
        <TextField
          label={t('common.username')}
          autoComplete="username"
          autoCapitalize="none"
          spellCheck={false}
          value={known}
          onValue={setKnown}
        />
        <TextField
          label={t('outside.yourPassword')}
          type="password"
          autoComplete="current-password"
          autoFocus
          value={password}
          onValue={setPassword}
        />
      </>
    );
    return form(() => onChosen({ existing }), t('outside.connect'), field);
  }
  const create = () => {
    const found = usernameProblem(typedUsername(username));
    setProblem(found);
    if (found === undefined) onChosen({ username: typedUsername(username) });
  };
  const field = (
    <TextField
      label={t('outside.chooseAnother')}
      autoComplete="username"
      autoCapitalize="none"
      spellCheck={false}
      autoFocus
      value={username}
      onValue={setUsername}
      problem={problem}
    />
  );
  return form(create, t('outside.create'), field);
}
