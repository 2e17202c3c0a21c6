import type { ContactMethod, Contacts } from '../../../src/client/rpc/contact-client.js';
import { t } from '../i18n/translate.js';
import { Button } from '../ui/controls/button.js';
import { Notice } from '../ui/feedback/notice.js';
import { useAction } from '../ui/feedback/use-action.js';
import { Dialog } from '../ui/layout/dialog.js';
import form from '../ui/styles/form.module.css';
import { AddForm } from './add-form.js';
import { CodeForm } from './code-form.js';
import { leftToRight, methodName } from './contact-text.js';
import { ManualLink } from './manual-link.js';
import type { ChangeContacts } from './use-contacts.js';

type SetupDialogProps = {
  readonly contacts: Contacts;
  readonly change: ChangeContacts;
  /** Undefined until the method has been added. */
  readonly id: string | undefined;
  readonly onAdded: (id: string) => void;
  /** Throws ClientError. */
  readonly onTest: (id: string) => Promise<void>;
  readonly onClose: () => void;
};

type StepProps = SetupDialogProps & { readonly method: ContactMethod };

/** Adds a method, verifies it, and offers a test. The method's state decides the step, so that people can come back later. */
export function SetupDialog(props: SetupDialogProps) {
  const method = props.contacts.methods.find(({ id }) => id === props.id);
  return (
    <Dialog title={method ? methodName(method) : t('contact.add')} onClose={props.onClose}>
      {!method && <AddForm {...props} />}
      {method?.state === 'unverified' && <CodeForm {...props} method={method} />}
      {method && method.state !== 'unverified' && <TestOffer {...props} method={method} />}
    </Dialog>
  );
}

function TestOffer({ method: { id, kind }, contacts, onTest, onClose }: StepProps) {
  const { busy, problem, run } = useAction();
  const test = async () => {
    await onTest(id);
    onClose();
  };
  return (
    <>
      <Notice look="good">{t('contact.verified')}</Notice>
      <p>
        {kind === 'sms' || kind === 'voice'
          ? t('contact.silent.phone', { number: leftToRight(contacts.phoneNumber) })
          : t(`contact.silent.${kind}`)}{' '}
        <ManualLink page="docs/user/silent-mode.md">{t('contact.silentLink')}</ManualLink>
      </p>
      <p>{t('contact.testAdvice')}</p>
      {problem !== '' && <Notice look="bad">{problem}</Notice>}
      <div className={form.actions}>
        <Button onClick={onClose}>{t('contact.later')}</Button>
        <Button look="main" busy={busy} autoFocus onClick={() => void run(test)}>
          {t('contact.sendTest')}
        </Button>
      </div>
    </>
  );
}
