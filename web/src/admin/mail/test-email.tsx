import { useState, type SubmitEvent } from 'react';
import { mailProblems } from '../../../../src/client/mail/mail-server-client.js';
import { t } from '../../i18n/translate.js';
import { Button } from '../../ui/controls/button.js';
import { TextField } from '../../ui/controls/text-field.js';
import { Notice } from '../../ui/feedback/notice.js';
import { useAction } from '../../ui/feedback/use-action.js';
import { useAdmin } from '../use-admin.js';
import styles from './mail-setup.module.css';

type TestEmailProps = { readonly autoFocus: boolean; readonly hasOAuth2: boolean };

type Result = {
  readonly address: string;
  readonly sent: boolean;
  readonly answer: string;
  readonly problem: string;
};

/** Sends a test email, and explains the mail server's response. */
export function TestEmail({ autoFocus, hasOAuth2 }: TestEmailProps) {
  const admin = useAdmin();
  const [address, setAddress] = useState('');
  const [result, setResult] = useState<Result>();
  const { busy, problem, run } = useAction();
  const submit = (event: SubmitEvent) => {
    event.preventDefault();
    setResult(undefined);
    void run(async () => setResult({ address, ...(await admin.sendTestMail(address)) }));
  };
  return (
    <>
      <form className={styles.test} onSubmit={submit}>
        <TextField
          label={t('mailSetup.testAddress')}
          type="email"
          autoComplete="email"
          autoFocus={autoFocus}
          required
          value={address}
          onValue={setAddress}
        />
        <Button type="submit" busy={busy}>
          {t('mailSetup.test')}
        </Button>
      </form>
      {problem !== '' && <Notice look="bad">{problem}</Notice>}
      {result && (
        <Notice look={result.sent ? 'good' : 'bad'}>
          <p>{explain(result, hasOAuth2)}</p>
          <p className={styles.response}>{t('mailSetup.response', { text: result.answer })}</p>
        </Notice>
      )}
    </>
  );
}

function explain({ address, sent, problem }: Result, hasOAuth2: boolean): string {
  if (sent) return t('mailSetup.sent', { address });
  if (problem === 'login' && hasOAuth2) return t('mailSetup.problems.oauth2');
  return t(`mailSetup.problems.${mailProblems.find((one) => one === problem) ?? 'other'}`);
}
