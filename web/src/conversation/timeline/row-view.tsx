import { memo, type ReactNode } from 'react';
import { FoldedRow } from './lazy.js';
import { LazyBoundary } from '../../ui/lazy/lazy-boundary.js';
import { dayName, exactTime } from '../../ui/time/times.js';
import styles from './divider-row.module.css';
import { eventTexts, peopleInEvents } from '../../model/messages/event-text.js';
import { LinkedNames } from '../../people/linked-names.js';
import type { Quoted } from '../message/message-quote.js';
import { MessageRow } from '../message/message-row.js';
import { t } from '../../i18n/translate.js';
import { PendingRow } from '../message/pending-row.js';
import type { Reader } from '../../model/messages/use-reader.js';
import type { RowActions } from '../../model/messages/row-actions.js';
import type { Quote } from '../../../../src/client/conversations/quotes.js';
import type { Message, Time } from '../../../../src/client/types.js';
import type { Deletion } from '../../session/deletions.js';
import { useThread } from '../threads/use-thread.js';
import type { Row } from './rows.js';

type RowViewProps = {
  readonly row: Row;
  /** The row is above those with which the conversation has opened. */
  readonly above: boolean;
  readonly reader: Reader;
  readonly quote: Quoted;
  readonly selected: ReadonlySet<number> | undefined;
  readonly isDeleting?: boolean;
  readonly editor?: ReactNode;
  /** Whether the row receives the focus when it enters the list. */
  readonly focusable: boolean;
  readonly actions: RowActions;
  readonly onUnfold: (messages: readonly Message[]) => void;
};

/** A row of any kind. */
export const RowView = memo(function RowView(props: RowViewProps) {
  const { row, above, reader, quote, selected, focusable, actions, onUnfold } = props;
  switch (row.kind) {
    case 'day':
      return <DayRow time={row.time} />;
    case 'new':
      return <UnreadDivider />;
    case 'events':
      return <EventsRow messages={row.messages} reader={reader} />;
    case 'folded':
      return (
        <LazyBoundary>
          <FoldedRow messages={row.messages} reader={reader} onUnfold={onUnfold} />
        </LazyBoundary>
      );
    case 'pending':
      return (
        <PendingRow
          entry={row.entry}
          quote={quote}
          first={row.place.first}
          last={row.place.last}
          focusable={focusable}
          actions={actions}
          editor={props.editor}
        />
      );
    case 'message':
      return (
        <>
          <MessageRow
            message={row.message}
            quote={quote}
            above={above}
            reader={reader}
            first={row.place.first}
            last={row.place.last}
            selected={selected?.has(row.message.seq)}
            selection={selected}
            isDeleting={props.isDeleting}
            focusable={focusable}
            actions={actions}
            editor={props.editor}
          />
          {row.message.seq === reader.threadSeq && <RepliesDivider root={row.message} />}
        </>
      );
  }
});

/**
 * The message to which the one of a row replies, as the user sees it. `quotes`: such messages by their numbers. `isFolded`:
 * whether a message is from somebody whom the user blocks, and therefore collapsed.
 */
export function quoteIn(
  row: Row,
  quotes: ReadonlyMap<number, Quote>,
  isFolded: (message: Message) => boolean,
): Quoted {
  const { replyTo: seq } = row.kind === 'message' ? row.message : row.kind === 'pending' ? row.entry : {};
  if (seq === undefined || !quotes.has(seq)) return undefined;
  const quote = quotes.get(seq);
  if (!quote) return 'unseen';
  return isFolded(quote) ? 'folded' : quote;
}

/** Whether the row's message is in one of the deletions that can still be undone. */
export function isBeingDeleted(row: Row, deletions: readonly Deletion[]): boolean {
  if (row.kind !== 'message') return false;
  const { conversationId, seq } = row.message;
  return deletions.some((one) => one.conversationId === conversationId && one.seqs.includes(seq));
}

function DayRow({ time }: { readonly time: Time }) {
  return (
    <li className={styles.day} data-row="day">
      <span title={exactTime(time)}>{dayName(time, Date.now())}</span>
    </li>
  );
}

type EventsRowProps = { readonly messages: readonly Message[]; readonly reader: Reader };

/** Events in a group between two messages. */
const EventsRow = memo(function EventsRow({ messages, reader }: EventsRowProps) {
  const [first, last] = [messages[0], messages.at(-1)];
  if (!first || !last) return null;
  const people = peopleInEvents(messages);
  return (
    <li
      className={styles.events}
      data-row="events"
      data-seq={first.seq}
      data-last={last.seq}
      title={exactTime(last.createTime)}
    >
      {eventTexts(messages, reader.accountId, reader.nameOf).map((text, index) => (
        <span key={index}>
          <LinkedNames text={text} people={people} nameOf={reader.nameOf} />
        </span>
      ))}
    </li>
  );
});

function RepliesDivider({ root }: { readonly root: Message }) {
  const thread = useThread(root.conversationId, root.seq);
  return (
    <li className={styles.replies} data-row="replies">
      {t('threads.answers', { count: thread?.answerCount ?? 0 })}
    </li>
  );
}

function UnreadDivider() {
  return (
    <li className={styles.new} data-row="new">
      <span>{t('conversation.newOnes')}</span>
    </li>
  );
}
