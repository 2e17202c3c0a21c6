import {
  useEffect,
  useImperativeHandle,
  useLayoutEffect,
  useRef,
  useState,
  type ReactNode,
  type RefObject,
  type WheelEvent,
} from 'react';
import { flushSync } from 'react-dom';
import type { Place } from '../../../../src/client/cache/cached-chat.js';
import type { OutboxEntry } from '../../../../src/client/outbox/outbox-entry.js';
import type { Timeline, TimelineSnapshot } from '../../../../src/client/timeline.js';
import type { Message } from '../../../../src/client/types.js';
import { StickyDate, MentionButton, SwipeToReply } from './lazy.js';
import { useDeletions, useSession } from '../../session/session-context.js';
import { showElsewhere } from '../threads/show-elsewhere.js';
import { classes } from '../../ui/styles/classes.js';
import { isFinding } from '../../ui/input/focus.js';
import { LazyBoundary } from '../../ui/lazy/lazy-boundary.js';
import { showToast } from '../../ui/feedback/toast.js';
import { useNarrow } from '../../browser/use-media.js';
import { isInFront, useWatched } from '../../browser/use-watched.js';
import { useCoveredMessages } from '../../model/messages/covered-messages.js';
import { JumpButton } from './jump-button.js';
import { ListEdge } from './list-edge.js';
import { onCopy } from './copied-text.js';
import { onListKey } from './list-keys.js';
import { noteOpenMenu, onlyClose } from '../../ui/input/closing-click.js';
import { onPress, onTap } from '../../ui/input/long-press.js';
import { shownName, type Partner } from '../../model/conversations/partner.js';
import { ReadPosition } from './read-position.js';
import type { RowActions } from '../../model/messages/row-actions.js';
import { lastSeqOf } from './row-batches.js';
import { isBeingDeleted, quoteIn, RowView } from './row-view.js';
import type { Row } from './rows.js';
import { ScrollAnchor } from './scroll-anchor.js';
import { useFolds } from '../../model/messages/use-folds.js';
import { aboveLine, newLine, useScrollTarget } from './use-scroll-target.js';
import { useLinkedMessage } from './use-linked-message.js';
import type { Way } from '../editing/use-message-tools.js';
import type { Editors } from '../editor/use-editors.js';
import { useUnreadDivider } from './use-unread-divider.js';
import { useReader } from '../../model/messages/use-reader.js';
import { messagesIn, useRowFocus } from './use-row-focus.js';
import { useRowBatches } from './use-row-batches.js';
import { useRows } from './use-rows.js';
import { t } from '../../i18n/translate.js';
import styles from './message-list.module.css';
import rowStyles from '../message/message-row.module.css';

type MessageListProps = {
  readonly partner: Partner;
  readonly timeline: Timeline;
  readonly snapshot: TimelineSnapshot;
  readonly messages: readonly Message[];
  /** Numbers of the selected messages. Undefined if the user is not selecting. */
  readonly selected: ReadonlySet<number> | undefined;
  readonly actions: RowActions;
  readonly editorOf: Editors['of'];
  /** Receives a function that shows a message. */
  readonly way: RefObject<Way | undefined>;
  /** Changes each time the user has sent something. */
  readonly sent: number;
  /** The details or a dialog may cover the list. */
  readonly covered: boolean;
  /** The messages are from the offline copy, not from `timeline`. Looking at them loads and marks nothing. */
  readonly isCopy?: boolean;
  /** For a thread: the name of the list, and what stands before its first message. */
  readonly label?: string;
  readonly beginning?: ReactNode;
};

/** Number of screens above and below the visible part that are loaded in advance. */
const ahead = 2;
/** Number of messages from which one more page makes the timeline drop others, and of those that count as one of its ends. */
const [nearlyFull, edge] = [301, 150];

/**
 * The messages of a conversation, newest at the bottom. The timeline holds a few hundred messages, and all of
 * them are rendered. Near one end, more are loaded, and those at the other end are dropped.
 */
