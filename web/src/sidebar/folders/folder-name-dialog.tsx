import { useState } from 'react';
import { maxFolderName } from '../../../../src/client/folders/folder-client.js';
import { t } from '../../i18n/translate.js';
import { TextField } from '../../ui/controls/text-field.js';
import { useAction } from '../../ui/feedback/use-action.js';
import { FormDialog } from '../../ui/layout/form-dialog.js';

type FolderNameDialogProps = {
  /** Missing for a new folder. */
  readonly current?: string;
  readonly onSave: (name: string) => Promise<unknown>;
  readonly onClose: () => void;
};

export function FolderNameDialog({ current, onSave, onClose }: FolderNameDialogProps) {
  const [name, setName] = useState(current ?? '');
  const { busy, problem, run } = useAction();
  const save = async () => {
    if (await run(() => onSave(name))) onClose();
  };
  return (
    <FormDialog
      title={current === undefined ? t('folders.newTitle') : t('folders.renameTitle')}
      confirm={t('common.save')}
      isReady={name.trim() !== ''}
      busy={busy}
      noValidate
      onSubmit={() => void save()}
      onClose={onClose}
    >
      <TextField
        label={t('folders.name')}
        autoComplete="off"
        autoFocus
        maxLength={maxFolderName}
        value={name}
        onValue={setName}
        problem={problem || undefined}
      />
    </FormDialog>
  );
}
