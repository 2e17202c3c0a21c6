import { useMemo, useState, type ReactNode } from 'react';
import { affects } from '../../../../src/client/outbox/outbox-change.js';
import type { Conversation, Message } from '../../../../src/client/types.js';
import { PreviewContext } from '../../model/messages/preview-context.js';
import type { RowActions } from '../../model/messages/row-actions.js';
import { useFolds } from '../../model/messages/use-folds.js';
import { useLiveMessages } from '../../model/messages/use-live-messages.js';
import { useReader } from '../../model/messages/use-reader.js';
import { useSession } from '../../session/session-context.js';
import { onPress, onTap } from '../../ui/input/long-press.js';
import { classes } from '../../ui/styles/classes.js';
import { isSameDay } from '../../ui/time/times.js';
import { ChangeNotes } from '../editing/change-notes.js';
import { useEditors } from '../editor/use-editors.js';
import { MessageDialogs } from '../message-actions/message-dialogs.js';
import { MessageRow } from '../message/message-row.js';
import rowStyles from '../message/message-row.module.css';
import { FoldedRow } from '../timeline/folded-row.js';
import { InlineComposer } from './inline-composer.js';
import { onListedKey } from './listed-keys.js';
import styles from './listed-messages.module.css';
import { ReplyBox } from './reply-box.js';
import { useListedActions, type Wish } from './use-listed-actions.js';

type ListedMessagesProps = {
  readonly conversationId: string;
  /** Undefined until it is loaded. The messages are read-only until then. */
  readonly conversation: Conversation | undefined;
  /** Oldest first. */
  readonly messages: readonly Message[];
  /** The messages are shown as a part of this thread. */
  readonly threadSeq?: number;
  /** Adds a field for replies to that thread, or else to the conversation. */
  readonly hasReplyBox?: boolean;
  /** A reply was written here, and `messages` will include it. Otherwise, it is added below the message that it answers. */
  readonly onReplied?: (reply: Message) => void;
  /** The user has not joined the group. */
  readonly isPreview?: boolean;
  /** List items above a message, such as a divider. */
  readonly above?: (message: Message, previous: Message | undefined) => readonly ReactNode[];
  /** What is shown in place of a message's text. */
  readonly excerptOf?: (message: Message) => ReactNode;
  /** Replaces some of the actions. */
  readonly overrides?: Partial<RowActions>;
};

/** Milliseconds within which a sender's messages share one byline. */
const closely = 5 * 60_000;

