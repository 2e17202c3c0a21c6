import { memo, useState, type ReactNode } from 'react';
import { hasLostUrgency, type OutboxEntry } from '../../../../src/client/outbox/outbox-entry.js';
import { useLayout } from '../../session/layout.js';
import { PendingUrgentCard } from '../urgent/urgent-card.js';
import { BubbleName } from './bubble-name.js';
import { Byline } from './byline.js';
import { MessageQuote, PendingMenu } from './lazy.js';
import { PendingFiles } from '../../files/lazy.js';
import { useChat, usePeople, usePersistence, useSession } from '../../session/session-context.js';
import { Button } from '../../ui/controls/button.js';
import { classes } from '../../ui/styles/classes.js';
import { AlertIcon, ClockIcon } from '../../ui/icons/icons.js';
import { LazyBoundary } from '../../ui/lazy/lazy-boundary.js';
import { isEncrypted } from '../../../../src/model/content/encryption.js';
import { AskedMenu } from '../../ui/menus/menu-button.js';
import { clockTime } from '../../ui/time/times.js';
import type { Quoted } from './message-quote.js';
import type { RowActions } from '../../model/messages/row-actions.js';
import { callText } from '../../model/messages/call-text.js';
import { isFewEmoji } from '../../model/messages/characters.js';
import { MessageText } from '../formatting/message-text.js';
import { isDelayed } from '../../model/messages/is-delayed.js';
import { t } from '../../i18n/translate.js';
import styles from './message-row.module.css';
import flat from './flat-row.module.css';

type PendingRowProps = {
  readonly entry: OutboxEntry;
  readonly quote: Quoted;
  readonly first: boolean;
  readonly last: boolean;
  readonly focusable: boolean;
  readonly actions: RowActions;
  /** Shown in place of the message while the user edits it. */
  readonly editor?: ReactNode;
};

/** A message that is waiting or was refused. */
export const PendingRow = memo(function PendingRow(props: PendingRowProps) {
  const { entry, quote, first, last, focusable, actions } = props;
  const refused = entry.state === 'refused';
  const waits = isDelayed(entry, useChat().connection);
  const isOnlyHere = usePersistence().forgettable.has(entry.key);
  const isUrgent = entry.content?.type === 'urgent';
  const isBare =
    !refused && !isUrgent && !entry.files && entry.replyTo === undefined && isFewEmoji(entry.text);
  const [isNew] = useState(() => Date.now() - entry.addTime < 1_000);
  const isFlat = useLayout() !== 'bubbles';
  const { username } = useSession().saved;
  const name = usePeople().nameOf(username);
  // Longer notes stand below the text.
  const isBrief = !refused && !waits && !isOnlyHere;
  const state = !refused && <OnItsWay entry={entry} waits={waits} isOnlyHere={isOnlyHere} isFlat={isFlat} />;
  const room = isBrief && !isFlat ? `${clockTime(entry.addTime)} 000` : undefined;
  const attached = entry.files && (
    <LazyBoundary>
      <PendingFiles entry={entry} />
    </LazyBoundary>
  );
  const hasFilesBelow = isFlat && entry.text !== '';
  const isEdited = Boolean(props.editor);
  return (
    <li
      className={classes(
        styles.row,
        isFlat ? flat.row : styles.own,
        first && (isFlat ? flat.first : styles.first),
        last && styles.last,
        refused && styles.refused,
        refused && flat.refused,
      )}
      data-row="message"
      data-pending={entry.state}
      tabIndex={focusable ? 0 : -1}
    >
      {isFlat && <Byline name={name} username={username} first={first} time={entry.addTime} />}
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
            isUrgent && styles.carded,
            isNew && styles.new,
          )}
        >
          <PendingUrgentCard entry={entry} waits={waits}>
            {!isFlat && first && entry.threadSeq !== undefined ? (
              <BubbleName name={name} username={username} own />
            ) : (
              <span className="hidden-but-read">{t('conversation.you')} </span>
            )}
            {entry.title && (
              <p className={styles.title} dir="auto">
                {entry.title}
              </p>
            )}
            {entry.replyTo !== undefined && (
              <LazyBoundary>
                <MessageQuote replyTo={entry.replyTo} quote={quote} onShow={actions.goTo} />
              </LazyBoundary>
            )}
            {!hasFilesBelow && attached}
            {entry.text === '' ? (
              state
            ) : (
              <MessageText
                text={
                  entry.content?.type === 'call' ? callText({ call: entry.content, own: true }) : entry.text
                }
                isPlain={!isEncrypted(entry.target.conversationId)}
                room={room}
              >
                {state}
              </MessageText>
            )}
            {hasFilesBelow && attached}
            {refused && <Refusal entry={entry} onEdit={actions.edit} />}
          </PendingUrgentCard>
        </div>
      )}
      {waits && !refused && !isEdited && (
        <div className={classes(styles.side, isFlat && flat.tools)}>
          <AskedMenu
            className={styles.more}
            label={t('conversation.whatToDo')}
            tabIndex={-1}
            menu={(trigger) => <PendingMenu trigger={trigger} entry={entry} onEdit={actions.edit} />}
          />
        </div>
      )}
    </li>
  );
});

type OnItsWayProps = {
  readonly entry: OutboxEntry;
  readonly waits: boolean;
  /** The browser has not stored it. */
  readonly isOnlyHere: boolean;
  readonly isFlat: boolean;
};

function OnItsWay({ entry, waits, isOnlyHere, isFlat }: OnItsWayProps) {
  const why = entry.problem?.message ?? '';
  // Without bubbles, the paler text says enough during the moment that sending usually takes.
  if (isFlat && !waits && !isOnlyHere)
    return <span className="hidden-but-read"> {t('conversation.sending')}</span>;
  return (
    <span className={isFlat ? flat.marks : styles.foot} title={why}>
      <span>
        {waits ? t('conversation.waiting') : clockTime(entry.addTime)}
        {!waits && <span className="hidden-but-read"> {t('conversation.sending')}</span>}
        {isOnlyHere && t('conversation.inTabOnly')}
      </span>
      <ClockIcon size={14} />
    </span>
  );
}

function Refusal({ entry, onEdit }: { readonly entry: OutboxEntry; readonly onEdit: RowActions['edit'] }) {
  const { session } = useSession();
  const { key, text } = entry;
  // The server has stored the text, so another attempt would repeat it.
  const isStored = hasLostUrgency(entry);
  const why =
    entry.problem?.reason === 'ENCRYPTION_CONFIRMATION_NEEDED'
      ? t('encrypted.needsDecision')
      : entry.problem?.message;
  return (
    <>
      <span className={styles.state} role="alert">
        <AlertIcon size={16} />
        {!isStored && t('conversation.notSent')} {why}
      </span>
      <span className={styles.choices}>
        {!isStored && (
          <>
            <Button onClick={() => onEdit(entry)}>{t('conversation.edit')}</Button>
            <Button onClick={() => void session.outbox.edit(key, text)}>{t('common.tryAgain')}</Button>
          </>
        )}
        <Button onClick={() => void session.outbox.drop(key)}>
          {isStored ? t('common.close') : t('conversation.drop')}
        </Button>
      </span>
    </>
  );
}
