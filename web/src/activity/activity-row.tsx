import type { ActivityItem } from '../../../src/client/rpc/activity-client.js';
import type { Conversation } from '../../../src/client/types.js';
import { ContextLine } from '../conversation/lists/context-line.js';
import { ListedMessages } from '../conversation/lists/listed-messages.js';
import { t } from '../i18n/translate.js';
import styles from './activity-page.module.css';

type ActivityRowProps = {
  readonly item: ActivityItem;
  /** Undefined until it is loaded. */
  readonly conversation: Conversation | undefined;
};

/** A message, and why it concerns the user. */
export function ActivityRow({ item, conversation }: ActivityRowProps) {
  const { kind, keyword, alerted, message, unread } = item;
  const { conversationId, seq, threadSeq, createTime } = message;
  const reasons = {
    mention: t('activity.mention'),
    reply: t('activity.reply'),
    thread: t('activity.thread'),
    keyword: t('activity.keyword', { keyword }),
  };
  return (
    <li data-unread={unread || undefined}>
      <ContextLine
        to={{ page: 'conversation', id: conversationId, thread: threadSeq, at: seq }}
        conversation={conversation}
        notes={[alerted ? t('activity.alerted') : reasons[kind]]}
        time={createTime}
        mark={unread && <span className={styles.unread}>{t('threads.onlyUnread')}</span>}
      />
      <ListedMessages conversationId={conversationId} conversation={conversation} messages={[message]} />
    </li>
  );
}
