import { memo } from 'react';
import type { ListedConversation } from '../../../../src/client/conversations/conversation-list.js';
import { asDirect, targetOfConversation } from '../../../../src/client/rules/conversation-names.js';
import { notificationLevel } from '../../../../src/client/notifications/notification-level.js';
import type { Time } from '../../../../src/client/types.js';
import { isEncrypted } from '../../../../src/model/content/encryption.js';
import { EncryptedMark } from '../../model/conversations/encrypted-mark.js';
import { groupName, isGroupChat } from '../../model/conversations/group-chat.js';
import { groupPicture } from '../../model/conversations/group-picture.js';
import { isMuted, standsOut } from '../../model/conversations/listed.js';
import { NameText } from '../../people/name-text.js';
import { PresenceDot } from '../../people/presence-dot.js';
import { StatusMark } from '../../people/status-mark.js';
import { useLayout } from '../../session/layout.js';
import { Timestamp } from '../../ui/time/timestamp.js';
import { HashIcon, LockIcon, MoreIcon, MutedIcon, PeopleIcon } from '../../ui/icons/icons.js';
import { DeliveryTick, TypingLine } from './lazy.js';
import { usePeople, useSession } from '../../session/session-context.js';
import { Avatar } from '../../people/avatar.js';
import { classes } from '../../ui/styles/classes.js';
import { LazyBoundary } from '../../ui/lazy/lazy-boundary.js';
import { formatRoute } from '../../navigation/route.js';
import { useToday } from '../../ui/time/use-today.js';
import { briefTime } from '../../ui/time/times.js';
import { t } from '../../i18n/translate.js';
import styles from './conversation-row.module.css';
import { LastMessage, UnsentMark, WaitingMark } from './last-message.js';
import { routeOf } from '../../model/conversations/routes.js';
import { RowBadges } from './row-badges.js';

type ConversationRowProps = {
  readonly conversation: ListedConversation;
  /** The conversation is open. */
  readonly shown: boolean;
  /** The row is on the screen, and not only near it. */
  readonly inSight: boolean;
  readonly now: Time;
};

/** A conversation in the list: its name and what is unread, and with bubbles its time and last message. */
export const ConversationRow = memo(function ConversationRow(props: ConversationRowProps) {
  const { conversation, shown, inSight, now } = props;
  const { saved } = useSession();
  // Times become days at midnight.
  useToday();
  const { id, title, activity, group, members } = asDirect(conversation, saved.username);
  const people = usePeople();
  const isChat = isGroupChat(conversation);
  const name = group ? groupName(conversation, saved.username, people) : people.nameOf(title);
  const self = !group && title.toLowerCase() === saved.username.toLowerCase();
  const other = group ? undefined : members.find((one) => one.accountId !== saved.accountId && !one.deleted);
  const isLine = useLayout() !== 'bubbles';
  const hasSign = isLine && group !== undefined && !isChat;
  return (
    <>
      <a
        href={formatRoute(routeOf(targetOfConversation(conversation)))}
        className={classes(
          styles.row,
          isLine && styles.line,
          shown && styles.shown,
          standsOut(conversation, now) && styles.unread,
        )}
        aria-current={shown ? 'page' : undefined}
      >
        <span className={styles.text}>
          <span className={styles.top}>
            <span className={styles.title}>
              <span className={styles.name} onPointerEnter={revealIfCut}>
                {group && !isChat && (
                  <span className="hidden-but-read">
                    {isLine && group.join !== 'open' ? t('list.privateGroup') : t('common.group')}{' '}
                  </span>
                )}
                <NameText name={self ? t('common.notes') : name || t('common.deletedAccount')} />
              </span>
              {!hasSign && <EncryptedMark id={id} />}
              {other && <StatusMark username={title} />}
            </span>
            {isMuted(conversation, now) && (
              <span className={styles.mark}>
                <MutedIcon size={14} />
                <span className="hidden-but-read">{t('list.muted')}</span>
              </span>
            )}
            {!isLine && (
              <LazyBoundary>
                <DeliveryTick conversation={conversation} shown={shown} inSight={inSight} self={self} />
              </LazyBoundary>
            )}
            {!isLine && activity > 0 && (
              <Timestamp className={styles.time} time={activity} text={briefTime(activity, Date.now())} />
            )}
          </span>
          <span className={styles.bottom}>
            {!shown && (!isLine || other) && (
              <LazyBoundary>
                <TypingLine conversation={conversation} brief={isLine} />
              </LazyBoundary>
            )}
            {isLine && <WaitingMark conversation={conversation} />}
            {isLine ? (
              <UnsentMark conversation={conversation} shown={shown} />
            ) : (
              <LastMessage conversation={conversation} shown={shown} self={self} />
            )}
            <RowBadges
              conversation={conversation}
              level={notificationLevel(conversation, now)}
              isLine={isLine}
            />
          </span>
        </span>
        {/* Drawn first, but read after the name. */}
        <span className={styles.face}>
          {isLine && isChat ? (
            <PeopleIcon />
          ) : isLine && group ? (
            group.join === 'open' ? (
              <HashIcon />
            ) : isEncrypted(id) ? (
              <EncryptedMark id={id} size={20} />
            ) : (
              <LockIcon />
            )
          ) : (
            <Avatar
              name={name}
              of={title}
              group={group !== undefined}
              picture={groupPicture(conversation)}
              size={isLine ? 'tiny' : 'normal'}
            />
          )}
          {inSight && other && <PresenceDot accountId={other.accountId} />}
        </span>
      </a>
      {/* `RowMenu` listens for its click. Only the open row has it as a tab stop; the others have Shift+F10. */}
      <button
        type="button"
        className={styles.more}
        aria-label={t('menus.whatToDo')}
        aria-hidden={!shown}
        tabIndex={shown ? 0 : -1}
        data-row-menu
      >
        <MoreIcon size={16} />
      </button>
    </>
  );
});

/** A name that does not fit gets a tooltip. */
function revealIfCut({ currentTarget: name }: { readonly currentTarget: HTMLElement }): void {
  name.title = name.scrollWidth > name.clientWidth ? (name.lastChild?.textContent ?? '') : '';
}
