import { useCallback, useState } from 'react';
import { AdminClient } from '../../../src/client/rpc/admin-client.js';
import { registrationOf, type RegistrationState } from '../../../src/client/login/anonymous-requests.js';
import { t } from '../i18n/translate.js';
import styles from '../groups/join-page.module.css';
import { Standing } from '../session/service-role.js';
import { useApp, useSession } from '../session/session-context.js';
import { Button } from '../ui/controls/button.js';
import { Notice } from '../ui/feedback/notice.js';
import { PaneHeader } from '../ui/layout/pane-header.js';
import { PaneLoading } from '../ui/layout/pane-loading.js';
import { go } from '../navigation/route.js';
import { useAction } from '../ui/feedback/use-action.js';
import { useLoaded } from '../ui/feedback/use-loaded.js';

/** Opened by an invitation to the service if somebody already has an account, for example its first owner. */
export function AcceptInvitationPage({ code }: { readonly code: string }) {
  const app = useApp();
  const open = useSession();
  const { client } = open.session;
  const { busy, problem, run } = useAction();
  const [done, setDone] = useState(false);
  const [isGuided, setGuided] = useState(false);
  const load = useCallback(
    async (signal: AbortSignal) => registrationOf(client, code, { signal }),
    [client, code],
  );
  const { value: state, problem: unread } = useLoaded<RegistrationState>(load);
  const accept = () =>
    run(async () => {
      await AdminClient.of(client).accept(code);
      await Standing.of(open).refresh();
      setDone(true);
      // Without a response, the sidebar still leads to the guided setup.
      const setup = await AdminClient.of(client)
        .setup()
        .catch(() => undefined);
      setGuided(setup?.completedSteps !== undefined);
    });
  const signOut = () =>
    run(async () => {
      await app.logOut();
      go({ page: 'signup', code });
    });
  // An empty server ends no sessions, because its data may only be missing.
  const isEmpty = state?.awaitsOwner === true;
  const offers = state?.makesOwner === true && !done && !isEmpty;
  const home = () => go({ page: 'home' });
  return (
    <div className={styles.page}>
      <PaneHeader title={t('links.invitation')} />
      {!state && unread === '' && <PaneLoading />}
      {unread !== '' && <Notice look="bad">{unread}</Notice>}
      {state && (
        <div className={styles.question}>
          <h2 className={styles.title}>{done ? t('links.nowOwner') : titleOf(state)}</h2>
          <p className={styles.text}>{done ? t('links.nowOwnerText') : textOf(state)}</p>
          {problem !== '' && <Notice look="bad">{problem}</Notice>}
          <div className={styles.choice}>
            <Button onClick={home}>
              {offers || isEmpty ? t('forms.notNow') : t('links.toConversations')}
            </Button>
            {isEmpty && (
              <Button look="main" busy={busy} onClick={() => void signOut()}>
                {t('common.logOut')}
              </Button>
            )}
            {offers && (
              <Button look="main" busy={busy} onClick={() => void accept()}>
                {t('links.becomeOwner')}
              </Button>
            )}
            {isGuided && (
              <Button look="main" onClick={() => go({ page: 'setup' })}>
                {t('setup.title')}
              </Button>
            )}
            {done && !busy && !isGuided && (
              <Button look="main" onClick={() => go({ page: 'admin', part: 'accounts' })}>
                {t('links.openAdministration')}
              </Button>
            )}
          </div>
        </div>
      )}
    </div>
  );
}

function titleOf({ awaitsOwner, makesOwner, invited }: RegistrationState): string {
  if (awaitsOwner) return t('links.noAccounts');
  if (makesOwner) return t('links.runQuestion');
  return invited ? t('links.hasAccount') : t('links.linkEnded');
}

function textOf({ awaitsOwner, makesOwner, invited }: RegistrationState): string {
  if (awaitsOwner) return t('links.noAccountsText');
  if (makesOwner) return t('links.runText');
  return invited ? t('links.hasAccountText') : t('links.endedText');
}
