import { useEffect, useRef, useState, type SubmitEvent } from 'react';
import type { ChatClient } from '../../../src/client/chat-client.js';
import { ClientError } from '../../../src/client/client-error.js';
import { typedUsername } from '../../../src/client/input/typed-username.js';
import { forgetRewind } from '../session/storage/stored-rewind.js';
import { useFreshServiceInfo } from '../session/service-info.js';
import { useApp } from '../session/session-context.js';
import { lazy } from '../ui/lazy/lazy-component.js';
import { Button } from '../ui/controls/button.js';
import { LazyBoundary } from '../ui/lazy/lazy-boundary.js';
import { Logo } from '../ui/icons/logo.js';
import { Notice } from '../ui/feedback/notice.js';
import { TextField } from '../ui/controls/text-field.js';
import { hasPasskeys } from '../two-factor/has-passkeys.js';
import { passwordProblem, usernameProblem } from './credential-rules.js';
import { go, useRoute } from '../navigation/route.js';
import { useBackToClose } from '../navigation/history.js';
import { t } from '../i18n/translate.js';
import styles from './welcome-page.module.css';

const OwnerNote = lazy(async () => (await import('./owner-note.js')).OwnerNote);
const ForgotPasswordLink = lazy(async () => (await import('./forgot-password-link.js')).ForgotPasswordLink);
const PasskeyLogin = lazy(async () => (await import('./passkey-login.js')).PasskeyLogin);
const ProviderButtons = lazy(async () => (await import('./provider-buttons.js')).ProviderButtons);
const RegistrationNote = lazy(async () => (await import('./registration-note.js')).RegistrationNote);

type Problems = {
  /** The server has an older history than this browser has seen. */
  readonly isSuperseded?: boolean;
  readonly username?: string | undefined;
  readonly password?: string | undefined;
  readonly form?: string;
};

