import { useState } from 'react';
import { AlertIcon } from '../../ui/icons/icons.js';
import { t } from '../../i18n/translate.js';
import { useLiveList } from '../../session/use-live-list.js';
import { ScheduledDialog } from './scheduled-dialog.js';
import { scheduledMessages } from './scheduled-list.js';
import styles from './scheduled.module.css';

/** Tells of scheduled messages that were not sent. Their conversation may be gone, so this stands beside the list. */
export function RefusedNote() {
  const { items: messages = [] } = useLiveList(scheduledMessages);
  const [isOpen, setOpen] = useState(false);
  const count = messages.filter(({ refusal }) => refusal).length;
  return (
    <>
      {count > 0 && (
        <div className={styles.refusedNote} role="alert">
          <button type="button" className={styles.line} data-refused onClick={() => setOpen(true)}>
            <AlertIcon size={16} />
            {t('messages.scheduled.refusedCount', { count })}
          </button>
        </div>
      )}
      {isOpen && <ScheduledDialog onClose={() => setOpen(false)} />}
    </>
  );
}
