import { PersonalClient } from '../../../src/client/rpc/personal-client.js';
import { t } from '../i18n/translate.js';
import { useSession } from '../session/session-context.js';
import { Button } from '../ui/controls/button.js';
import { Notice } from '../ui/feedback/notice.js';
import { useAction } from '../ui/feedback/use-action.js';
import { Dialog } from '../ui/layout/dialog.js';
import choice from '../ui/styles/choice.module.css';

type MarkAllDialogProps = { readonly onMarked: () => void; readonly onClose: () => void };

export function MarkAllDialog({ onMarked, onClose }: MarkAllDialogProps) {
  const { client } = useSession().session;
  const { busy, problem, run } = useAction();
  const mark = async (): Promise<void> => {
    await PersonalClient.of(client).markAllRead();
    onMarked();
    onClose();
  };
  return (
    <Dialog title={t('threads.readAll')} description={t('unread.markAllWarning')} onClose={onClose}>
      {problem !== '' && <Notice look="bad">{problem}</Notice>}
      <div className={choice.choice}>
        <Button onClick={onClose}>{t('common.cancel')}</Button>
        <Button look="main" busy={busy} onClick={() => void run(mark)}>
          {t('menus.markRead')}
        </Button>
      </div>
    </Dialog>
  );
}
