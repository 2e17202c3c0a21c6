import { useState } from 'react';
import type { ReactNode, SubmitEvent } from 'react';
import { ContactClient } from '../../../src/client/rpc/contact-client.js';
import type { ContactMethod, Contacts } from '../../../src/client/rpc/contact-client.js';
import { t } from '../i18n/translate.js';
import { useSession } from '../session/session-context.js';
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
  method: { id, kind, address },
  contacts,
  change,
  onVerified,
  children,
}: CodeFormProps) {
  const { client } = useSession().session;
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
  const sendCode = async () => setResent(await resend.run(async () => ContactClient.of(client).sendCode(id)));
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
      {isResent && <Notice>{t('contact.resent')}</Notice>}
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
