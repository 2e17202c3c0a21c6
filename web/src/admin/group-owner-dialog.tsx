import { useState } from 'react';
import type { ManagedGroup } from '../../../src/client/types.js';
import { t } from '../i18n/translate.js';
import { PersonField } from '../people/person-field.js';
import { useAction } from '../ui/feedback/use-action.js';
import { FormDialog } from '../ui/layout/form-dialog.js';
import { useAdmin } from './use-admin.js';

type GroupOwnerDialogProps = { readonly group: ManagedGroup; readonly onClose: () => void };

/** Asks who is to own an orphaned group. It proposes nobody, because a private group's members are private too. */
export function GroupOwnerDialog({ group: { id, title, open }, onClose }: GroupOwnerDialogProps) {
  const admin = useAdmin();
  const [typed, setTyped] = useState('');
  const username = typed.trim().replace(/^@/, '');
  const { busy, problem, run } = useAction();
  const save = async () => {
    if (await run(() => admin.assignGroupOwner({ conversationId: id }, username))) onClose();
  };
  return (
    <FormDialog
      title={t('admin.ownerOf', { title })}
      description={open ? t('admin.ownerOfOpen') : t('admin.ownerOfPrivate')}
      confirm={t('common.save')}
      isReady={username !== ''}
      busy={busy}
      problem={problem}
      noValidate
      onSubmit={() => void save()}
      onClose={onClose}
    >
      <PersonField label={t('admin.newOwner')} value={typed} onValue={setTyped} />
    </FormDialog>
  );
}
