import { useEffect, useState, useSyncExternalStore, type SubmitEvent } from 'react';
import { SecurityClient, type ProofWays } from '../../../src/client/rpc/security-client.js';
import { useSession } from '../session/session-context.js';
import { Button } from '../ui/controls/button.js';
import { Dialog } from '../ui/layout/dialog.js';
import { Notice } from '../ui/feedback/notice.js';
import { PaneLoading } from '../ui/layout/pane-loading.js';
import { TextField } from '../ui/controls/text-field.js';
import { useAction } from '../ui/feedback/use-action.js';
import { t } from '../i18n/translate.js';
import form from '../ui/styles/form.module.css';
import { CodeField } from './code-field.js';
import { hasPasskeys } from './has-passkeys.js';
import { usePasskey } from './passkeys.js';
import { proofRequest } from '../session/reauthentication.js';
import { usePasskeyAction } from './use-passkey-action.js';

/** Asks again who is there, whenever a sensitive change needs it. */
export function ReauthenticationDialog() {
  const { current } = useSyncExternalStore(proofRequest.subscribe, proofRequest.getSnapshot);
  if (!current) return null;
  return (
    <Dialog
      title={t('security.proofTitle')}
      description={t('security.proofLead')}
      onClose={() => current(false)}
    >
      <ProofForm onProven={() => current(true)} />
    </Dialog>
  );
}

function ProofForm({ onProven }: { readonly onProven: () => void }) {
  const { session, saved } = useSession();
  const [calls] = useState(() => SecurityClient.of(session.client));
  const [ways, setWays] = useState<ProofWays>();
  const [text, setText] = useState('');
  const action = useAction();
  const key = usePasskeyAction();
  const { run } = action;
  useEffect(() => {
    void run(async () => setWays(await calls.startProof(location.hostname)));
    // Only once: `run` changes with each render.
  }, [calls]);
  if (!ways) return action.problem === '' ? <PaneLoading /> : <Notice look="bad">{action.problem}</Notice>;
  if (ways.loginOnly) return <Notice look="warn">{t('security.logInAgain')}</Notice>;

  const submit = (event: SubmitEvent) => {
    event.preventDefault();
    void action.run(async () => {
      await calls.prove(ways.password ? { password: text } : { code: text });
      onProven();
    });
  };
  const withPasskey = async () => {
    const passkey = await usePasskey(ways.passkey);
    if (passkey !== undefined) {
      await calls.prove({ passkey });
      onProven();
    }
    return passkey !== undefined;
  };
  return (
    <form className={form.form} onSubmit={submit} noValidate>
      {ways.passkey !== '' && hasPasskeys() && (
        <Button busy={key.busy} onClick={() => void key.run(withPasskey)}>
          {t('security.usePasskey')}
        </Button>
      )}
      {key.problem !== '' && <Notice look="warn">{key.problem}</Notice>}
      {ways.password ? (
        <>
          <input type="text" name="username" autoComplete="username" value={saved.username} readOnly hidden />
          <TextField
            label={t('common.password')}
            type="password"
            autoComplete="current-password"
            autoFocus
            value={text}
            onValue={setText}
            problem={action.problem === '' ? undefined : action.problem}
          />
        </>
      ) : (
        <CodeField code={text} onCode={setText} hasApp={ways.codes} problem={action.problem} />
      )}
      <div className={form.actions}>
        <Button type="submit" look="main" busy={action.busy} disabled={text.trim() === ''}>
          {t('security.confirm')}
        </Button>
      </div>
    </form>
  );
}
