import { useState } from 'react';
import type { ListedConversation } from '../../../../src/client/conversations/conversation-list.js';
import type { Message } from '../../../../src/client/types.js';
import { saidIn } from '../../model/messages/preview.js';
import { UrgentBadge } from '../../model/messages/urgent-badge.js';
import { savedCopyText } from '../../offline-copy/saved-copy-text.js';
import type { OfflineView } from '../../offline-copy/use-offline-copy.js';
import { MessageText } from '../formatting/message-text.js';
import { useSession } from '../../session/session-context.js';
import { Dialog } from '../../ui/layout/dialog.js';
import { CloseIcon } from '../../ui/icons/icons.js';
import { IconButton } from '../../ui/controls/icon-button.js';
import { Notice } from '../../ui/feedback/notice.js';
import { exactTime } from '../../ui/time/times.js';
import { useAction } from '../../ui/feedback/use-action.js';
import { t } from '../../i18n/translate.js';
import styles from '../../ui/styles/message-dialogs.module.css';
import { useFolds } from '../../model/messages/use-folds.js';
import { useReader } from '../../model/messages/use-reader.js';

type PinnedDialogProps = {
  readonly conversation: ListedConversation;
  readonly messages: readonly Message[];
  /** Further pinned messages, which the server cannot read now. */
  readonly unreadableCount: number;
  /** The messages may be outdated. */
  readonly hasFailed: boolean;
  readonly offline: OfflineView;
  readonly onShow: (seq: number) => void;
  readonly onClose: () => void;
};

/** All pinned messages of a conversation. Without a server, they can't be shown in their places, so they are here in full. */
export function PinnedDialog(props: PinnedDialogProps) {
  const { conversation, messages, unreadableCount, hasFailed, offline, onShow, onClose } = props;
  const { changes } = useSession().session.client;
  const { accountId, pins, nameOf } = useReader(conversation);
  const { isFolded } = useFolds(conversation.group !== undefined);
  const { busy, problem, run } = useAction();
  // A returning server does not take the text away from its reader.
  const [wasOffline] = useState(offline.isOffline);
  const isWhole = wasOffline || offline.isOffline;
  const whoOf = ({ senderId, sender: username, senderDeleted }: Message) => {
    if (senderId === accountId) return t('common.you');
    return senderDeleted ? t('common.deletedAccount') : nameOf({ accountId: senderId, username });
  };
  return (
    <Dialog title={t('messages.pinnedMessages')} onClose={onClose}>
      {problem !== '' && <Notice look="bad">{problem}</Notice>}
      {hasFailed && <Notice look="warn">{t('messages.pinnedFailed')}</Notice>}
      {unreadableCount > 0 && (
        <Notice look="warn">{t('messages.pinnedUnreadable', { count: unreadableCount })}</Notice>
      )}
      {offline.isOffline && <p className={styles.time}>{savedCopyText(offline.time)}</p>}
      <ul className={styles.places} tabIndex={isWhole ? 0 : undefined}>
        {messages.map((message) =>
          isWhole ? (
            <li key={message.seq} className={styles.version}>
              <p className={styles.time}>
                {whoOf(message)}, {exactTime(message.createTime)}
              </p>
              {isFolded(message) ? (
                t('messages.ofBlocked')
              ) : (
                <>
                  <UrgentBadge message={message} />
                  {message.title && <strong dir="auto">{message.title}</strong>}
                  <MessageText text={message.text} mentions={message.mentions} teams={message.teams} />
                </>
              )}
            </li>
          ) : (
            <li key={message.seq} className={styles.pinned}>
              <button
                type="button"
                className={styles.show}
                onClick={() => {
                  onClose();
                  onShow(message.seq);
                }}
              >
                <span className={styles.time}>
                  {whoOf(message)}, {exactTime(message.createTime)}
                </span>
                <span className={styles.said} dir="auto">
                  {!isFolded(message) && <UrgentBadge message={message} />}
                  {isFolded(message) ? t('messages.ofBlocked') : saidIn(message)}
                </span>
              </button>
              {pins && (
                <IconButton
                  label={t('messages.unpin')}
                  disabled={busy}
                  onClick={() =>
                    void run(() =>
                      changes.pin({ conversationId: conversation.id, seq: message.seq, remove: true }),
                    )
                  }
                >
                  <CloseIcon size={16} />
                </IconButton>
              )}
            </li>
          ),
        )}
      </ul>
    </Dialog>
  );
}