/** Messages of one conversation outside its timeline, with the same rows, actions and dialogs. */
export function ListedMessages(props: ListedMessagesProps) {
  const {
    conversationId,
    conversation,
    threadSeq,
    hasReplyBox = false,
    isPreview = false,
    overrides,
  } = props;
  const { outbox } = useSession().session;
  const member = useReader(isPreview ? undefined : conversation, threadSeq);
  const reader = useMemo(
    () => ({ ...member, isListed: true, ...(isPreview && { inGroup: true, isPreview }) }),
    [member, isPreview],
  );
  const [replies, setReplies] = useState<readonly Message[]>([]);
  const { messages, quoteOf } = useLiveMessages(withReplies(props.messages, replies), {
    isLive: !isPreview,
    withThreads: reader.hasThreads && !threadSeq,
  });
  const editors = useEditors({ conversation, messages, rows: messages });
  const onEdit = overrides?.rewrite ?? editors.begin;
  const listed = useListedActions({ conversationId, messages, topics: reader.topics, isPreview, onEdit });
  const { wish, dialog } = listed;
  const actions = useMemo(() => ({ ...listed.actions, ...overrides }), [listed.actions, overrides]);
  const { isFolded, unfold } = useFolds(reader.inGroup || reader.isEncrypted === true);
  // `after`: the last wish when the user closed the reply box. A later one opens it again.
  const [box, setBox] = useState<{ readonly isOpen: boolean; readonly after?: Wish | undefined }>();
  const isWriting = hasReplyBox && (box?.isOpen === true || wish !== box?.after);

  const answersIn = threadSeq ?? (isWriting && wish === box?.after ? undefined : wish?.message.threadSeq);
  const composer = (wish ?? isWriting) && (
    <InlineComposer
      key={`composer ${answersIn ?? ''}`}
      conversationId={conversationId}
      messages={messages}
      wish={wish}
      threadSeq={answersIn}
      onClose={isWriting ? () => setBox({ isOpen: false, after: wish }) : undefined}
      onStored={props.onReplied ?? ((reply) => setReplies((before) => [...before, reply]))}
    />
  );
  const items = messages.flatMap((message, at) => {
    const previous = messages[at - 1];
    const dividers = props.above?.(message, previous).filter(Boolean) ?? [];
    const quote = quoteOf(message);
    // Only members can load quotes. A reply that was written here needs none.
    const hasQuote = !isPreview && !replies.some(({ seq }) => seq === message.seq);
    const row = isFolded(message) ? (
      <FoldedRow key={message.seq} messages={[message]} reader={reader} onUnfold={unfold} />
    ) : (
      <MessageRow
        key={message.seq}
        reader={reader}
        actions={actions}
        message={hasQuote ? message : withoutQuote(message)}
        quote={typeof quote === 'object' && isFolded(quote) ? 'folded' : quote}
        excerpt={props.excerptOf?.(message)}
        editor={editors.of(message)}
        first={dividers.length > 0 || previous?.seq === threadSeq || !continues(previous, message)}
        last={!continues(message, messages[at + 1])}
        above={false}
        selected={undefined}
        selection={undefined}
        focusable={at === 0}
      />
    );
    return [...dividers, row, !hasReplyBox && message.seq === wish?.message.seq && composer];
  });
  const isChanging = outbox.changes.some(({ change }) => messages.some((one) => affects(change, one)));
  return (
    <PreviewContext value={isPreview}>
      {/* As a pane, it tells pickers, pasted files and typed keys which of several lists is meant. */}
      <ol
        className={classes(styles.rows, (reader.inGroup || threadSeq !== undefined) && rowStyles.withFaces)}
        data-pane="listed"
        onPointerDown={onPress}
        onClick={onTap}
        onKeyDown={(event) => onListedKey(event, reader.hasThreads ? actions.openThread : undefined)}
      >
        {[...items, hasReplyBox && composer]}
        {hasReplyBox && (threadSeq !== undefined || !reader.topics) && reader.writes && !isWriting && (
          <ReplyBox
            conversationId={conversationId}
            threadSeq={threadSeq}
            takesFocus={box?.isOpen === false}
            onOpen={() => setBox({ isOpen: true })}
          />
        )}
      </ol>
      {editors.rest}
      {isChanging && (
        <ChangeNotes
          conversationId={conversationId}
          messages={messages}
          onEdit={onEdit}
          {...(answersIn && { threadSeq: answersIn })}
        />
      )}
      {dialog && (
        <MessageDialogs dialog={dialog} messages={messages} actions={actions} onClose={listed.closeDialog} />
      )}
    </PreviewContext>
  );
}

/** Puts the replies that were written here below the messages that they answer, or else at the end. */
function withReplies(messages: readonly Message[], replies: readonly Message[]): readonly Message[] {
  const added = replies.filter(({ seq }) => !messages.some((one) => one.seq === seq));
  const expand = (message: Message): readonly Message[] => [
    message,
    ...added.filter(({ replyTo }) => replyTo === message.seq).flatMap(expand),
  ];
  const all = [...messages, ...added];
  const loose = added.filter(({ replyTo }) => !all.some(({ seq }) => seq === replyTo));
  return [...messages, ...loose].flatMap(expand);
}

function continues(previous: Message | undefined, message: Message | undefined): boolean {
  if (!previous || previous.senderId !== message?.senderId) return false;
  const [then, now] = [previous.createTime, message.createTime];
  return now >= then && now - then < closely && isSameDay(then, now);
}

function withoutQuote(message: Message): Message {
  const { replyTo, ...rest } = message;
  return replyTo === undefined ? message : rest;
}
