import { useState } from 'react';
import type { ServiceRole } from '../../../src/client/types.js';
import { RadioGroup } from '../ui/controls/radio-group.js';
import { t } from '../i18n/translate.js';
import { FormDialog } from '../ui/layout/form-dialog.js';
import { TextField } from '../ui/controls/text-field.js';
import { forNames } from '../ui/input/typing.js';
import { useAction } from '../ui/feedback/use-action.js';
import { LinkDialog, type ShownLink } from './link-dialog.js';
import { useAdmin } from './use-admin.js';

type NewAccountDialogProps = { readonly isOwner: boolean; readonly onClose: () => void };

const usual: readonly ServiceRole[] = ['member', 'guest'];

/** Creates an account. Its owner chooses a password with a link. */
export function NewAccountDialog({ isOwner, onClose }: NewAccountDialogProps) {
  const admin = useAdmin();
  const [username, setUsername] = useState('');
  const [displayName, setDisplayName] = useState('');
  const [role, setRole] = useState<ServiceRole>('member');
  const [made, setMade] = useState<ShownLink>();
  const { busy, problem, run } = useAction();
  const create = () =>
    run(async () => {
      const account = await admin.createAccount({ username: username.trim(), displayName, role });
      setMade({ username: account.username, ...(await admin.createResetLink(account.username)) });
    });
  const roles: readonly ServiceRole[] = isOwner ? [...usual, 'administrator'] : usual;
  if (made) return <LinkDialog shown={made} onClose={onClose} />;
  return (
    <FormDialog
      title={t('admin.newAccount')}
      description={t('admin.newAccountText')}
      confirm={t('common.create')}
      isReady={username.trim() !== ''}
      busy={busy}
      problem={problem}
      onSubmit={() => void create()}
      onClose={onClose}
    >
      <TextField
        label={t('common.username')}
        {...forNames}
        required
        autoFocus
        value={username}
        onValue={setUsername}
      />
      <TextField
        label={t('common.name')}
        value={displayName}
        onValue={setDisplayName}
        hint={t('admin.nameHint')}
      />
      <RadioGroup
        label={t('admin.role')}
        value={role}
        options={roles.map((one) => [one, t(`admin.roles.${one}`)])}
        onValue={setRole}
      />
    </FormDialog>
  );
}
