import { useState, type ReactNode, type SubmitEvent } from 'react';
import type { ContactClient, ContactMethod, Contacts } from '../../../src/client/rpc/contact-client.js';
import { t } from '../i18n/translate.js';
import { Button } from '../ui/controls/button.js';
import { TextField } from '../ui/controls/text-field.js';
import { Notice } from '../ui/feedback/notice.js';
import { useAction } from '../ui/feedback/use-action.js';
import form from '../ui/styles/form.module.css';
import { NtfyTopic } from './ntfy-topic.js';
import type { ChangeContacts } from './use-contacts.js';

type CodeFormProps = {
  readonly method: ContactMethod;
  readonly contacts: Contacts;
  readonly change: ChangeContacts;
  readonly onVerified?: () => void;
  /** More buttons. */
  readonly children?: ReactNode;
};

/** Verifies a method with the code that was sent to it. */
export function CodeForm({
  method: { id, kind, address, lastTest },
  contacts,
  change,
  onVerified,
  children,
}: CodeFormProps) {
  const [code, setCode] = useState('');
  const [isResent, setResent] = useState(false);
  const verify = useAction();
  const resend = useAction();
  const submit = (event: SubmitEvent) => {
    event.preventDefault();
    setResent(false);
    void verify.run(async () => {
      await change(async (calls) => calls.verify(id, code));
      onVerified?.();
    });
  };
  const sendAndLoad = async (calls: ContactClient) => {
    await calls.sendCode(id);
    return calls.get();
  };
  const sendCode = async () => setResent(await resend.run(async () => change(sendAndLoad)));
  return (
    <form className={form.form} onSubmit={submit} noValidate>
      {kind === 'ntfy' && (
        <>
          <p>{t('contact.ntfySubscribe')}</p>
          <NtfyTopic server={contacts.ntfyUrl} topic={address} />
        </>
      )}
      <TextField
        label={t('contact.codeLabel')}
        inputMode="numeric"
        autoComplete="one-time-code"
        // A phone's keyboard would cover the topic.
        autoFocus={kind !== 'ntfy'}
        value={code}
        onValue={setCode}
        hint={t(`contact.codeHint.${kind}`)}
        problem={verify.problem === '' || isResent ? undefined : verify.problem}
      />
      {lastTest && <Notice look="bad">{t('contact.codeUndelivered')}</Notice>}
      {isResent && !lastTest && <Notice>{t('contact.resent')}</Notice>}
      {resend.problem !== '' && <Notice look="bad">{resend.problem}</Notice>}
      <div className={form.actions}>
        {children}
        <Button busy={resend.busy} onClick={() => void sendCode()}>
          {t('contact.resend')}
        </Button>
        <Button type="submit" look="main" busy={verify.busy} disabled={code.trim() === ''}>
          {t('contact.verify')}
        </Button>
      </div>
    </form>
  );
}
