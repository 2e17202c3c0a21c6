import { ReminderClient } from '../../../../src/client/rpc/reminder-client.js';
import type { ReminderTarget } from '../../../../src/client/rpc/reminder-client.js';
import { serverClock } from '../../../../src/client/transport/server-clock.js';
import type { Time } from '../../../../src/client/types.js';
import { t } from '../../i18n/translate.js';
import { useSession } from '../../session/session-context.js';
import { Notice } from '../../ui/feedback/notice.js';
import { showToast } from '../../ui/feedback/toast.js';
import { useAction } from '../../ui/feedback/use-action.js';
import { Dialog } from '../../ui/layout/dialog.js';
import { TimeChoice } from '../scheduled/time-choice.js';
import { timeText } from '../scheduled/time-text.js';

type RemindDialogProps = { readonly target: ReminderTarget; readonly onClose: () => void };

/** Asks when to remind the user of a message. */
export function RemindDialog({ target: { conversationId, seq }, onClose }: RemindDialogProps) {
  const { client } = useSession().session;
  const { busy, problem, run } = useAction();
  const set = async (remindTime: Time) => {
    await ReminderClient.of(client).set({ conversationId, seq, remindTime });
    showToast({ text: t('reminders.set', { time: timeText(remindTime, serverClock.time()) }) });
    onClose();
  };
  return (
    <Dialog title={t('reminders.remind')} onClose={onClose}>
      {problem !== '' && <Notice look="bad">{problem}</Notice>}
      <TimeChoice
        busy={busy}
        soon={{ label: t('reminders.soon'), delay: 20 * 60_000 }}
        confirmLabel={t('reminders.remind')}
        onChoose={(time) => void run(async () => set(time))}
        onCancel={onClose}
      />
    </Dialog>
  );
}