export function MessageList(props: MessageListProps) {
  const { partner, timeline, snapshot, messages, selected, actions, way, sent, covered } = props;
  const { client } = useSession().session;
  const { open: deletions } = useDeletions();
  const scroller = useRef<HTMLDivElement>(null);
  const content = useRef<HTMLOListElement>(null);
  const keeper = useRef<ScrollAnchor>(undefined);
  const look = useRef<() => void>(ignore);
  const [atBottom, setAtBottom] = useState(true);
  const [place] = useState(() => new ReadPosition());
  const [skipped, setSkipped] = useState(false);
  const isNarrow = useNarrow();
  const visible = useWatched(true) && !(covered && isNarrow);
  const isUnderCall = useCoveredMessages(timeline.conversationId);
  const newAfter = useUnreadDivider(snapshot, visible && !isUnderCall, sent);
  const { pending, quotes, hasOlder, loading, problem, conversation } = snapshot;
  const unread = conversation?.unreadCount ?? 0;
  const reader = useReader(conversation, timeline.threadSeq);
  const { isFolded, isGone, unfold, spare } = useFolds(
    reader.inGroup || reader.isEncrypted === true,
    messages,
    timeline.place?.seq,
  );
  // Before anything is loaded, there are only unsent messages.
  const hasNewer = snapshot.hasNewer && messages.length > 0;

  const rows = useRows({
    messages,
    hasOlder,
    pending: hasNewer ? nothing : pending,
    reader,
    newAfter,
    isFolded,
    isGone,
  });
  // A full timeline drops messages at its other end, and with many of them folded, those may be in sight.
  const isFree = messages.length < nearlyFull || messages.filter(isGone).length < edge;
  const { shown, isWhole, began, extend } = useRowBatches(rows, timeline.place?.seq);

  useLayoutEffect(() => {
    if (!scroller.current || !content.current) return;
    const made = new ScrollAnchor(scroller.current, content.current, () => look.current());
    keeper.current = made;
    return () => made.close();
  }, []);

  useLayoutEffect(() => {
    if (!keeper.current) return;
    keeper.current.atEnd = !hasNewer;
    keeper.current.restore();
    if (!isWhole && !keeper.current.isFull) extend();
  }, [shown, hasNewer]);

  const editorOf = (row: Row) =>
    row.kind === 'message'
      ? props.editorOf(row.message)
      : row.kind === 'pending' && props.editorOf(row.entry);
  // An editor can't wait for its row's turn: what is typed meanwhile would go into the composer.
  useLayoutEffect(() => {
    if (rows.slice(0, rows.length - shown.length).some((row) => Boolean(editorOf(row)))) extend(true);
  });

  /** Keeps unread what a jump passes over. A conversation that is not loaded yet may have unread messages. */
  const skipUnread = () => {
    if (timeline.getSnapshot().conversation?.unreadCount !== 0) place.skip();
  };

  useLayoutEffect(() => {
    if (snapshot.skips) skipUnread();
  }, [snapshot.skips]);

  // Return to where the user has read before, as soon as it is loaded.
  const left = useRef(timeline.place);
  useLayoutEffect(() => {
    const seq = left.current?.seq;
    const row = left.current && content.current?.querySelector(`[data-seq="${seq}"]`);
    if (left.current && row) {
      // A jump may have led there.
      if (left.current.seq > (conversation?.readSeq ?? 0)) skipUnread();
      keeper.current?.show(row, left.current.top);
    }
    // It has come after others, and is above those that are rendered.
    if (!row && messages.some((message) => message.seq === seq) && !isWhole) {
      extend(true);
      return;
    }
    // It may have been deleted since.
    if (row || !timeline.getSnapshot().loading) left.current = undefined;
  }, [shown, timeline]);

  const hasLine = rows.some(({ kind }) => kind === 'new');
  const missed = visible ? snapshot.missed : undefined;
  const endLead = useScrollTarget({ timeline, place, content, keeper, newAfter, hasLine, missed });
  // Before the effect that marks messages as read.
  useLinkedMessage(actions.goTo, timeline.threadSeq, conversation !== undefined);

  useEffect(() => {
    look.current = () => {
      const box = scroller.current;
      const kept = keeper.current;
      if (!box || !kept || messages.length === 0) return;
      setAtBottom(kept.atBottom);
      if (props.isCopy) return;
      const { scrollTop, scrollHeight, clientHeight } = box;
      const seqs = seqsInSight(kept);
      const [first] = seqs;
      if (!loading && !problem && isWhole) {
        const below = scrollHeight - scrollTop - clientHeight;
        const mayLoad = (part: readonly Message[], seq?: number) =>
          isFree || part.some((one) => one.seq === seq);
        if (hasOlder && scrollTop < clientHeight * ahead && mayLoad(messages.slice(0, edge), seqs.at(-1)))
          void timeline.loadOlder();
        else if (hasNewer && below < clientHeight * ahead && mayLoad(messages.slice(-edge), first))
          void timeline.loadNewer();
      }
      if (!left.current) timeline.place = kept.atBottom ? undefined : placeIn(kept);
      const last = kept.atBottom ? snapshot.endSeq : seqs.at(-1);
      // Ignore rows that are about to be replaced, or to be followed by missed ones.
      const now = timeline.getSnapshot();
      const settled = !now.loading && !now.isBehind && now.missed === snapshot.missed;
      if (last !== undefined)
        place.follow({ first: first ?? last, last, atEnd: kept.atBottom && isInFront() && !isUnderCall });
      if (visible && settled && conversation && last !== undefined) {
        const { readSeq } = conversation;
        if (isUnderCall) skipUnread();
        const seen = isUnderCall
          ? undefined
          : place.look({ first: first ?? last, last, messages, hasOlder, readSeq });
        if (seen !== undefined) timeline.markRead(seen);
      }
      setSkipped(place.skipped && (first ?? 0) > (conversation?.readSeq ?? 0));
    };
    look.current();
  });

  const onScroll = () => {
    keeper.current?.remember();
    look.current();
  };

  const jump = (onArrived?: () => void) => {
    left.current = undefined;
    endLead();
    const arrive = () => {
      keeper.current?.toBottom();
      onArrived?.();
    };
    if (hasNewer) void timeline.showLatest().then(() => requestAnimationFrame(arrive));
    else arrive();
  };

  const onFocus = useRowFocus(content);

  const lastSent = useRef(sent);
  useLayoutEffect(() => {
    if (sent === lastSent.current) return;
    lastSent.current = sent;
    if (unread > 0 && !place.hasPassed(conversation?.readSeq ?? 0)) place.skip();
    jump();
  });

  const showAll = () => flushSync(() => extend(true));

  /** Nothing is read during a jump. One to a thread may cover this list by the next frame. */
  const runJump = (move: () => Promise<void>) => {
    void place.during(move).then(() => requestAnimationFrame(() => look.current()));
  };

  const toUnread = async () => {
    if (!hasLine) await timeline.showUnread();
    await new Promise(requestAnimationFrame);
    const find = () => content.current?.querySelector(newLine);
    if (!find()) showAll();
    const row = find() ?? rowAfter(content.current, conversation?.readSeq ?? 0);
    place.moved();
    if (row) keeper.current?.show(row, aboveLine);
  };

  /** Shows a message. Those in between are skipped, as after sending. */
  const toMessage = async (seq: number, keepFocus = false) => {
    const isLoaded = messages.some((one) => one.seq === seq);
    const mayBeElsewhere = !isLoaded && (!conversation || conversation.threadNews !== undefined);
    if (mayBeElsewhere && (await showElsewhere(client, timeline, seq))) return;
    skipUnread();
    left.current = undefined;
    spare(seq);
    const find = () => content.current?.querySelector<HTMLElement>(`[data-row="message"][data-seq="${seq}"]`);
    if (!isLoaded) {
      await timeline.showFrom(seq - 1);
      const { problem: trouble, messages: there } = timeline.getSnapshot();
      // The message is older than the user's membership, or the user has deleted it.
      if (!trouble && !there.some((one) => one.seq === seq))
        showToast({ text: t('conversation.notAvailable') });
    }
    await new Promise(requestAnimationFrame);
    skipUnread();
    if (!find()) showAll();
    const row = find();
    if (!row) return;
    place.moved();
    keeper.current?.show(row, aboveLine * 2);
    if (!keepFocus && !isFinding()) row.focus({ preventScroll: true });
    row.animate([{ background: 'var(--selected)' }, {}], 1_500);
    // For `revealHit`.
    row.dispatchEvent(new Event('messageshown', { bubbles: true }));
  };

  useImperativeHandle(way, () => (seq, keepFocus) => runJump(() => toMessage(seq, keepFocus)));

  const toBeginning = async () => {
    if (keeper.current) keeper.current.atBottom = false;
    if (hasOlder) {
      await timeline.showFrom(0);
      await new Promise(requestAnimationFrame);
    }
    showAll();
    place.moved();
    keeper.current?.toTop();
    content.current?.querySelector<HTMLElement>('[data-row="message"]')?.focus({ preventScroll: true });
  };

  const focusLast = () => {
    // The user may have moved on while the messages were loading.
    if (content.current?.contains(document.activeElement))
      messagesIn(content.current).at(-1)?.focus({ preventScroll: true });
  };

  // The buttons lie on the messages, but are not inside of what scrolls.
  const onWheel = ({ target, deltaY }: WheelEvent) => {
    if (!scroller.current?.contains(target as Node)) scroller.current?.scrollBy(0, deltaY);
  };

  const last = rows.findLast(({ kind }) => kind === 'message' || kind === 'pending');
  return (
    <div className={styles.frame} onWheel={onWheel}>
      <div
        ref={scroller}
        className={classes(styles.scroller, !isFree && !loading && styles.resting)}
        onScroll={onScroll}
      >
        <ListEdge
          side="older"
          partner={partner}
          snapshot={snapshot}
          empty={rows.length === 0}
          isCopy={props.isCopy}
          beginning={props.beginning}
          onRetry={() => void (messages.length === 0 ? timeline.showLatest() : timeline.loadOlder())}
        />
        <ol
          ref={content}
          className={classes(
            styles.rows,
            (reader.inGroup || reader.threadSeq !== undefined) && rowStyles.withFaces,
            newAfter === undefined && rowStyles.read,
            selected && styles.selecting,
          )}
          aria-label={
            props.label ??
            (reader.inGroup
              ? t('conversation.messagesIn', { name: shownName(partner) })
              : t('conversation.messagesWith', { name: shownName(partner) }))
          }
          onFocus={onFocus}
          onCopy={onCopy}
          onPointerDownCapture={noteOpenMenu}
          onPointerDown={onPress}
          onClickCapture={onlyClose}
          onClick={onTap}
          onKeyDown={(event) =>
            onListKey(event, {
              Home: () => runJump(toBeginning),
              End: () => jump(focusLast),
              openThread: reader.hasThreads && !reader.threadSeq ? actions.openThread : undefined,
              select: (seq) => actions.select(seq, selected),
            })
          }
        >
          {shown.map((row) => (
            <RowView
              key={row.key}
              above={(lastSeqOf(row) ?? began) < began}
              row={row}
              reader={reader}
              quote={quoteIn(row, quotes, isFolded)}
              selected={selected}
              isDeleting={isBeingDeleted(row, deletions)}
              editor={editorOf(row)}
              focusable={row === last}
              actions={actions}
              onUnfold={unfold}
            />
          ))}
        </ol>
        {hasNewer && (
          <ListEdge
            side="newer"
            partner={partner}
            snapshot={snapshot}
            empty={false}
            onRetry={() => void timeline.loadNewer()}
          />
        )}
      </div>
      <LazyBoundary>
        <StickyDate scroller={scroller} keeper={keeper} messages={messages} />
      </LazyBoundary>
      {reader.writes && !selected && (
        <LazyBoundary>
          <SwipeToReply list={content} messages={messages} onReply={actions.reply} />
        </LazyBoundary>
      )}
      {skipped && unread > 0 && (
        <JumpButton up unread={unread} inGroup={reader.inGroup} onJump={() => runJump(toUnread)} />
      )}
      {conversation?.group && conversation.group.mentionCount > 0 && (
        <LazyBoundary>
          <MentionButton key={conversation.id} conversation={conversation} onShow={actions.goTo} />
        </LazyBoundary>
      )}
      {(!atBottom || hasNewer) && messages.length > 0 && (
        <JumpButton unread={skipped ? 0 : unread} inGroup={reader.inGroup} onJump={() => jump()} />
      )}
    </div>
  );
}

const ignore = () => undefined;
const nothing: readonly OutboxEntry[] = [];

/** The first row with a message after this number. */
function rowAfter(list: HTMLElement | null, seq: number): HTMLElement | undefined {
  const rows = [...(list?.querySelectorAll<HTMLElement>(':scope > [data-seq]') ?? [])];
  return rows.find(({ dataset: { seq: first, last = first } }) => Number(last) > seq);
}

/** The first visible message, and its distance from the top. */
function placeIn(keeper: ScrollAnchor): Place | undefined {
  const [first] = keeper.seen.flatMap(({ element, top }) => {
    const { seq, row } = (element as HTMLElement).dataset;
    // A folded row may begin with another message next time.
    return seq === undefined || row === 'folded' ? [] : { seq: Number(seq), top };
  });
  return first;
}

/** Numbers of the visible messages. */
function seqsInSight(keeper: ScrollAnchor): readonly number[] {
  const rows = keeper.seen.map(({ element }) => (element as HTMLElement).dataset);
  return rows.flatMap(({ seq, last = seq }) => (seq === undefined ? [] : [Number(seq), Number(last)]));
}
