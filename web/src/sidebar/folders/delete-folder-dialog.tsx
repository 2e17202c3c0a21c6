import { FolderClient, type Folder } from '../../../../src/client/folders/folder-client.js';
import { t } from '../../i18n/translate.js';
import { useSession } from '../../session/session-context.js';
import { Button } from '../../ui/controls/button.js';
import { attempt } from '../../ui/feedback/attempt.js';
import { Dialog } from '../../ui/layout/dialog.js';
import choice from '../../ui/styles/choice.module.css';

type DeleteFolderDialogProps = { readonly folder: Folder; readonly onClose: () => void };

export function DeleteFolderDialog({ folder: { id, name }, onClose }: DeleteFolderDialogProps) {
  const { client } = useSession().session;
  const remove = () => {
    onClose();
    // The heading takes the focus with it.
    const refocus = () => {
      const next = document.querySelector<HTMLElement>('[data-conversation] a');
      (next ?? document.querySelector<HTMLElement>('[data-side-list] a'))?.focus({ preventScroll: true });
    };
    void attempt(FolderClient.of(client).delete(id).then(refocus));
  };
  return (
    <Dialog
      title={t('folders.deleteQuestion', { name })}
      description={t('folders.deleteText')}
      onClose={onClose}
    >
      <div className={choice.choice}>
        <Button onClick={onClose}>{t('common.cancel')}</Button>
        <Button look="danger" onClick={remove}>
          {t('common.delete')}
        </Button>
      </div>
    </Dialog>
  );
}
