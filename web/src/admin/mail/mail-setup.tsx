import { useEffect, useMemo, useState } from 'react';
import {
  MailServerClient,
  type MailServer,
  type MailServerState,
} from '../../../../src/client/mail/mail-server-client.js';
import { t } from '../../i18n/translate.js';
import { useStanding } from '../../session/service-role.js';
import { useSession } from '../../session/session-context.js';
import { Button } from '../../ui/controls/button.js';
import { Notice } from '../../ui/feedback/notice.js';
import { useAction } from '../../ui/feedback/use-action.js';
import { PaneLoading } from '../../ui/layout/pane-loading.js';
import form from '../../ui/styles/form.module.css';
import rows from '../../ui/styles/settings-row.module.css';
import { useConfirmation } from '../../ui/layout/use-confirmation.js';
import { MailServerForm } from './mail-server-form.js';
import styles from './mail-setup.module.css';
import { TestEmail } from './test-email.js';

type MailSetupProps = {
  /** Adds a button for going on, once there is a mail server. */
  readonly onDone?: () => void;
  /** Called when the mail server was saved or removed. */
  readonly onChange?: () => void;
};

/** Lets an owner enter the mail server, and any admin test it. */
export function MailSetup({ onDone, onChange }: MailSetupProps) {
  const { client } = useSession().session;
  const servers = useMemo(() => MailServerClient.of(client), [client]);
  const isOwner = useStanding()?.role === 'owner';
  const [state, setState] = useState<MailServerState>();
  const [isEditing, setEditing] = useState(false);
  const [wasSaved, setSaved] = useState(false);
  const { busy, problem, run } = useAction();
  const { ask, dialog } = useConfirmation();
  useEffect(() => void run(async () => setState(await servers.get())), [servers]);
  if (!state) return problem === '' ? <PaneLoading /> : <Notice look="bad">{problem}</Notice>;

  const { server, inFile, passwordMissing } = state;
  const change = async (request: Promise<void>) => {
    await request;
    setState(await servers.get());
    setEditing(false);
    setSaved(true);
    onChange?.();
  };
  const remove = () =>
    ask(
      { title: t('mailSetup.removeQuestion'), text: t('mailSetup.removeText'), yes: t('mailSetup.remove') },
      () => void run(async () => change(servers.remove())),
    );

  if (!inFile && isOwner && (isEditing || !server))
    return (
      <MailServerForm
        saved={server}
        hasPassword={!passwordMissing}
        onSave={async (next, secret) => change(servers.set(next, secret))}
        onCancel={server && (() => setEditing(false))}
      />
    );
  if (!inFile && !server) return <Notice>{t('mailSetup.askOwner')}</Notice>;
  return (
    <div className={form.form}>
      {inFile && <Notice>{t('mailSetup.inFile')}</Notice>}
      {!inFile && passwordMissing && <Notice look="warn">{t('mailSetup.passwordMissing')}</Notice>}
      {server && (
        <div className={`${rows.row} ${styles.summary}`}>
          <Summary server={server} isUsed={!inFile} />
          {isOwner && (
            <div className={form.actions}>
              {!inFile && (
                <Button disabled={busy} onClick={() => setEditing(true)}>
                  {t('mailSetup.edit')}
                </Button>
              )}
              <Button disabled={busy} onClick={remove}>
                {t('mailSetup.remove')}
              </Button>
            </div>
          )}
        </div>
      )}
      {problem !== '' && <Notice look="bad">{problem}</Notice>}
      <TestEmail autoFocus={wasSaved} hasOAuth2={!inFile && server?.tokenUrl !== undefined} />
      {onDone && (
        <div className={form.actions}>
          <Button look="main" onClick={onDone}>
            {t('mailSetup.continue')}
          </Button>
        </div>
      )}
      {dialog}
    </div>
  );
}

function Summary({ server, isUsed }: { readonly server: MailServer; readonly isUsed: boolean }) {
  const { host, port, tls, from, page } = server;
  return (
    <div className={styles.facts}>
      <p className={rows.name}>
        <bdi>{`${host.includes(':') ? `[${host}]` : host}:${port}`}</bdi>
      </p>
      {isUsed ? (
        <>
          <p className={rows.note}>{t('mailSetup.summary', { tls, from })}</p>
          <p className={rows.note}>{t('mailSetup.summaryLinks', { page })}</p>
        </>
      ) : (
        <p className={rows.note}>{t('mailSetup.unused')}</p>
      )}
    </div>
  );
}
