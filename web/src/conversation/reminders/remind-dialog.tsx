import { useState } from 'react';
import {
  ReminderClient,
  maxReminderText,
  type ReminderTarget,
} from '../../../../src/client/rpc/reminder-client.js';
import { serverClock } from '../../../../src/client/transport/server-clock.js';
import type { Time } from '../../../../src/client/types.js';
import { t } from '../../i18n/translate.js';
import { useSession } from '../../session/session-context.js';
import { TextField } from '../../ui/controls/text-field.js';
import { Notice } from '../../ui/feedback/notice.js';
import { showToast } from '../../ui/feedback/toast.js';
import { useAction } from '../../ui/feedback/use-action.js';
import { Dialog } from '../../ui/layout/dialog.js';
import { TimeChoice } from '../scheduled/time-choice.js';
import { timeText } from '../scheduled/time-text.js';

/** The reminder's own text. `id`: missing for a new reminder. */
type OwnText = { readonly text: string; readonly id?: string };

type RemindDialogProps = {
  readonly target: ReminderTarget | OwnText;
  /** What the fields begin with. */
  readonly time?: Time | undefined;
  readonly title?: string;
  /** The user sees the reminders already, so the confirmation doesn't lead to them. */
  readonly isInList?: boolean;
  readonly onSet?: () => void;
  readonly onClose: () => void;
};

/** Asks when to remind the user of a message, or of what and when. */
export function RemindDialog({ target, time, title, isInList, onSet, onClose }: RemindDialogProps) {
  const { client } = useSession().session;
  const { busy, problem, run } = useAction();
  const [id] = useState(() => ('seq' in target ? '' : (target.id ?? client.random.id())));
  const [text, setText] = useState('seq' in target ? '' : target.text);
  const [isMissed, setMissed] = useState(false);
  const lacksText = !('seq' in target) && text.trim() === '';
  const set = async (remindTime: Time) => {
    const reminders = ReminderClient.of(client);
    if ('seq' in target)
      await reminders.set({ conversationId: target.conversationId, seq: target.seq, remindTime });
    else await reminders.setText({ id, text: text.replace(/\s+/g, ' ').trim(), remindTime });
    showToast({
      text: t('reminders.set', { time: timeText(remindTime, serverClock.time()) }),
      leadsTo: isInList ? undefined : 'reminders',
    });
    onSet?.();
    onClose();
  };
  return (
    <Dialog title={title ?? t('reminders.remind')} onClose={onClose}>
      {problem !== '' && <Notice look="bad">{problem}</Notice>}
      <TimeChoice
        time={time}
        busy={busy}
        above={
          'seq' in target ? undefined : (
            <TextField
              label={t('reminders.text')}
              autoFocus
              autoComplete="off"
              dir="auto"
              maxLength={maxReminderText}
              value={text}
              onValue={setText}
              problem={isMissed && lacksText ? t('reminders.textMissing') : undefined}
            />
          )
        }
        soon={{ label: t('reminders.soon'), delay: 20 * 60_000 }}
        confirmLabel={t('reminders.remind')}
        onChoose={(chosen) => (lacksText ? setMissed(true) : void run(async () => set(chosen)))}
        onCancel={onClose}
      />
    </Dialog>
  );
}
