import { useEffect, useEffectEvent, useLayoutEffect, useRef, type KeyboardEvent } from 'react';
import { threadKey } from '../../../../src/client/rules/thread-key.js';
import type { Message } from '../../../../src/client/types.js';
import { t } from '../../i18n/translate.js';
import { partnerOf } from '../../model/conversations/partner.js';
import { useTimeline, type OpenTimeline } from '../../model/conversations/use-timeline.js';
import { composeTargetName } from '../../model/messages/compose-target.js';
import { draftName } from '../../session/drafts/draft-name.js';
import { usePeople, useSession } from '../../session/session-context.js';
import { isConverting } from '../../ui/input/typing.js';
import { Composer } from '../composer/composer.js';
import { ActionErrorBar } from '../editing/action-error-bar.js';
import { useMessageTools } from '../editing/use-message-tools.js';
import { useEditors } from '../editor/use-editors.js';
import { EphemeralReplies } from '../interactions/ephemeral-replies.js';
import { PendingRow } from '../message/pending-row.js';
import { threadDraft } from '../threads/thread-draft.js';
import styles from './listed-messages.module.css';
import type { Wish } from './use-listed-actions.js';

type InlineComposerProps = {
  readonly conversationId: string;
  readonly threadSeq: number | undefined;
  /** The messages around it, which may be older than those of its timeline. */
  readonly messages: readonly Message[];
  readonly wish: Wish | undefined;
  /** For the reply box of a thread, which stays open until this is called. */
  readonly onClose?: (() => void) | undefined;
  /** A server has stored a reply to one of the messages. */
  readonly onStored: (reply: Message) => void;
};

const ignore = () => undefined;

/**
 * Items of a list of messages: the replies that are on their way, and the field for a reply. The draft is
 * the one of the conversation or thread, so a text that is left here waits there.
 */
export function InlineComposer(props: InlineComposerProps) {
  const opened = useTimeline({ conversationId: props.conversationId }, props.threadSeq);
  return opened && <OpenComposer {...opened} {...props} />;
}

function OpenComposer(props: OpenTimeline & InlineComposerProps) {
  const { timeline, snapshot, conversationId, threadSeq, messages, wish, onClose, onStored } = props;
  const { drafts, saved, session } = useSession();
  const isListed = (seq: number | undefined) => messages.some((message) => message.seq === seq);
  const pending = snapshot.pending.filter(({ replyTo }) => onClose !== undefined || isListed(replyTo));
  const editors = useEditors({
    conversation: snapshot.conversation,
    messages: snapshot.messages,
    rows: pending,
  });
  const tools = useMessageTools({ timeline, id: conversationId, onSelected: ignore, onEdit: editors.begin });
  const { actions, about, leave, trouble, way } = tools;
  const partner = partnerOf(snapshot.conversation, { conversationId }, saved.username, usePeople());
  const draft = threadSeq ? threadDraft(conversationId, threadSeq) : draftName({ conversationId });
  const isOpen = onClose !== undefined || isListed(about?.seq);
  const item = useRef<HTMLLIElement>(null);
  const rowOf = (seq: number | undefined) =>
    item.current?.parentElement?.querySelector<HTMLElement>(
      `[data-row="message"][data-seq="${String(seq)}"]`,
    );

  useLayoutEffect(() => {
    if (wish) actions.reply(wish.message);
  }, [wish, actions]);
  useEffect(() => {
    way.current = (seq) => rowOf(seq)?.focus();
    return () => {
      way.current = undefined;
      // Without a text, the conversation need not remember the reply.
      const name = composeTargetName(threadKey(conversationId, threadSeq));
      if (drafts.get(name).startsWith('reply') && drafts.get(draft) === '') drafts.set(name, '');
    };
  }, [way, drafts, draft, conversationId, threadSeq]);
  useEffect(() => {
    if (!isOpen) {
      if (document.activeElement === document.body) rowOf(wish?.message.seq)?.focus({ preventScroll: true });
      return;
    }
    item.current?.querySelector<HTMLElement>('[data-writing]')?.focus({ preventScroll: true });
    item.current?.scrollIntoView({ block: 'nearest' });
  }, [isOpen, wish]);
  const onReply = useEffectEvent((reply: Message) => {
    const isHere = onClose ? reply.threadSeq === threadSeq : isListed(reply.replyTo);
    if (reply.conversationId === conversationId && isHere) onStored(reply);
  });
  useEffect(
    () =>
      session.outbox.on((event) => {
        if (event.type === 'stored') onReply(event.message);
      }),
    [session],
  );

  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key !== 'Escape' || event.defaultPrevented || isConverting(event.nativeEvent)) return;
    // React also passes on the keys of menus and dialogs.
    if (!event.currentTarget.contains(event.target as Node)) return;
    event.preventDefault();
    if (about) leave();
    else onClose?.();
  };
  const unloaded = messages.filter(({ seq }) => !snapshot.messages.some((one) => one.seq === seq));
  return (
    <>
      {pending.map((entry) => (
        <PendingRow
          key={entry.key}
          entry={entry}
          actions={actions}
          quote={messages.find(({ seq }) => seq === entry.replyTo)}
          editor={editors.of(entry)}
          first
          last
          focusable
        />
      ))}
      <li className={styles.rest}>{editors.rest}</li>
      <li ref={item} className={styles.composer} onKeyDown={onKeyDown} hidden={!isOpen && !trouble}>
        {isOpen && <EphemeralReplies conversationId={conversationId} {...(threadSeq && { threadSeq })} />}
        {trouble && <ActionErrorBar trouble={trouble} onClose={tools.forgive} />}
        {isOpen && (
          <Composer
            partner={partner}
            timeline={timeline}
            about={about}
            actions={actions}
            draft={draft}
            {...(threadSeq && { label: t('threads.answerHere') })}
            snapshot={{ ...snapshot, messages: [...unloaded, ...snapshot.messages] }}
            onLeave={leave}
            onLast={() => false}
            onSent={ignore}
          />
        )}
      </li>
    </>
  );
}
