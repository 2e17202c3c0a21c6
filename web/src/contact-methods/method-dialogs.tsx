import { useState } from 'react';
import type { ContactMethod, Contacts } from '../../../src/client/rpc/contact-client.js';
import { t } from '../i18n/translate.js';
import { Button } from '../ui/controls/button.js';
import { announce } from '../ui/feedback/announcer.js';
import { Notice } from '../ui/feedback/notice.js';
import { useAction } from '../ui/feedback/use-action.js';
import { Dialog } from '../ui/layout/dialog.js';
import { FormDialog } from '../ui/layout/form-dialog.js';
import form from '../ui/styles/form.module.css';
import { methodName, reachText } from './contact-text.js';
import { DelayChoice } from './delay-choice.js';
import { NtfyTopic } from './ntfy-topic.js';
import type { ChangeContacts } from './use-contacts.js';

type MethodDialogProps = {
  readonly method: ContactMethod;
  readonly contacts: Contacts;
  readonly change: ChangeContacts;
  readonly onClose: () => void;
};

export function DelayDialog({ method, change, onClose }: MethodDialogProps) {
  const [delaySeconds, setDelay] = useState(method.delaySeconds);
  const { busy, problem, run } = useAction();
  const save = async () => {
    await change(async (calls) => calls.update({ delays: [{ id: method.id, delaySeconds }] }));
    onClose();
  };
  return (
    <FormDialog
      title={methodName(method)}
      confirm={t('common.save')}
      busy={busy}
      problem={problem}
      onSubmit={() => void run(save)}
      onClose={onClose}
    >
      <DelayChoice value={delaySeconds} onValue={setDelay} />
    </FormDialog>
  );
}

/** For a new phone. */
export function TopicDialog({ method, contacts, onClose }: MethodDialogProps) {
  return (
    <Dialog title={methodName(method)} description={t('contact.ntfySubscribe')} onClose={onClose}>
      <NtfyTopic server={contacts.ntfyUrl} topic={method.address} />
    </Dialog>
  );
}

/** Says how the user is reached without the method. */
export function RemoveDialog({ method, contacts, change, onClose }: MethodDialogProps) {
  const { busy, problem, run } = useAction();
  const rest = { ...contacts, methods: contacts.methods.filter(({ id }) => id !== method.id) };
  const name = methodName(method);
  const remove = async () => {
    await change(async (calls) => {
      await calls.remove(method.id);
      return rest;
    });
    announce(t('contact.removed', { name }));
  };
  return (
    <Dialog
      title={t('contact.removeTitle', { name })}
      description={t('contact.removeText', { reach: reachText(rest) })}
      onClose={onClose}
    >
      {problem !== '' && <Notice look="bad">{problem}</Notice>}
      <div className={form.actions}>
        <Button onClick={onClose}>{t('common.cancel')}</Button>
        <Button look="danger" busy={busy} onClick={() => void run(remove)}>
          {t('security.remove')}
        </Button>
      </div>
    </Dialog>
  );
}
