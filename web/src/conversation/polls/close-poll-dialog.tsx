import type { Message } from '../../../../src/client/types.js';
import { t } from '../../i18n/translate.js';
import { useSession } from '../../session/session-context.js';
import { ConfirmDialog } from '../../ui/layout/confirm-dialog.js';

type ClosePollDialogProps = { readonly message: Message; readonly onClose: () => void };

/** Asks before a poll is closed, which can't be undone. */
export function ClosePollDialog({ message, onClose }: ClosePollDialogProps) {
  const { changes } = useSession().session.client;
  return (
    <ConfirmDialog
      title={t('messages.poll.closeQuestion')}
      text={t('messages.poll.closeExplanation')}
      confirm={t('messages.poll.close')}
      look="main"
      change={async () => changes.closePoll(message)}
      onClose={onClose}
    />
  );
}
