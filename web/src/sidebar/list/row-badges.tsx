import type { ListedConversation } from '../../../../src/client/conversations/conversation-list.js';
import { unreadText } from '../../../../src/client/display-text/unread-text.js';
import type { notificationLevel } from '../../../../src/client/notifications/notification-level.js';
import { isEncryptedDirect } from '../../../../src/model/content/encryption.js';
import { LiveCallMark } from '../../calls/live-call-mark.js';
import { t } from '../../i18n/translate.js';
import { isGroupChat } from '../../model/conversations/group-chat.js';
import { badgeCount, mentionsIn } from '../../model/conversations/listed.js';
import { ThreadIcon } from '../../ui/icons/icons.js';
import { classes } from '../../ui/styles/classes.js';
import badges from '../../ui/styles/unread-badge.module.css';
import styles from './conversation-row.module.css';

type RowBadgesProps = {
  readonly conversation: ListedConversation;
  readonly level: ReturnType<typeof notificationLevel>;
  /** A row of one line has numbers only for mentions and direct messages. Screen readers get all counts. */
  readonly isLine: boolean;
};

/** A live call and what is unread in a conversation, at the end of its row. */
export function RowBadges({ conversation, level, isLine }: RowBadgesProps) {
  const { markedUnread = false, group, added, threadNews } = conversation;
  const { threadCount = 0 } = threadNews ?? {};
  const unreadCount = badgeCount(conversation);
  const isDirect = !group || isGroupChat(conversation) || isEncryptedDirect(conversation.id);
  const isLoud = isDirect && level === 'all';
  const mentions = group && !isLoud ? mentionsIn(conversation) : 0;
  const hidesCount = isLine && (!isDirect || mentions > 0);
  return (
    <>
      <LiveCallMark conversationId={conversation.id} />
      {mentions > 0 && (
        <span className={classes(badges.badge, level === 'none' && badges.quiet)}>
          <span aria-hidden="true">{isLine ? unreadText(mentions) : '@'}</span>
          <span className="hidden-but-read">{t('list.mentioned')} </span>
        </span>
      )}
      {threadCount > 0 && (
        <span className={classes(styles.mark, styles.threads)}>
          <ThreadIcon size={14} />
          <span className="hidden-but-read">
            {unreadText(threadCount)} {t('list.threadsWithNews', { count: threadCount })},{' '}
          </span>
        </span>
      )}
      {(unreadCount > 0 || markedUnread || added !== undefined) && (
        <span className={hidesCount ? 'hidden-but-read' : classes(badges.badge, !isLoud && badges.quiet)}>
          {unreadCount === 0 ? '•' : unreadText(unreadCount)}
          <span className="hidden-but-read"> {t('list.unread')}</span>
        </span>
      )}
    </>
  );
}
