import { useEffect, useRef, useState } from 'react';
import { reminderTag, type AnyReminder } from '../../../../src/client/rpc/reminder-client.js';
import { isEncrypted } from '../../../../src/model/content/encryption.js';
import { t } from '../../i18n/translate.js';
import { canNotify } from '../../notifications/can-notify.js';
import { show, withdraw } from '../../notifications/system-notifications.js';
import { isAnyTabWatched } from '../../notifications/watched-tabs.js';
import { useSession } from '../../session/session-context.js';
import { useLiveList } from '../../session/use-live-list.js';
import { showToast } from '../../ui/feedback/toast.js';
import { ReminderItem } from './reminder-item.js';
import { isGone, linkOf, sharedReminders } from './reminder-list.js';
import { wordsOf } from './reminder-words.js';
import { RemindersDialog } from './reminders-dialog.js';
import styles from './reminders.module.css';

/** Shows the latest due reminder below the list until it is done, and notifies of each that comes due. */
export function DueReminders() {
  const { items } = useLiveList(sharedReminders);
  const [isOpen, setOpen] = useState(false);
  useNotices(items);
  const due = items?.filter((one) => one.due) ?? [];
  const latest = due.at(-1);
  const heading = (
    <>
      {t('reminders.reminder')}
      {due.length > 1 && (
        <button type="button" className={styles.all} onClick={() => setOpen(true)}>
          {t('reminders.moreDue', { count: due.length - 1 })}
        </button>
      )}
    </>
  );
  return (
    <>
      {latest && (
        <div className={styles.note} role="group" aria-label={t('reminders.dueCount', { count: due.length })}>
          <ReminderItem key={reminderTag(latest)} reminder={latest} heading={heading} />
        </div>
      )}
      {isOpen && <RemindersDialog onClose={() => setOpen(false)} />}
    </>
  );
}

function useNotices(items: readonly AnyReminder[] | undefined): void {
  const open = useSession();
  const told = useRef<readonly string[]>(undefined);
  useEffect(() => {
    if (!items) return;
    const due = items.filter((one) => one.due);
    const tags = due.map(reminderTag);
    const before = told.current ?? tags;
    told.current = tags;
    const mayNotify = canNotify() && Notification.permission === 'granted';
    // A notification must not go on showing a message that is gone.
    const over = before.filter((tag) => !due.some((one) => reminderTag(one) === tag && !isGone(one)));
    if (mayNotify && over.length > 0) withdraw(over);
    for (const reminder of due.filter((one) => !before.includes(reminderTag(one)))) {
      const { origin, text } = wordsOf(reminder, open);
      const title = [t('reminders.reminder'), origin].filter(Boolean).join(' · ');
      // A phone shows a conversation without the list.
      showToast({ text: `${title}: ${text}` });
      if (mayNotify && !isAnyTabWatched())
        show({
          tag: reminderTag(reminder),
          title,
          body:
            'seq' in reminder && isEncrypted(reminder.conversationId) ? t('encryption.placeholder') : text,
          seq: reminder.remindTime,
          hash: linkOf(reminder) ?? '#/',
        });
    }
  }, [items, open]);
}
