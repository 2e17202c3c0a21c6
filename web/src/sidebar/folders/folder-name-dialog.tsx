import { useState } from 'react';
import type { SubmitEvent } from 'react';
import { maxFolderName } from '../../../../src/client/folders/folder-client.js';
import { t } from '../../i18n/translate.js';
import { Button } from '../../ui/controls/button.js';
import { TextField } from '../../ui/controls/text-field.js';
import { useAction } from '../../ui/feedback/use-action.js';
import { Dialog } from '../../ui/layout/dialog.js';
import form from '../../ui/styles/form.module.css';

type FolderNameDialogProps = {
  /** Missing for a new folder. */
  readonly current?: string;
  readonly onSave: (name: string) => Promise<unknown>;
  readonly onClose: () => void;
};

export function FolderNameDialog({ current, onSave, onClose }: FolderNameDialogProps) {
  const [name, setName] = useState(current ?? '');
  const { busy, problem, run } = useAction();
  const save = async (event: SubmitEvent) => {
    event.preventDefault();
    if (await run(() => onSave(name))) onClose();
  };
  return (
    <Dialog
      title={current === undefined ? t('folders.newTitle') : t('folders.renameTitle')}
      onClose={onClose}
    >
      <form className={form.form} onSubmit={(event) => void save(event)} noValidate>
        <TextField
          label={t('folders.name')}
          autoComplete="off"
          autoFocus
          maxLength={maxFolderName}
          value={name}
          onValue={setName}
          problem={problem || undefined}
        />
        <div className={form.actions}>
          <Button onClick={onClose}>{t('common.cancel')}</Button>
          <Button type="submit" look="main" busy={busy} disabled={name.trim() === ''}>
            {t('common.save')}
          </Button>
        </div>
      </form>
    </Dialog>
  );
}
