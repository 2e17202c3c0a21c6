import { useEffect, useState, type SubmitEvent } from 'react';
import type { LoginStep } from '../../../src/client/chat-client.js';
import type { ShowCodes, TwoFactorResponse } from '../session/app.js';
import { useApp } from '../session/session-context.js';
import { Button } from '../ui/controls/button.js';
import { Logo } from '../ui/icons/logo.js';
import { Notice } from '../ui/feedback/notice.js';
import { useAction } from '../ui/feedback/use-action.js';
import check from '../ui/styles/check.module.css';
import { t } from '../i18n/translate.js';
import page from './welcome-page.module.css';
import { CodeField } from '../two-factor/code-field.js';
import { CodeSetupForm } from '../two-factor/code-setup-form.js';
import { hasPasskeys } from '../two-factor/has-passkeys.js';
import { usePasskey } from '../two-factor/passkeys.js';
import { RecoveryCodes } from '../two-factor/recovery-codes.js';
import { usePasskeyAction } from '../two-factor/use-passkey-action.js';

/** The second step of a login: a code or a passkey, or setting them up if the service requires it. */
export function TwoFactorPage({ step }: { readonly step: LoginStep }) {
  const app = useApp();
  const [codes, setCodes] = useState<{ readonly list: readonly string[]; readonly onKept: () => void }>();
  const { ticket, username, setup } = step;
  useEffect(() => {
    document.title = t('security.oneMoreStep');
  }, []);
  const showCodes: ShowCodes = async (list) =>
    new Promise((resolve) => {
      setCodes({ list, onKept: resolve });
    });
  const answer = async (given: TwoFactorResponse) => app.answerStep({ ...given, ticket }, showCodes);
  const lead = setup ? t('security.setupLead') : t('security.stepLead', { username });
  return (
    <main className={page.page}>
      <div className={page.card}>
        <div className={page.head}>
          <Logo size={52} />
          <h1>{codes ? t('security.recoveryCodes') : t('security.oneMoreStep')}</h1>
          {!codes && <p className={page.lead}>{lead}</p>}
        </div>
        {codes && <RecoveryCodes codes={codes.list} username={username} onKept={codes.onKept} />}
        {!codes && setup && (
          <CodeSetupForm setup={setup} onCode={async (code) => answer({ setup: setup.setup, code })} />
        )}
        {!codes && !setup && <AnswerForm step={step} onAnswer={answer} />}
        {!codes && (
          <p className={page.other}>
            <button type="button" className={page.switch} onClick={() => void app.leaveStep()}>
              {t('security.startAgain')}
            </button>
            {!setup && (
              <>
                <br />
                {t('security.lostAll')}
              </>
            )}
          </p>
        )}
      </div>
    </main>
  );
}

function AnswerForm({
  step,
  onAnswer,
}: {
  readonly step: LoginStep;
  readonly onAnswer: (answer: TwoFactorResponse) => Promise<void>;
}) {
  const [code, setCode] = useState('');
  const [remember, setRemember] = useState(false);
  const action = useAction();
  const key = usePasskeyAction();
  const submit = (event: SubmitEvent) => {
    event.preventDefault();
    void action.run(async () => onAnswer({ code, remember }));
  };
  const withPasskey = async () => {
    const passkey = await usePasskey(step.passkey);
    if (passkey !== undefined) await onAnswer({ passkey, remember });
    return passkey !== undefined;
  };
  return (
    <form className={page.form} onSubmit={submit} noValidate>
      {step.passkey !== '' && hasPasskeys() && (
        <Button
          look={step.codes ? 'quiet' : 'main'}
          busy={key.busy}
          onClick={() => void key.run(withPasskey)}
        >
          {t('security.usePasskey')}
        </Button>
      )}
      {key.problem !== '' && <Notice look="warn">{key.problem}</Notice>}
      <CodeField code={code} onCode={setCode} hasApp={step.codes} problem={action.problem} />
      <label className={check.check}>
        <input type="checkbox" checked={remember} onChange={({ target }) => setRemember(target.checked)} />
        {t('security.rememberDevice')}
      </label>
      <Button type="submit" look="main" busy={action.busy} disabled={code.trim() === ''}>
        {t('common.logIn')}
      </Button>
    </form>
  );
}
