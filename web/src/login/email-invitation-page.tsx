import { useCallback, useMemo, useState, type ReactNode } from 'react';
import { ClientError, hasReason } from '../../../src/client/client-error.js';
import { typedUsername } from '../../../src/client/input/typed-username.js';
import { InvitationClient, type OpenedInvitation } from '../../../src/client/mail/invitation-client.js';
import { LastDeviceWarning } from '../encryption/last-device-warning.js';
import { t } from '../i18n/translate.js';
import { go, readdress } from '../navigation/route.js';
import { useFreshServiceInfo } from '../session/service-info.js';
import { useApp } from '../session/session-context.js';
import { Button } from '../ui/controls/button.js';
import { TextField } from '../ui/controls/text-field.js';
import { Notice } from '../ui/feedback/notice.js';
import { useAction } from '../ui/feedback/use-action.js';
import { useLoaded } from '../ui/feedback/use-loaded.js';
import { Logo } from '../ui/icons/logo.js';
import { forNames } from '../ui/input/typing.js';
import { PaneLoading } from '../ui/layout/pane-loading.js';
import { passwordProblem, usernameProblem } from './credential-rules.js';
import { ProviderButtons } from './provider-buttons.js';
import styles from './welcome-page.module.css';

type EmailInvitationPageProps = {
  readonly code: string;
  /** The username of whoever is signed in here. */
  readonly signedInAs?: string | undefined;
};

/** Where the link in an invitation email leads. Nothing changes until the person submits the form. */
export function EmailInvitationPage({ code, signedInAs }: EmailInvitationPageProps) {
  const app = useApp();
  const { name: workspace } = useFreshServiceInfo();
  const client = useMemo(() => InvitationClient.of(app.createStranger()), [app]);
  const [attempt, setAttempt] = useState(0);
  const load = useCallback(
    async (signal: AbortSignal) =>
      client.look(code, { signal }).catch((error: unknown) => {
        if (hasReason(error, 'EMAIL_INVITATION_ENDED')) return error.message;
        throw error;
      }),
    [client, code, attempt],
  );
  const { value, problem } = useLoaded(load);
  const leaving = useAction();
  const invitation = typeof value === 'object' ? value : undefined;
  const title = workspace === undefined ? t('invite.joinUnnamed') : t('invite.join', { workspace });
  const signOut = async () => {
    await app.logOut();
    readdress({ page: 'invitation', code });
  };
  return (
    <main className={styles.page}>
      <div className={styles.card}>
        <div className={styles.head}>
          <Logo size={52} />
          <h1 dir="auto">{typeof value === 'string' ? t('links.linkEnded') : title}</h1>
          {invitation && <p className={styles.lead}>{leadOf(invitation)}</p>}
        </div>
        {value === undefined && problem === '' && <PaneLoading />}
        {typeof value === 'string' && <Notice look="warn">{value}</Notice>}
        {(problem || leaving.problem) !== '' && <Notice look="bad">{problem || leaving.problem}</Notice>}
        {problem !== '' && <Button onClick={() => setAttempt(attempt + 1)}>{t('common.tryAgain')}</Button>}
        {invitation && signedInAs !== undefined && (
          <>
            <Notice>{t('invite.signedIn', { username: signedInAs })}</Notice>
            <LastDeviceWarning />
            <Button look="main" busy={leaving.busy} onClick={() => void leaving.run(signOut)}>
              {t('common.logOut')}
            </Button>
          </>
        )}
        {invitation && signedInAs === undefined && (
          <>
            {invitation.passwordAllowed && (
              <AccountForm client={client} code={code} invitation={invitation} />
            )}
            <ProviderButtons invitation={code} />
          </>
        )}
        <p className={styles.other}>
          <button type="button" className={styles.switch} onClick={() => go({ page: 'home' })}>
            {signedInAs === undefined ? t('welcome.logInInstead') : t('invite.stay')}
          </button>
        </p>
      </div>
    </main>
  );
}

function leadOf({ inviter, address, claims, passwordAllowed }: OpenedInvitation): string {
  const invited =
    inviter === '' ? t('invite.invitedFor', { address }) : t('invite.invitedBy', { inviter, address });
  return claims && passwordAllowed ? `${invited} ${t('invite.accountReady')}` : invited;
}

type AccountFormProps = {
  readonly client: InvitationClient;
  readonly code: string;
  readonly invitation: OpenedInvitation;
};

function AccountForm({ client, code, invitation }: AccountFormProps): ReactNode {
  const app = useApp();
  const { claims } = invitation;
  const [displayName, setDisplayName] = useState(invitation.name);
  const [typed, setTyped] = useState(invitation.username);
  const [password, setPassword] = useState('');
  const [problems, setProblems] = useState<{ username?: string | undefined; password?: string | undefined }>(
    {},
  );
  const { busy, problem, run } = useAction();
  const submit = async () => {
    const username = typedUsername(typed);
    const found = {
      username: claims ? undefined : usernameProblem(username),
      password: passwordProblem(password),
    };
    setProblems(found);
    if (found.username !== undefined || found.password !== undefined) return;
    try {
      await client.accept({ code, password, username, displayName });
    } catch (error) {
      if (!(error instanceof ClientError) || !error.reason.startsWith('USERNAME_')) throw error;
      setProblems({ username: error.message });
      return;
    }
    // The link is used up. If signing in fails or needs a second step, the usual pages take over.
    readdress({ page: 'home' });
    await app.logIn({ username, password });
  };
  return (
    <form
      className={styles.form}
      noValidate
      onSubmit={(event) => {
        event.preventDefault();
        void run(submit);
      }}
    >
      {!claims && (
        <TextField
          label={t('invite.yourName')}
          autoComplete="name"
          dir="auto"
          value={displayName}
          onValue={setDisplayName}
        />
      )}
      <TextField
        label={t('common.username')}
        name="username"
        {...forNames}
        autoComplete="username"
        readOnly={claims}
        value={typed}
        onValue={(value) => {
          setTyped(value);
          setProblems({ ...problems, username: undefined });
        }}
        problem={problems.username}
        hint={claims ? undefined : t('welcome.usernameHint')}
      />
      <TextField
        label={t('common.password')}
        name="password"
        type="password"
        autoComplete="new-password"
        autoFocus={claims || invitation.name !== ''}
        value={password}
        onValue={(value) => {
          setPassword(value);
          if (problems.password !== undefined) setProblems({ ...problems, password: passwordProblem(value) });
        }}
        problem={problems.password}
        hint={t('common.passwordHint')}
      />
      {problem !== '' && <Notice look="bad">{problem}</Notice>}
      <Button type="submit" look="main" busy={busy}>
        {t('invite.accept')}
      </Button>
    </form>
  );
}
