import { memo, useState, type ReactNode } from 'react';
import { serverClock } from '../../../../src/client/transport/server-clock.js';
import { isFor } from '../../../../src/client/rules/group-changes.js';
import { isTakenFrom } from '../../../../src/client/rules/text-validation.js';
import { isUnreadable } from '../../../../src/model/content/encryption.js';
import { EncryptionNote } from '../../encryption/conversation/lazy.js';
import { oneLine } from '../../model/messages/preview.js';
import type { Message } from '../../../../src/client/types.js';
import { CallRow } from '../../calls/lazy.js';
import { urgentOf } from '../../model/messages/use-urgent.js';
import { useLayout } from '../../session/layout.js';
import { UrgentCard } from '../urgent/urgent-card.js';
import { BubbleName } from './bubble-name.js';
import { Byline } from './byline.js';
import { BotButtons, HoverBar, MessageMenu, MessageQuote, Reactions } from './lazy.js';
import { MessageFiles } from '../../files/lazy.js';
import { ThreadFooter } from '../threads/thread-footer.js';
import { Avatar } from '../../people/avatar.js';
import { PersonLink } from '../../people/person-link.js';
import { classes } from '../../ui/styles/classes.js';
import { LazyBoundary } from '../../ui/lazy/lazy-boundary.js';
import { AskedMenu } from '../../ui/menus/menu-button.js';
import { clockTime, exactTime } from '../../ui/time/times.js';
import type { Reader } from '../../model/messages/use-reader.js';
import type { Quoted } from './message-quote.js';
import { onRightClick, type Point } from '../../ui/input/right-click.js';
import type { RowActions } from '../../model/messages/row-actions.js';
import { isFewEmoji } from '../../model/messages/characters.js';
import { MessageText } from '../formatting/message-text.js';
import { t } from '../../i18n/translate.js';
import { MarkLabels } from '../../incidents/lazy.js';
import { unmarked, useMarks } from '../../incidents/marks.js';
import styles from './message-row.module.css';
import flat from './flat-row.module.css';
import { MessageMarks, roomFor } from './message-marks.js';
import { onToolbarKey } from './toolbar-keys.js';

type MessageRowProps = {
  readonly message: Message;
  readonly quote: Quoted;
  readonly reader: Reader;
  readonly first: boolean;
  readonly last: boolean;
  readonly above: boolean;
  /** Undefined if the user is not selecting messages. */
  readonly selected: boolean | undefined;
  readonly selection: ReadonlySet<number> | undefined;
  readonly focusable: boolean;
  readonly actions: RowActions;
  /** The user has deleted it for everyone, and can still undo that. */
  readonly isDeleting?: boolean | undefined;
  /** Shown in place of the text. */
  readonly excerpt?: ReactNode;
  /** Shown in place of the message while the user edits it. */
  readonly editor?: ReactNode;
};

/** Milliseconds in which a message still comes in. */
const newFor = 2_000;