/** The forms for logging in and for creating an account. */
export function WelcomePage({
  notice,
  username: first,
}: {
  readonly notice: string;
  readonly username: string;
}) {
  const app = useApp();
  const route = useRoute();
  const { name } = useFreshServiceInfo();
  const invitation = route.page === 'signup' ? route.code : '';
  const isInvited = route.page === 'join';
  const isNewcomer = invitation !== '' || (isInvited && first === '');
  const [mode, setMode] = useState<'log in' | 'sign up'>(isNewcomer ? 'sign up' : 'log in');
  const [typed, setTyped] = useState(first);
  const username = typedUsername(typed);
  const [password, setPassword] = useState('');
  const [problems, setProblems] = useState<Problems>({});
  // Changes each time a field has to be corrected.
  const [refusals, setRefusals] = useState(0);
  const [busy, setBusy] = useState(false);
  // Only owners have passwords where the organisation's provider is for everybody else.
  const [isFolded, setFolded] = useState(false);
  // The visitor can't create an account, at least without an invitation that works.
  const [isBarred, setBarred] = useState(false);
  const isNew = mode === 'sign up';
  const hasForm = !isNew || !isBarred;
  const form = useRef<HTMLFormElement>(null);
  const find = (field: string) => form.current?.querySelector<HTMLInputElement>(field);
  const focus = (field: string) => find(field)?.focus();

  useEffect(() => {
    document.title = name ?? 'Holdfast';
  }, [name]);

  // An invitation can be opened while this page is shown.
  useEffect(() => {
    if (invitation !== '') setMode('sign up');
  }, [invitation]);

  useBackToClose(isNew && !isNewcomer, () => setMode('log in'), true);

  // Moves the focus to the field to correct.
  useEffect(() => {
    const { username: wrongName, password: wrongPassword, form: refused } = problems;
    if (wrongName !== undefined) focus('[name=username]');
    else if (wrongPassword !== undefined || refused !== undefined) focus('[name=password]');
  }, [refusals]);

  const refuse = (found: Problems) => {
    setProblems(found);
    setRefusals((count) => count + 1);
  };

  /** Removes or updates the error of a field while it is corrected. */
  const correct = (field: 'username' | 'password', problem: string | undefined) => {
    const { username: forName, password: forPassword } = problems;
    const next = { username: forName, password: forPassword };
    setProblems({ ...next, [field]: next[field] === undefined ? undefined : problem });
  };

  const submit = async (event: SubmitEvent) => {
    event.preventDefault();
    const found = isNew ? check(username, password) : missing(username, password);
    refuse(found);
    // For a new account, continue with a password that is too short, because the server also checks the name.
    // Both errors are then shown together.
    if (found.username !== undefined || (found.password !== undefined && !isNew)) return;
    setBusy(true);
    try {
      const usesLink = isNew && invitation !== '';
      // A used link no longer tells its role, and on a slow network the note may not have loaded it yet.
      const isOwner = usesLink && (await makesOwner(app.createStranger(), invitation));
      await (isNew ? app.signUp({ username, password, invitation }) : app.logIn({ username, password }));
      if (usesLink) go({ page: isOwner ? 'setup' : 'home' });
    } catch (error) {
      const told: Problems = { ...found, ...explain(error) };
      // An error only refers to the value at the time of the attempt.
      refuse({
        ...told,
        username: find('[name=username]')?.value === typed ? told.username : undefined,
        password: find('[name=password]')?.value === password ? told.password : undefined,
      });
      setBusy(false);
    }
  };

  return (
    <main className={styles.page}>
      <div className={styles.card}>
        <div className={styles.head}>
          <Logo size={52} />
          {isNew && name !== undefined && <strong dir="auto">{name}</strong>}
          <h1 dir="auto">{isNew ? t('welcome.makeYourAccount') : (name ?? t('welcome.welcome'))}</h1>
          {hasForm && <p className={styles.lead}>{isNew ? t('welcome.newLead') : t('welcome.lead')}</p>}
        </div>
        {notice !== '' && <Notice>{notice}</Notice>}
        {name === undefined && !isNewcomer && (
          <LazyBoundary>
            <OwnerNote />
          </LazyBoundary>
        )}
        {isInvited && <Notice>{isNew ? t('welcome.invitedNew') : t('welcome.invited')}</Notice>}
        {isNew && (
          <div
            className={isInvited ? styles.more : styles.note}
            data-expected={invitation === '' ? t('links.everybody') : t('links.invited')}
          >
            <LazyBoundary>
              <RegistrationNote
                code={invitation}
                toGroup={isInvited}
                onLoaded={({ registration, invited }) => setBarred(registration !== 'open' && !invited)}
              />
            </LazyBoundary>
          </div>
        )}
        {hasForm && (
          <form
            ref={form}
            onSubmit={(event) => void submit(event)}
            className={styles.form}
            hidden={isFolded && !isNew}
            noValidate
          >
            <TextField
              label={t('common.username')}
              name="username"
              autoComplete="username"
              autoCapitalize="none"
              autoCorrect="off"
              spellCheck={false}
              autoFocus={username === ''}
              required
              maxLength={64}
              value={typed}
              onValue={(value) => {
                setTyped(value);
                correct('username', isNew ? usernameProblem(typedUsername(value)) : undefined);
              }}
              problem={problems.username}
              hint={isNew ? t('welcome.usernameHint') : undefined}
            />
            <TextField
              label={t('common.password')}
              name="password"
              type="password"
              autoComplete={isNew ? 'new-password' : 'current-password'}
              autoFocus={username !== ''}
              required
              value={password}
              onValue={(value) => {
                setPassword(value);
                correct('password', isNew ? passwordProblem(value) : undefined);
              }}
              problem={problems.password}
              hint={isNew ? t('common.passwordHint') : undefined}
            />
            {problems.form !== undefined && <Notice look="bad">{problems.form}</Notice>}
            {problems.isSuperseded && (
              <Button onClick={() => void forgetRewind()}>{t('lost.useAnyway')}</Button>
            )}
            <Button type="submit" look="main" busy={busy}>
              {isNew ? t('welcome.signUp') : t('common.logIn')}
            </Button>
          </form>
        )}
        {!isNew && (
          <LazyBoundary>
            <ProviderButtons
              isFolded={isFolded}
              onWays={({ passwordsForOwners }) => setFolded(passwordsForOwners)}
              onPassword={() => setFolded(false)}
            />
          </LazyBoundary>
        )}
        {!isNew && hasPasskeys() && (
          <LazyBoundary waiting={<div className={styles.later} />}>
            <PasskeyLogin />
          </LazyBoundary>
        )}
        <p className={styles.other}>
          {isNew ? t('welcome.haveAccount') : t('welcome.newHere')}{' '}
          <button
            type="button"
            className={styles.switch}
            onClick={() => {
              setMode(isNew ? 'log in' : 'sign up');
              setProblems({});
              focus(username === '' ? '[name=username]' : '[name=password]');
            }}
          >
            {isNew ? t('welcome.logInInstead') : t('welcome.makeAccount')}
          </button>
          {!isNew && (
            <span className={styles.forgot} data-expected={t('welcome.forgotten')}>
              <LazyBoundary failed={() => <span>{t('welcome.forgotten')}</span>}>
                <ForgotPasswordLink />
              </LazyBoundary>
            </span>
          )}
        </p>
      </div>
    </main>
  );
}

function check(username: string, password: string): Problems {
  const forName = usernameProblem(username);
  const forPassword = passwordProblem(password);
  return {
    ...(forName !== undefined && { username: forName }),
    ...(forPassword !== undefined && { password: forPassword }),
  };
}

function missing(username: string, password: string): Problems {
  if (username === '') return { username: t('welcome.typeUsername') };
  return password === '' ? { password: t('welcome.typePassword') } : {};
}

function explain(error: unknown): Problems {
  if (!(error instanceof ClientError)) return { form: t('common.pageFailed') };
  if (error.reason.startsWith('USERNAME_')) return { username: error.message };
  if (error.reason.startsWith('PASSWORD_') && !error.busy) return { password: error.message };
  return { form: error.message, isSuperseded: error.reason === 'SERVER_SUPERSEDED' };
}

async function makesOwner(client: ChatClient, invitation: string): Promise<boolean> {
  const { registrationOf } = await import('../../../src/client/login/anonymous-requests.js');
  return (await registrationOf(client, invitation)).makesOwner;
}
