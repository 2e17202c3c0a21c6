import { useState } from 'react';
import { ReminderClient, reminderTag } from '../../../../src/client/rpc/reminder-client.js';
import type { Reminder } from '../../../../src/client/rpc/reminder-client.js';
import { serverClock } from '../../../../src/client/transport/server-clock.js';
import { t } from '../../i18n/translate.js';
import { useSession } from '../../session/session-context.js';
import { useLiveList } from '../../session/use-live-list.js';
import { Button } from '../../ui/controls/button.js';
import { Notice } from '../../ui/feedback/notice.js';
import { useAction } from '../../ui/feedback/use-action.js';
import { Dialog } from '../../ui/layout/dialog.js';
import { IconButton } from '../../ui/controls/icon-button.js';
import { ClockIcon } from '../../ui/icons/icons.js';
import { RemindDialog } from '../reminders/remind-dialog.js';
import { reminderList } from '../reminders/reminder-list.js';
import { timeText } from '../scheduled/time-text.js';
import { MessagePlace } from './saved-dialog.js';
import styles from './saved-dialog.module.css';

/** The user's reminders, the due ones first. */
export function RemindersDialog({ onClose }: { readonly onClose: () => void }) {
  const { client } = useSession().session;
  // The shared list hears nothing of messages that were edited, deleted or hidden since it was loaded.
  const { items: shown, problem: unloaded } = useLiveList(reminderList);
  const { problem, run } = useAction();
  const [moved, setMoved] = useState<Reminder>();
  const trouble = problem || unloaded;
  return (
    <Dialog title={t('reminders.title')} onClose={onClose}>
      {trouble !== '' && <Notice look="bad">{trouble}</Notice>}
      {shown?.length === 0 && <p>{t('reminders.none')}</p>}
      <ul className={styles.list} aria-busy={!shown && trouble === ''}>
        {shown?.map((reminder) => {
          const { conversationId, seq, due, remindTime, message } = reminder;
          return (
            <li key={reminderTag(reminder)} className={styles.item}>
              <MessagePlace
                saved={{ conversationId, seq, ...(message && { message }) }}
                heading={due ? t('reminders.due') : timeText(remindTime, serverClock.time())}
                onClose={onClose}
              />
              {message && !message.deleted && (
                <IconButton label={t('reminders.move')} onClick={() => setMoved(reminder)}>
                  <ClockIcon size={16} />
                </IconButton>
              )}
              <Button onClick={() => void run(async () => ReminderClient.of(client).remove(reminder))}>
                {due ? t('reminders.done') : t('menus.remove')}
              </Button>
            </li>
          );
        })}
      </ul>
      {moved && <RemindDialog target={moved} onClose={() => setMoved(undefined)} />}
    </Dialog>
  );
}
