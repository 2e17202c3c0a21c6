import { memo } from 'react';
import type { ListedConversation } from '../../../../src/client/conversations/conversation-list.js';
import { targetOfConversation } from '../../../../src/client/rules/conversation-names.js';
import {
  chosenNotifications,
  notificationLevel,
} from '../../../../src/client/notifications/notification-level.js';
import type { Time } from '../../../../src/client/types.js';
import { unreadText } from '../../../../src/client/display-text/unread-text.js';
import { groupPicture } from '../../model/conversations/group-picture.js';
import { NameText } from '../../people/name-text.js';
import { useLayout } from '../../session/layout.js';
import { Timestamp } from '../../ui/time/timestamp.js';
import { HashIcon, LockIcon, MutedIcon, PinIcon, ThreadIcon } from '../../ui/icons/icons.js';
import { DeliveryTick, OnlineDot, TypingLine } from './lazy.js';
import { usePeople, useSession } from '../../session/session-context.js';
import { Avatar } from '../../people/avatar.js';
import { classes } from '../../ui/styles/classes.js';
import { LazyBoundary } from '../../ui/lazy/lazy-boundary.js';
import { formatRoute } from '../../navigation/route.js';
import { useToday } from '../../ui/time/use-today.js';
import { briefTime } from '../../ui/time/times.js';
import { t } from '../../i18n/translate.js';
import styles from './conversation-row.module.css';
import badges from '../../ui/styles/unread-badge.module.css';
import { LastMessage, UnsentMark, WaitingMark } from './last-message.js';
import { routeOf } from '../../model/conversations/routes.js';

type ConversationRowProps = {
  readonly conversation: ListedConversation;
  /** The conversation is open. */
  readonly shown: boolean;
  /** The row is on the screen, and not only near it. */
  readonly inSight: boolean;
  readonly now: Time;
};

/** A conversation in the list: its name and unread count, and with bubbles its time and last message. */
export const ConversationRow = memo(function ConversationRow(props: ConversationRowProps) {
  const { conversation, shown, inSight, now } = props;
  const { saved } = useSession();
  // Times become days at midnight.
  useToday();
  const { title, unreadCount, activity, group, added, threadNews } = conversation;
  const { threadCount = 0, mentionCount = 0 } = threadNews ?? {};
  const isUnread = unreadCount > 0 || conversation.markedUnread === true || added !== undefined;
  const people = usePeople();
  const name = group ? title : people.nameOf(title);
  const self = !group && title.toLowerCase() === saved.username.toLowerCase();
  const level = notificationLevel(conversation, now);
  const isMuted = level !== 'all' && chosenNotifications(conversation, now) !== undefined;
  // Emphasise groups to which somebody has added the user, even large ones.
  const isBold = level === 'all' || (added !== undefined && !isMuted);
  const isLoud = !group && level === 'all';
  const isTeam = useLayout() === 'team';
  return (
    <a
      href={formatRoute(routeOf(targetOfConversation(conversation)))}
      className={classes(
        styles.row,
        isTeam && styles.line,
        shown && styles.shown,
        ((isUnread && isBold) || (threadCount > 0 && level !== 'none')) && styles.unread,
      )}
      aria-current={shown ? 'page' : undefined}
    >
      {isTeam && group ? (
        group.join === 'open' ? (
          <HashIcon />
        ) : (
          <LockIcon />
        )
      ) : (
        <Avatar
          name={name}
          of={title}
          group={group !== undefined}
          picture={groupPicture(conversation)}
          size={isTeam ? 'tiny' : 'normal'}
        />
      )}
      <span className={styles.text}>
        <span className={styles.top}>
          <span className={styles.name}>
            {group && (
              <span className="hidden-but-read">
                {isTeam && group.join !== 'open' ? t('list.privateGroup') : t('common.group')}{' '}
              </span>
            )}
            <NameText name={self ? t('common.notes') : name || t('common.deletedAccount')} />
          </span>
          {inSight && !group && (
            <LazyBoundary>
              <OnlineDot conversation={conversation} />
            </LazyBoundary>
          )}
          {conversation.section === 'pinned' && (
            <span className={styles.mark} role="img" title={t('list.pinned')}>
              <PinIcon size={15} />
            </span>
          )}
          {isMuted && (
            <span className={styles.mark}>
              <MutedIcon size={15} />
              <span className="hidden-but-read">{t('list.muted')}</span>
            </span>
          )}
          {!isTeam && (
            <LazyBoundary>
              <DeliveryTick conversation={conversation} shown={shown} inSight={inSight} self={self} />
            </LazyBoundary>
          )}
          {!isTeam && activity > 0 && (
            <Timestamp className={styles.time} time={activity} text={briefTime(activity, Date.now())} />
          )}
        </span>
        <span className={styles.bottom}>
          {!shown && !isTeam && (
            <LazyBoundary>
              <TypingLine conversation={conversation} />
            </LazyBoundary>
          )}
          {isTeam && <WaitingMark conversation={conversation} />}
          {isTeam ? (
            <UnsentMark conversation={conversation} shown={shown} />
          ) : (
            <LastMessage conversation={conversation} shown={shown} self={self} />
          )}
          {group && group.mentionCount + mentionCount > 0 && (
            <span className={classes(badges.badge, level === 'none' ? badges.quiet : badges.called)}>
              <span aria-hidden="true">@</span>
              <span className="hidden-but-read">{t('list.mentioned')} </span>
            </span>
          )}
          {threadCount > 0 && (
            <span className={classes(badges.badge, badges.threads, badges.quiet)}>
              <ThreadIcon size={14} />
              {/* A second number would take the room of the last message. */}
              <span className={classes(isUnread && 'hidden-but-read')}>{unreadText(threadCount)}</span>
              <span className="hidden-but-read"> {t('list.threadsWithNews', { count: threadCount })}, </span>
            </span>
          )}
          {isUnread && (
            <span className={classes(badges.badge, !isLoud && badges.quiet)}>
              {unreadCount === 0 ? '•' : unreadText(unreadCount)}
              <span className="hidden-but-read"> {t('list.unread')}</span>
            </span>
          )}
        </span>
      </span>
    </a>
  );
});
