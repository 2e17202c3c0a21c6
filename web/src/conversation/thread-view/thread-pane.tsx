import { useEffect, useLayoutEffect, useMemo, useState } from 'react';
import { rightsIn } from '../../../../src/client/rules/group-rights.js';
import type { ThreadName } from '../../../../src/client/rpc/thread-client.js';
import { threadKey } from '../../../../src/client/rules/thread-key.js';
import { isEncryptedDirect } from '../../../../src/model/content/encryption.js';
import { BlockedNote } from '../composer/blocked-note.js';
import { barredText } from '../../model/conversations/barred-text.js';
import { EphemeralReplies } from '../interactions/ephemeral-replies.js';
import { Composer } from '../composer/composer.js';
import { MessageDialogs } from '../message-actions/message-dialogs.js';
import { MessageList } from '../timeline/message-list.js';
import { partnerOf, shownName } from '../../model/conversations/partner.js';
import { editLastMessage } from '../editing/edit-last-message.js';
import { SelectionBar } from '../message-actions/selection-bar.js';
import { ActionErrorBar } from '../editing/action-error-bar.js';
import { ChangeNotes } from '../editing/change-notes.js';
import { listedRows } from '../editor/edit.js';
import { useEditors } from '../editor/use-editors.js';
import { useOptimisticMessages } from '../../model/messages/use-optimistic-messages.js';
import { useMessageTools } from '../editing/use-message-tools.js';
import { useTimeline, type OpenTimeline } from '../../model/conversations/use-timeline.js';
import { NonMemberNote } from '../mentions/non-member-note.js';
import { usePeople, useSession } from '../../session/session-context.js';
import { focusIfLost, hasKeys, isInThread } from '../../ui/input/focus.js';
import { Notice } from '../../ui/feedback/notice.js';
import { formatRoute, isList, readdress, useRoute } from '../../navigation/route.js';
import { returnTo } from '../../navigation/history.js';
import { modName, useHotkeys } from '../../ui/input/use-hotkeys.js';
import { t } from '../../i18n/translate.js';
import { UnreadMark } from '../threads/unread-mark.js';
import { useUnreadThreads } from '../threads/use-thread-list.js';
import { useThreadName } from '../threads/use-thread-name.js';
import { threadDraft } from '../threads/thread-draft.js';
import { ThreadHeader } from './thread-header.js';
import styles from './thread-pane.module.css';
import { threadRoute } from '../../model/conversations/thread-route.js';

type ThreadPaneProps = ThreadName & {
  /** The address without the thread. */
  readonly back: string;
  /** Something is going on in the conversation that Escape ends first, if the user is there. */
  readonly covered?: boolean;
};

/** A thread beside its conversation or the list of threads. Where there is no room for both, it covers them. */
export function ThreadPane(props: ThreadPaneProps) {
  const { conversationId, threadSeq } = props;
  const opened = useTimeline({ conversationId }, threadSeq);
  useFocusReturn(conversationId, threadSeq);
  return (
    <section className={styles.pane} aria-label={t('threads.thread')} data-pane="thread">
      {opened && <OpenThread {...opened} {...props} />}
    </section>
  );
}