/** A message that a server has stored. */
export const MessageRow = memo(function MessageRow(props: MessageRowProps) {
  const { message, quote, reader, first, last, above, selected, selection, focusable, actions } = props;
  const { seq, text, deleted, createTime, sender, senderId, senderDeleted, mentions } = message;
  const { forwardedFrom, editTime, reactions, pinned = false, files, withoutText, title } = message;
  // In a thread, each message answers the first one.
  const replyTo = message.replyTo === reader.threadSeq ? undefined : message.replyTo;
  // Buttons are only rendered for the message that has the pointer or the keyboard.
  const [near, setNear] = useState(false);
  const [hasKeyboard, setHasKeyboard] = useState(false);
  const hasBar = (near || hasKeyboard) && !deleted;
  const [point, setPoint] = useState<Point>();
  const own = senderId === reader.accountId;
  const name = senderDeleted ? '' : reader.nameOf({ accountId: senderId, username: sender });
  const who = own ? t('common.you') : name || t('common.deletedAccount');
  const selecting = selected !== undefined;
  const urgent = urgentOf(message);
  const marks = useMarks(message) ?? unmarked;
  const hasMore = urgent ?? files ?? replyTo ?? forwardedFrom ?? title;
  const isBare = !deleted && hasMore === undefined && isFewEmoji(text);
  // One's own came in with its pending row.
  const [isNew] = useState(() => !own && serverClock.time() - createTime < newFor);
  const isFlat = useLayout() !== 'bubbles';
  // In a conversation of two, the side of a bubble tells its author.
  const isNamed = !isFlat && first && (reader.threadSeq !== undefined || (reader.inGroup && !own));
  const linked = name === '' ? '' : sender;
  const call = message.content?.type === 'call' ? message.content : undefined;
  const { encryption = 'confirmed' } = message;
  const hasNote = !deleted && encryption !== 'confirmed' && encryption !== 'historical';
  const hasFoot =
    last || encryption === 'historical' || pinned || editTime !== undefined || call !== undefined;
  const foot = hasFoot && (
    <MessageMarks message={message} reader={reader} actions={actions} isFlat={isFlat} />
  );
  const attached = files && !deleted && (
    <LazyBoundary>
      <MessageFiles message={message} actions={actions} />
    </LazyBoundary>
  );
  // In a bubble, the text is the caption of its images.
  const hasFilesBelow = isFlat && !withoutText;
  const hasExcerpt = Boolean(props.excerpt);
  const isEdited = Boolean(props.editor);
  return (
    <li
      className={classes(
        styles.row,
        isFlat ? flat.row : own ? styles.own : styles.other,
        first && (isFlat ? flat.first : styles.first),
        isFlat && !own && !deleted && isFor(message, reader.accountId) && flat.mentioned,
        last && styles.last,
        above && styles.above,
        selected === true && styles.selected,
      )}
      data-row="message"
      data-seq={seq}
      data-sender={linked}
      data-deleting={props.isDeleting}
      tabIndex={focusable ? 0 : -1}
      onClick={selecting ? () => actions.select(seq, selection) : undefined}
      onContextMenu={selecting || isEdited ? undefined : (event) => onRightClick(event, setPoint)}
      onPointerEnter={({ pointerType }) => setNear(pointerType === 'mouse')}
      onPointerLeave={() => setNear(false)}
      onFocus={({ target, currentTarget }) =>
        setHasKeyboard(currentTarget.contains(target) && target.matches(':focus-visible'))
      }
      onBlur={({ relatedTarget, currentTarget }) =>
        !currentTarget.contains(relatedTarget) && setHasKeyboard(false)
      }
    >
      {selecting && (
        <input
          type="checkbox"
          className={styles.check}
          checked={selected}
          readOnly
          aria-label={t('conversation.select', { who, time: clockTime(createTime) })}
        />
      )}
      {isFlat && <Byline name={name} username={sender} time={createTime} first={first} />}
      {isNamed && !own && (
        <PersonLink username={linked} className={styles.face} isRepeat>
          <Avatar name={name} of={sender} size="small" />
        </PersonLink>
      )}
      {isEdited ? (
        <div className={styles.editing}>
          {attached}
          {props.editor}
        </div>
      ) : (
        <div
          className={classes(
            styles.bubble,
            isFlat && flat.body,
            isBare && styles.bare,
            urgent && styles.carded,
            isNew && styles.new,
          )}
          data-bubble
        >
          <UrgentCard message={message} onOpen={reader.isPreview ? undefined : actions.open}>
            {isNamed ? (
              <BubbleName name={name} username={linked} own={own} />
            ) : (
              !(isFlat && first) && <span className="hidden-but-read">{who}: </span>
            )}
            {title && !deleted && !isTakenFrom(oneLine(text), title) && (
              <p className={styles.title} dir="auto">
                {title}
              </p>
            )}
            {reader.threadSeq && message.alsoToGroup && (
              <p className={styles.also}>
                {reader.inGroup ? t('conversation.alsoInGroup') : t('conversation.alsoInConversation')}
              </p>
            )}
            {!deleted && (replyTo !== undefined || forwardedFrom !== undefined) && (
              <LazyBoundary>
                <MessageQuote
                  replyTo={replyTo}
                  forwardedFrom={forwardedFrom}
                  quote={quote}
                  onShow={actions.goTo}
                />
              </LazyBoundary>
            )}
            {hasNote && <EncryptionNote state={encryption} />}
            {!hasFilesBelow && attached}
            {deleted ? (
              <>
                <em className={styles.gone}>{t('conversation.deleted')}</em>
                {foot}
              </>
            ) : withoutText || isUnreadable(encryption) ? (
              foot
            ) : hasExcerpt ? (
              props.excerpt
            ) : call ? (
              <LazyBoundary waiting={text} failed={() => text}>
                <CallRow
                  call={call}
                  own={own}
                  message={message}
                  focusable={focusable}
                  mayCall={reader.writes && !selecting}
                >
                  {foot}
                </CallRow>
              </LazyBoundary>
            ) : (
              <MessageText
                message={message}
                text={text}
                mentions={mentions}
                // Nobody calls themselves.
                accountId={own ? undefined : reader.accountId}
                inGroup={reader.inGroup}
                room={foot && !isFlat ? roomFor(message, own) : undefined}
              >
                {foot}
              </MessageText>
            )}
            {hasFilesBelow && attached}
            {message.content?.type === 'buttons' && !deleted && (
              <LazyBoundary>
                <BotButtons
                  conversationId={message.conversationId}
                  seq={message.seq}
                  buttons={message.content.buttons}
                />
              </LazyBoundary>
            )}
            {marks !== unmarked && !deleted && (
              <LazyBoundary>
                <MarkLabels marks={marks} />
              </LazyBoundary>
            )}
            {reactions && !deleted && (
              <LazyBoundary>
                <Reactions message={message} reactions={reactions} reader={reader} actions={actions} />
              </LazyBoundary>
            )}
            {reader.hasThreads && !reader.threadSeq && <ThreadFooter message={message} />}
          </UrgentCard>
        </div>
      )}
      {!selecting && !isEdited && (
        <div
          className={classes(styles.side, isFlat && flat.tools)}
          {...(hasBar && { role: 'toolbar', 'aria-label': t('messages.quickActions') })}
          onKeyDown={onToolbarKey}
        >
          {hasBar && (
            <LazyBoundary>
              <HoverBar message={message} reader={reader} actions={actions} isTabStop={hasKeyboard} />
            </LazyBoundary>
          )}
          <AskedMenu
            className={styles.more}
            label={t('conversation.whatToDo')}
            title={t('conversation.whatToDo')}
            tabIndex={-1}
            menu={(trigger) => (
              <MessageMenu trigger={trigger} message={message} reader={reader} actions={actions} />
            )}
          />
          {!isFlat && (
            <time className={styles.exact} dateTime={new Date(createTime).toISOString()}>
              {exactTime(createTime)}
            </time>
          )}
        </div>
      )}
      {point && (
        <LazyBoundary key={point.time} onlyWhenAsked>
          <MessageMenu
            trigger={point}
            message={message}
            reader={reader}
            actions={actions}
            onClosed={() => setPoint((now) => (now === point ? undefined : now))}
          />
        </LazyBoundary>
      )}
    </li>
  );
});
