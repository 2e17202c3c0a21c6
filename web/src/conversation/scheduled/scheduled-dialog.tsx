import { useEffect, useState } from 'react';
import type { ScheduledMessage } from '../../../../src/client/rpc/scheduled-client.js';
import { useLiveList } from '../../session/use-live-list.js';
import { Dialog } from '../../ui/layout/dialog.js';
import { Notice } from '../../ui/feedback/notice.js';
import { PaneLoading } from '../../ui/layout/pane-loading.js';
import { t } from '../../i18n/translate.js';
import { ScheduledItem } from './scheduled-item.js';
import { scheduledMessages } from './scheduled-list.js';
import { ClockIcon } from '../../ui/icons/icons.js';
import { EmptyState } from '../../ui/layout/empty-state.js';
import styles from './scheduled.module.css';

type ScheduledDialogProps = {
  /** Chooses those of one conversation. Default: all, each with the name of its conversation. */
  readonly only?: (message: ScheduledMessage) => boolean;
  readonly onClose: () => void;
};

/** The user's scheduled messages. */
export function ScheduledDialog({ only, onClose }: ScheduledDialogProps) {
  const { list, items: messages, problem } = useLiveList(scheduledMessages);
  useEffect(() => {
    if (list?.getSnapshot().error) void list.load();
  }, [list]);
  // A message that is being edited stays in the list when it falls due, so that the new text is not lost.
  const [edited, setEdited] = useState<readonly ScheduledMessage[]>([]);
  const hold = (message: ScheduledMessage, isHeld: boolean) =>
    setEdited((all) => [...all.filter(({ id }) => id !== message.id), ...(isHeld ? [message] : [])]);
  const gone = edited.filter(({ id }) => !messages?.some((one) => one.id === id));
  const listed = only ? messages?.filter(only) : messages;
  const shown = listed && [...gone, ...listed].sort((one, other) => one.sendTime - other.sendTime);
  return (
    <Dialog title={t('messages.scheduled.title')} onClose={onClose}>
      {problem !== '' && <Notice look="bad">{problem}</Notice>}
      {!shown && problem === '' && <PaneLoading />}
      {shown?.length === 0 && (
        <EmptyState
          icon={<ClockIcon size={24} />}
          title={t('empty.scheduled')}
          text={t('empty.scheduledText')}
        />
      )}
      {shown && shown.length > 0 && (
        <ul className={styles.list}>
          {shown.map((message) => (
            <ScheduledItem
              key={message.id}
              message={message}
              isNamed={!only}
              isGone={gone.includes(message)}
              onEditing={(isEditing) => hold(message, isEditing)}
            />
          ))}
        </ul>
      )}
    </Dialog>
  );
}
