import { useState, type ReactNode } from 'react';
import { ReminderClient, type AnyReminder } from '../../../../src/client/rpc/reminder-client.js';
import { t } from '../../i18n/translate.js';
import { useChat, usePeople, useSession } from '../../session/session-context.js';
import { Notice } from '../../ui/feedback/notice.js';
import { useAction } from '../../ui/feedback/use-action.js';
import { ClockIcon } from '../../ui/icons/icons.js';
import { RemindDialog } from './remind-dialog.js';
import { isGone, linkOf } from './reminder-list.js';
import { wordsOf } from './reminder-words.js';
import styles from './reminders.module.css';

type ReminderItemProps = {
  readonly reminder: AnyReminder;
  readonly heading: ReactNode;
  /** The user goes to its message. */
  readonly onOpen?: () => void;
};

/** A reminder with its message or text, and what can be done with it. */
export function ReminderItem({ reminder, heading, onOpen }: ReminderItemProps) {
  const open = useSession();
  // Names and titles can arrive after the reminder.
  usePeople();
  useChat();
  const { busy, problem, run } = useAction();
  const [isMoving, setMoving] = useState(false);
  const { origin, text } = wordsOf(reminder, open);
  const link = linkOf(reminder);
  const { due } = reminder;
  const moveLabel = due ? t('reminders.snooze') : t('reminders.move');
  const remove = async () => ReminderClient.of(open.session.client).remove(reminder);
  return (
    <div className={styles.item} data-due={due}>
      <div className={styles.words}>
        <p className={styles.heading}>
          <ClockIcon size={14} />
          {heading}
        </p>
        {origin !== '' && <p className={styles.origin}>{origin}</p>}
        <p className={styles.text} data-gone={isGone(reminder)}>
          <bdi>{text}</bdi>
        </p>
      </div>
      <div className={styles.actions}>
        {link !== undefined && (
          <a href={link} onClick={onOpen}>
            {t('reminders.open')}
          </a>
        )}
        {!isGone(reminder) && (
          <button type="button" aria-haspopup="dialog" onClick={() => setMoving(true)}>
            {moveLabel}
          </button>
        )}
        <button type="button" aria-busy={busy} onClick={() => void run(remove)}>
          {due ? t('reminders.done') : t('menus.remove')}
        </button>
      </div>
      {problem !== '' && <Notice look="bad">{problem}</Notice>}
      {isMoving && (
        <RemindDialog target={reminder} title={moveLabel} isInList onClose={() => setMoving(false)} />
      )}
    </div>
  );
}
