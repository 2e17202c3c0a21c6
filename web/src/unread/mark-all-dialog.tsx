import { PersonalClient } from '../../../src/client/rpc/personal-client.js';
import { t } from '../i18n/translate.js';
import { useSession } from '../session/session-context.js';
import { ConfirmDialog } from '../ui/layout/confirm-dialog.js';

type MarkAllDialogProps = { readonly onMarked: () => void; readonly onClose: () => void };

export function MarkAllDialog({ onMarked, onClose }: MarkAllDialogProps) {
  const { client } = useSession().session;
  const mark = async (): Promise<void> => {
    await PersonalClient.of(client).markAllRead();
    onMarked();
  };
  return (
    <ConfirmDialog
      title={t('threads.readAll')}
      text={t('unread.markAllWarning')}
      confirm={t('menus.markRead')}
      look="main"
      change={mark}
      onClose={onClose}
    />
  );
}
