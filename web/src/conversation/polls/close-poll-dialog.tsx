import type { Message } from '../../../../src/client/types.js';
import { t } from '../../i18n/translate.js';
import { useSession } from '../../session/session-context.js';
import { Button } from '../../ui/controls/button.js';
import { Notice } from '../../ui/feedback/notice.js';
import { useAction } from '../../ui/feedback/use-action.js';
import { Dialog } from '../../ui/layout/dialog.js';
import styles from '../../ui/styles/choice.module.css';

type ClosePollDialogProps = { readonly message: Message; readonly onClose: () => void };

/** Asks before a poll is closed, which can't be undone. */
export function ClosePollDialog({ message, onClose }: ClosePollDialogProps) {
  const { changes } = useSession().session.client;
  const { busy, problem, run } = useAction();
  return (
    <Dialog
      title={t('messages.poll.closeQuestion')}
      description={t('messages.poll.closeExplanation')}
      onClose={onClose}
    >
      {problem !== '' && <Notice look="bad">{problem}</Notice>}
      <div className={styles.choice}>
        <Button onClick={onClose}>{t('common.cancel')}</Button>
        <Button
          look="main"
          busy={busy}
          onClick={() => void run(() => changes.closePoll(message).then(onClose))}
        >
          {t('messages.poll.close')}
        </Button>
      </div>
    </Dialog>
  );
}
