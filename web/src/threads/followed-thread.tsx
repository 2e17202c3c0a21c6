import { threadKey } from '../../../src/client/rules/thread-key.js';
import type { Conversation, ListedThread, Message } from '../../../src/client/types.js';
import { ContextButton, ContextLine } from '../conversation/lists/context-line.js';
import { ListedMessages } from '../conversation/lists/listed-messages.js';
import { UnreadMark } from '../conversation/threads/unread-mark.js';
import dividers from '../conversation/timeline/divider-row.module.css';
import { t } from '../i18n/translate.js';
import { formatRoute, type Route } from '../navigation/route.js';
import { useBlocked, useSession } from '../session/session-context.js';
import styles from './followed-thread.module.css';

type FollowedThreadProps = ListedThread & {
  /** Undefined until it is loaded. */
  readonly conversation: Conversation | undefined;
  /** It is open beside the list. */
  readonly isOpen: boolean;
};

/** A thread's first message, its latest replies, and a field for the next one. */
export function FollowedThread(props: FollowedThreadProps) {
  const { thread, root, latestReplies = [], conversation, isOpen } = props;
  const { conversationId, seq: threadSeq, answerCount, unreadCount, readSeq, lastSeq, lastTime } = thread;
  const { model, saved } = useSession();
  const markRead = (seq: number) => model.threads.markRead({ conversationId, threadSeq }, seq);
  const blocked = useBlocked();
  const replies = latestReplies.filter(({ senderId }) => !blocked.has(senderId));
  const earlier = answerCount - latestReplies.length;
  const to: Route = { page: 'threads', id: conversationId, thread: threadSeq };
  const unread = replies.filter(({ seq, senderId }) => seq > readSeq && senderId !== saved.accountId);
  const showsAllUnread = unreadCount <= unread.length;
  const above = ({ seq }: Message) => [
    earlier > 0 && seq === replies[0]?.seq && (
      <li key="earlier" className={styles.earlier}>
        <a href={formatRoute(to)}>{t('threads.earlier', { count: earlier })}</a>
      </li>
    ),
    unreadCount > 0 && showsAllUnread && seq === unread[0]?.seq && (
      <li key="new" className={dividers.new} data-row="new">
        <span>{t('conversation.newOnes')}</span>
      </li>
    ),
  ];
  return (
    <li data-unread={unreadCount > 0 || undefined}>
      <ContextLine
        to={to}
        conversation={conversation}
        notes={[t('threads.answers', { count: answerCount })]}
        time={lastTime || root?.createTime}
        mark={<UnreadMark thread={thread} />}
        aria-current={isOpen || undefined}
        data-thread={threadKey(conversationId, threadSeq)}
      >
        {unreadCount > 0 && (
          <ContextButton onClick={() => markRead(lastSeq)}>{t('menus.markRead')}</ContextButton>
        )}
      </ContextLine>
      {!root && <p className={styles.unseen}>{t('threads.rootUnseen')}</p>}
      <ListedMessages
        conversationId={conversationId}
        conversation={conversation}
        threadSeq={threadSeq}
        above={above}
        messages={root ? [root, ...replies] : replies}
        hasReplyBox={!isOpen}
        onReplied={({ seq }) => showsAllUnread && markRead(seq)}
      />
    </li>
  );
}