function OpenThread(props: OpenTimeline & ThreadPaneProps) {
  const { timeline, snapshot, conversationId, threadSeq, back, covered = false } = props;
  const { saved } = useSession();
  const { conversation, root, problem, left } = snapshot;
  const messages = useOptimisticMessages(snapshot);
  const editors = useEditors({ conversation, messages, rows: listedRows(snapshot, messages) });
  const [selected, setSelected] = useState<ReadonlySet<number>>();
  const [sent, setSent] = useState(0);
  const [alsoToGroup, setAlsoToGroup] = useState(false);
  const tools = useMessageTools({
    timeline,
    id: conversationId,
    onSelected: setSelected,
    onEdit: editors.begin,
  });
  const { actions, about, leave, dialog, trouble } = tools;

  const hotkeys = useMemo(() => {
    const stop = selected ? () => setSelected(undefined) : about && leave;
    return { Escape: () => (!covered || isInThread()) && (stop ?? (() => returnTo(back)))() };
  }, [selected, about, leave, back, covered]);
  useHotkeys(hotkeys);

  const selecting = selected !== undefined;
  useLayoutEffect(() => {
    if (!selecting) focusIfLost();
  }, [selecting]);

  // The message is an answer, or has become one.
  const outer = root?.threadSeq;
  useEffect(() => {
    if (outer) readdress(threadRoute(conversationId, outer, threadSeq));
  }, [conversationId, outer, threadSeq]);

  // The group's own page offers to join.
  const route = useRoute();
  useEffect(() => {
    if (isList(route) && !left && problem?.reason === 'CONVERSATION_NOT_FOUND')
      readdress({ page: 'conversation', id: conversationId, thread: route.thread, at: route.at });
  });

  const partner = partnerOf(conversation, { conversationId }, saved.username, usePeople());
  const rights = conversation?.group && rightsIn(conversation.group);
  const barred = barredText(conversation);
  const name = { conversationId, threadSeq };
  const head = (
    <ThreadHeader
      name={name}
      root={root}
      conversation={conversation}
      back={back}
      place={shownName(partner)}
      attempt={actions.attempt}
    />
  );
  if (left || (problem?.final && messages.length === 0)) {
    return (
      <>
        {head}
        <p className={styles.gone}>{t('threads.notAvailable')}</p>
      </>
    );
  }
  return (
    <>
      {selected ? (
        <SelectionBar
          messages={messages}
          selected={selected}
          conversationId={conversationId}
          moderates={rights?.moderate === true}
          onForward={(chosen) => actions.open({ kind: 'forward', messages: chosen })}
          onMove={conversation?.group && ((chosen) => actions.open({ kind: 'move', messages: chosen }))}
          onDone={() => setSelected(undefined)}
        />
      ) : (
        head
      )}
      <MessageList
        partner={partner}
        timeline={timeline}
        snapshot={snapshot}
        messages={messages}
        selected={selected}
        actions={actions}
        sent={sent}
        editorOf={editors.of}
        way={tools.way}
        covered={false}
        label={t('threads.messages')}
        beginning={<p className={styles.beginning}>{!root && t('threads.rootUnseen')}</p>}
      />
      {editors.rest}
      <NextThread {...name} />
      {conversation && <NonMemberNote conversation={conversation} message={messages.at(-1)} />}
      <EphemeralReplies conversationId={conversationId} threadSeq={threadSeq} />
      <ChangeNotes {...name} messages={messages} onEdit={editors.begin} />
      {trouble && <ActionErrorBar trouble={trouble} onClose={tools.forgive} />}
      {barred ? (
        <div className={styles.closed}>
          <Notice>{barred}</Notice>
        </div>
      ) : conversation?.blocked ? (
        <BlockedNote partner={partner} />
      ) : (
        <Composer
          partner={partner}
          timeline={timeline}
          snapshot={snapshot}
          about={about}
          actions={actions}
          draft={threadDraft(conversationId, threadSeq)}
          label={t('threads.answerHere')}
          extras={() => ({ alsoToGroup })}
          onLeave={leave}
          onLast={() => editLastMessage(snapshot, messages, saved.accountId, actions)}
          onSent={() => {
            setSent((count) => count + 1);
            setAlsoToGroup(false);
          }}
          below={
            <label className={styles.also}>
              <input
                type="checkbox"
                checked={alsoToGroup}
                onChange={({ target }) => setAlsoToGroup(target.checked)}
              />
              {(conversation && !conversation.group) || isEncryptedDirect(conversationId)
                ? t('threads.alsoToConversation')
                : t('threads.alsoToGroup')}
            </label>
          }
        />
      )}
      {dialog && (
        <MessageDialogs dialog={dialog} messages={messages} actions={actions} onClose={tools.closeDialog} />
      )}
    </>
  );
}

/** When the thread closes, keyboard users continue at what has led into it. */
function useFocusReturn(conversationId: string, threadSeq: number): void {
  useEffect(() => {
    const giveBack = () => {
      if (
        document.activeElement !== document.body ||
        !hasKeys() ||
        document.querySelector('[data-pane="thread"]')
      )
        return;
      const key = CSS.escape(threadKey(conversationId, threadSeq));
      const way = `[data-row="message"][data-seq="${threadSeq}"], [data-thread="${key}"]`;
      document.querySelector<HTMLElement>(way)?.focus({ preventScroll: true });
      focusIfLost();
    };
    return () => void requestAnimationFrame(giveBack);
  }, [conversationId, threadSeq]);
}

/** Leads on to the next thread with unread answers: of the group, or of all groups beside their list. */
function NextThread({ conversationId, threadSeq }: ThreadName) {
  const others = useUnreadThreads(useRoute().page === 'threads' ? undefined : conversationId).filter(
    ({ thread }) => thread.conversationId !== conversationId || thread.seq !== threadSeq,
  );
  // One that was left half read comes last.
  const next =
    others.find(({ thread }) => thread.conversationId === conversationId && thread.seq > threadSeq) ??
    others[0];
  const nameOf = useThreadName();
  const href = next && formatRoute(threadRoute(next.thread.conversationId, next.thread.seq));
  useHotkeys(useMemo(() => (href ? { 'mod+.': () => (location.hash = href) } : {}), [href]));
  if (!next) return null;
  return (
    <a className={styles.next} href={href} title={`${modName} .`}>
      <span className={styles.lead}>{t('threads.next')}</span>{' '}
      <bdi className={styles.name}>{nameOf(next.root)}</bdi> <UnreadMark thread={next.thread} />
    </a>
  );
}
