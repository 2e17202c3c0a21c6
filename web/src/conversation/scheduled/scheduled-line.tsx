import { useState } from 'react';
import { isSameName } from '../../../../src/client/rules/conversation-names.js';
import type { ScheduledMessage } from '../../../../src/client/rpc/scheduled-client.js';
import type { Timeline } from '../../../../src/client/timeline.js';
import { focusWriting } from '../../ui/input/focus.js';
import { AlertIcon, ClockIcon } from '../../ui/icons/icons.js';
import { t } from '../../i18n/translate.js';
import { useLiveList } from '../../session/use-live-list.js';
import { ScheduledDialog } from './scheduled-dialog.js';
import { scheduledMessages } from './scheduled-list.js';
import styles from './scheduled.module.css';

/** Says above the field how many messages are scheduled for its conversation or thread, and opens their list. */
export function ScheduledLine({ timeline }: { readonly timeline: Timeline }) {
  const { items: messages = [] } = useLiveList(scheduledMessages);
  const [isOpen, setOpen] = useState(false);
  if (messages.length === 0 && !isOpen) return null;
  const { conversationId, username } = timeline.target();
  const isHere = (one: ScheduledMessage) =>
    (one.conversationId === conversationId || isSameName(one.username, username)) &&
    (!timeline.threadSeq || one.threadSeq === timeline.threadSeq);
  const here = messages.filter(isHere);
  const refused = here.filter(({ refusal }) => refusal).length;
  const close = () => {
    setOpen(false);
    // The dialog keeps the focus until it is gone.
    requestAnimationFrame(() => focusWriting());
  };
  return (
    <>
      {here.length > 0 && (
        <button
          type="button"
          className={styles.line}
          data-refused={refused > 0}
          onClick={() => setOpen(true)}
        >
          {refused > 0 ? <AlertIcon size={16} /> : <ClockIcon size={16} />}
          {refused > 0
            ? t('messages.scheduled.refusedCount', { count: refused })
            : t('messages.scheduled.count', { count: here.length })}
        </button>
      )}
      {isOpen && <ScheduledDialog only={isHere} onClose={close} />}
    </>
  );
}
