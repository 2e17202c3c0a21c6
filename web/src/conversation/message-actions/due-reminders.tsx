import { useEffect, useRef, useState } from 'react';
import { reminderTag } from '../../../../src/client/rpc/reminder-client.js';
import { t } from '../../i18n/translate.js';
import { canNotify } from '../../notifications/can-notify.js';
import { show, withdraw } from '../../notifications/system-notifications.js';
import { isAnyTabWatched } from '../../notifications/watched-tabs.js';
import { useLiveList } from '../../session/use-live-list.js';
import { showToast } from '../../ui/feedback/toast.js';
import { ClockIcon } from '../../ui/icons/icons.js';
import { linkOf, reminderList } from '../reminders/reminder-list.js';
import { RemindersDialog } from './reminders-dialog.js';
import styles from '../scheduled/scheduled.module.css';

const sharedReminders = { ...reminderList, isShared: true };

/** Counts the due reminders below the list until they are done, and notifies of each that comes due. */
export function DueReminders() {
  const { items } = useLiveList(sharedReminders);
  const [isOpen, setOpen] = useState(false);
  const told = useRef<readonly string[]>(undefined);
  useEffect(() => {
    if (!items) return;
    const due = items.filter((one) => one.due);
    const tags = due.map(reminderTag);
    const before = told.current ?? tags;
    told.current = tags;
    const mayNotify = canNotify() && Notification.permission === 'granted';
    const done = before.filter((tag) => !tags.includes(tag));
    if (mayNotify && done.length > 0) withdraw(done);
    for (const reminder of due.filter((one) => !before.includes(reminderTag(one)))) {
      const title = t('reminders.notice');
      // A phone shows a conversation without the list.
      showToast({ text: title });
      if (mayNotify && !isAnyTabWatched())
        show({
          tag: reminderTag(reminder),
          title,
          body: '',
          seq: reminder.remindTime,
          hash: linkOf(reminder),
        });
    }
  }, [items]);
  const count = items?.filter(({ due }) => due).length ?? 0;
  return (
    <>
      {count > 0 && (
        <div className={styles.refusedNote}>
          <button type="button" className={styles.line} onClick={() => setOpen(true)}>
            <ClockIcon size={16} />
            {t('reminders.dueCount', { count })}
          </button>
        </div>
      )}
      {isOpen && <RemindersDialog onClose={() => setOpen(false)} />}
    </>
  );
}
