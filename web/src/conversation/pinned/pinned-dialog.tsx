import type { ListedConversation } from '../../../../src/client/conversations/conversation-list.js';
import type { Message } from '../../../../src/client/types.js';
import { t } from '../../i18n/translate.js';
import type { RowActions } from '../../model/messages/row-actions.js';
import { useReader } from '../../model/messages/use-reader.js';
import { savedCopyText } from '../../offline-copy/saved-copy-text.js';
import type { OfflineView } from '../../offline-copy/use-offline-copy.js';
import { useSession } from '../../session/session-context.js';
import { Notice } from '../../ui/feedback/notice.js';
import { useAction } from '../../ui/feedback/use-action.js';
import { PinIcon } from '../../ui/icons/icons.js';
import { Dialog } from '../../ui/layout/dialog.js';
import { EmptyState } from '../../ui/layout/empty-state.js';
import { dayName } from '../../ui/time/times.js';
import { ContextButton } from '../lists/context-line.js';
import { ListedMessages } from '../lists/listed-messages.js';
import styles from './pinned-dialog.module.css';

type PinnedDialogProps = {
  readonly conversation: ListedConversation;
  readonly messages: readonly Message[];
  /** Further pinned messages, which the server cannot read now. */
  readonly unreadableCount: number;
  /** The messages may be outdated. */
  readonly hasFailed: boolean;
  readonly offline: OfflineView;
  /** The actions of the conversation behind the dialog. */
  readonly actions: Pick<RowActions, 'goTo' | 'reply' | 'rewrite'>;
  readonly onClose: () => void;
};

/** All pinned messages of a conversation. Replies and edits are written in the conversation. */
export function PinnedDialog(props: PinnedDialogProps) {
  const { conversation, messages, unreadableCount, hasFailed, offline, actions, onClose } = props;
  const { id: conversationId } = conversation;
  const { changes } = useSession().session.client;
  const { pins } = useReader(conversation);
  const { busy, problem, run } = useAction();
  const leaving =
    <T,>(action: (about: T) => void) =>
    (about: T) => {
      onClose();
      // The dialog keeps the focus until it is gone.
      requestAnimationFrame(() => action(about));
    };
  const overrides = {
    goTo: leaving(actions.goTo),
    reply: leaving(actions.reply),
    rewrite: leaving(actions.rewrite),
  };
  return (
    <Dialog title={t('messages.pinnedMessages')} onClose={onClose} isWide>
      {problem !== '' && <Notice look="bad">{problem}</Notice>}
      {hasFailed && <Notice look="warn">{t('messages.pinnedFailed')}</Notice>}
      {unreadableCount > 0 && (
        <Notice look="warn">{t('messages.pinnedUnreadable', { count: unreadableCount })}</Notice>
      )}
      {offline.isOffline && <p className={styles.note}>{savedCopyText(offline.time)}</p>}
      {messages.length + unreadableCount === 0 && !hasFailed && (
        <EmptyState icon={<PinIcon size={24} />} title={t('empty.pinned')} text={t('empty.pinnedText')} />
      )}
      <ul className={styles.list} data-messages>
        {messages.map((message) => (
          <li key={message.seq}>
            <div className={styles.about}>
              <span>{dayName(message.createTime, Date.now())}</span>
              {!offline.isOffline && (
                <ContextButton onClick={() => overrides.goTo(message.seq)}>
                  {t('messages.goTo')}
                </ContextButton>
              )}
              {pins && !offline.isOffline && (
                <ContextButton
                  disabled={busy}
                  onClick={() =>
                    void run(() => changes.pin({ conversationId, seq: message.seq, remove: true }))
                  }
                >
                  {t('messages.unpin')}
                </ContextButton>
              )}
            </div>
            <ListedMessages
              conversationId={conversationId}
              conversation={conversation}
              overrides={overrides}
              messages={[message]}
            />
          </li>
        ))}
      </ul>
    </Dialog>
  );
}
