import { useLayoutEffect, useMemo, useState } from 'react';
import { rightsIn } from '../../../src/client/rules/group-rights.js';
import type { Target } from '../../../src/client/types.js';
import { isEncrypted, isEncryptedDirect } from '../../../src/model/content/encryption.js';
import {
  BlockedNote,
  GonePane,
  MessageDialogs,
  NonMemberPane,
  PinnedBar,
  ReceiptsNote,
  ReportsNote,
  SelectionBar,
  ComposerNotes,
} from './lazy.js';
import { EphemeralReplies } from './composer/lazy.js';
import { CallPanel } from '../calls/lazy.js';
import { IncidentBar } from '../incidents/lazy.js';
import { FindBar } from '../search/lazy.js';
import { UnreadThreadsBar, ThreadPane } from './thread-view/lazy.js';
import { lazy } from '../ui/lazy/lazy-component.js';
import { useBlocked, usePeople, useSession } from '../session/session-context.js';
import { useTopic } from './composer/use-topic.js';
import { classes } from '../ui/styles/classes.js';
import { focusIfLost, isInThread } from '../ui/input/focus.js';
import { LazyBoundary, NotLoaded } from '../ui/lazy/lazy-boundary.js';
import { Notice } from '../ui/feedback/notice.js';
import { PaneLoading } from '../ui/layout/pane-loading.js';
import { formatRoute, useRoute, type Part } from '../navigation/route.js';
import { useNarrow } from '../browser/use-media.js';
import { useHotkeys } from '../ui/input/use-hotkeys.js';
import { Composer } from './composer/composer.js';
import { ConversationHeader } from './header/conversation-header.js';
import { OfflineNote } from './header/offline-note.js';
import { useOfflineCopy } from '../offline-copy/use-offline-copy.js';
import { t } from '../i18n/translate.js';
import styles from '../ui/styles/split-pane.module.css';
import { draftName } from '../session/drafts/draft-name.js';
import { renameWithUrgency } from '../session/drafts/draft-urgency.js';
import { noteOpenConversation, openRoute } from '../model/conversations/thread-route.js';
import { MessageList } from './timeline/message-list.js';
import { barredText } from '../model/conversations/barred-text.js';
import { partnerOf } from '../model/conversations/partner.js';
import { editLastMessage } from './editing/edit-last-message.js';
import { useOptimisticMessages } from '../model/messages/use-optimistic-messages.js';
import { useMessageTools } from './editing/use-message-tools.js';
import { listedRows } from './editor/edit.js';
import { ActionErrorBar } from './editor/lazy.js';
import { useEditors } from './editor/use-editors.js';
import { useTimeline, type OpenTimeline } from '../model/conversations/use-timeline.js';

const Details = lazy(async () => (await import('./details/details.js')).Details);

type ConversationPaneProps = {
  readonly target: Target;
  /** The part of the details that is open beside the conversation. */
  readonly part: Part | undefined;
  /** Or the thread, by the number of its first message. */
  readonly thread: number | undefined;
};

/** A conversation: its messages and the text field. */
export function ConversationPane(props: ConversationPaneProps) {
  const opened = useTimeline(props.target);
  return opened ? <OpenConversation {...opened} {...props} /> : <PaneLoading />;
}

function OpenConversation(props: OpenTimeline & ConversationPaneProps) {
  const { timeline, target, part, thread } = props;
  const offline = useOfflineCopy(props.snapshot, timeline.conversationId ?? target.conversationId);
  const { snapshot } = offline;
  const { saved, drafts, model } = useSession();
  const isLinked = 'at' in useRoute();
  const people = usePeople();
  const { conversation, problem } = snapshot;
  const messages = useOptimisticMessages(snapshot);
  const editors = useEditors({ conversation, messages, rows: listedRows(snapshot, messages) });
  const [selected, setSelected] = useState<ReadonlySet<number>>();
  const [sent, setSent] = useState(0);
  const [isFinding, setIsFinding] = useState(false);

  const id = conversation?.id ?? target.conversationId;
  noteOpenConversation(id);
  const tools = useMessageTools({ timeline, id, onSelected: setSelected, onEdit: editors.begin });
  const { actions, about, leave, dialog, trouble } = tools;
  const { sent: topicSent, ...topic } = useTopic(conversation);
  const isDivided = (part ?? thread) !== undefined;
  const isCovered = useNarrow() && isDivided;
  const canFind = id !== undefined && !isCovered;

  const hotkeys = useMemo(() => {
    const stopFinding = isFinding ? () => setIsFinding(false) : undefined;
    const stop = selected ? () => setSelected(undefined) : ((about && leave) ?? stopFinding);
    // Once the bar is open, the browser's own search follows.
    const find = () => canFind && !isFinding && !selected && setIsFinding(true);
    return { 'mod+f': find, ...(stop && { Escape: () => !isInThread() && stop() }) };
  }, [selected, about, leave, isFinding, canFind]);
  useHotkeys(hotkeys);

  // The selection bar and its checkboxes disappear, and one of them had the focus.
  const selecting = selected !== undefined;
  useLayoutEffect(() => {
    if (!selecting) focusIfLost();
  }, [selecting]);

  // The field keeps the old name until its text has the new one. Empty for a moment, it would lose the caret's place.
  const newestDraft = draftName({ ...target, ...(id !== undefined && { conversationId: id }) });
  const [draft, setDraft] = useState(newestDraft);
  useLayoutEffect(() => {
    const { username } = target;
    if (id !== undefined && username !== undefined)
      renameWithUrgency(drafts, draftName({ username }), draftName({ conversationId: id }));
    setDraft(newestDraft);
  }, [id, target.username, drafts, newestDraft]);

  useBlocked();
  // Before the first message, only the list of blocked people has this information.
  const isBlocked = conversation
    ? conversation.blocked === true
    : model.blocked.hasName(target.username ?? '');
  const partner = { ...partnerOf(conversation, target, saved.username, people), blocked: isBlocked };
  const { name, kind } = partner;
  const nothing = messages.length === 0 && snapshot.pending.length === 0;
  if (snapshot.left || (problem?.reason === 'CONVERSATION_NOT_FOUND' && messages.length === 0)) {
    return (
      <LazyBoundary waiting={<PaneLoading />} failed={(retry) => <NotLoaded retry={retry} />}>
        {snapshot.left && !isLinked ? (
          <GonePane alone title={t('conversation.notInGroup')} unsentTo={id}>
            {t('conversation.notInGroupText')}
          </GonePane>
        ) : (
          <NonMemberPane timeline={timeline} />
        )}
      </LazyBoundary>
    );
  }
  const unknown = problem?.reason === 'ACCOUNT_NOT_FOUND' && nothing;
  const hasDetails = kind === 'group' || (kind === 'person' && !unknown);
  const rights = conversation?.group && rightsIn(conversation.group);
  const barred = barredText(conversation);
  const blocked = isBlocked && !barred;
  const mayCall = hasDetails && !barred && !blocked && !isEncrypted(id);
  const head = (
    <ConversationHeader
      partner={partner}
      conversation={conversation}
      target={target}
      hasDetails={hasDetails}
      mayCall={mayCall}
      onFind={id === undefined ? undefined : () => setIsFinding(true)}
    />
  );
  return (
    <div className={classes(styles.place, isDivided && styles.divided)}>
      <div className={styles.conversation} data-pane>
        {selected ? (
          <LazyBoundary>
            <SelectionBar
              messages={messages}
              selected={selected}
              conversationId={timeline.conversationId ?? ''}
              moderates={rights?.moderate === true}
              onForward={(chosen) => actions.open({ kind: 'forward', messages: chosen })}
              onMove={conversation?.group && ((chosen) => actions.open({ kind: 'move', messages: chosen }))}
              onDone={() => setSelected(undefined)}
            />
          </LazyBoundary>
        ) : isFinding && id !== undefined ? (
          <LazyBoundary waiting={head} failed={() => head}>
            <FindBar
              conversationId={id}
              onShow={(seq) => tools.way.current?.(seq, true)}
              onClose={() => setIsFinding(false)}
            />
          </LazyBoundary>
        ) : (
          head
        )}
        {conversation?.group && !isEncryptedDirect(id) && (
          <LazyBoundary>
            <IncidentBar conversationId={conversation.id} />
          </LazyBoundary>
        )}
        {!isCovered && (
          <LazyBoundary>
            <CallPanel target={target} conversation={conversation} mayCall={mayCall} />
          </LazyBoundary>
        )}
        {conversation?.group?.reportCount !== undefined && !isEncryptedDirect(id) && (
          <LazyBoundary>
            <ReportsNote conversation={conversation} />
          </LazyBoundary>
        )}
        {conversation?.group?.readReceipts === 'required' && (
          <LazyBoundary>
            <ReceiptsNote />
          </LazyBoundary>
        )}
        {offline.isOffline && messages.length + (offline.pins?.length ?? 0) > 0 && (
          <OfflineNote time={offline.time} showNewest={offline.showNewest} />
        )}
        {conversation && (
          <LazyBoundary>
            <PinnedBar
              key={conversation.id}
              conversation={conversation}
              offline={offline}
              actions={actions}
            />
          </LazyBoundary>
        )}
        {conversation?.threadNews && (
          <LazyBoundary>
            <UnreadThreadsBar conversationId={conversation.id} open={thread} />
          </LazyBoundary>
        )}
        {unknown ? (
          <LazyBoundary waiting={<PaneLoading />} failed={(retry) => <NotLoaded retry={retry} />}>
            <GonePane title={t('conversation.nobodyCalled', { name })}>
              {t('conversation.nobodyCalledText')}
            </GonePane>
          </LazyBoundary>
        ) : (
          <MessageList
            key={String(offline.isCopy)}
            isCopy={offline.isCopy}
            partner={partner}
            timeline={timeline}
            snapshot={snapshot}
            messages={messages}
            selected={selected}
            actions={actions}
            editorOf={editors.of}
            way={tools.way}
            sent={sent}
            covered={isDivided}
          />
        )}
        {editors.rest}
        {conversation && (
          <LazyBoundary>
            <ComposerNotes conversation={conversation} messages={messages} onEdit={editors.begin} />
          </LazyBoundary>
        )}
        {conversation && (
          <LazyBoundary>
            <EphemeralReplies conversationId={conversation.id} />
          </LazyBoundary>
        )}
        {trouble && (
          <LazyBoundary>
            <ActionErrorBar trouble={trouble} onClose={tools.forgive} />
          </LazyBoundary>
        )}
        {barred && (
          <div className={styles.closed}>
            <Notice>{barred}</Notice>
          </div>
        )}
        {blocked && (
          <LazyBoundary>
            <BlockedNote partner={partner} />
          </LazyBoundary>
        )}
        {!barred && !unknown && !blocked && (
          <Composer
            partner={partner}
            draft={draft}
            timeline={timeline}
            snapshot={snapshot}
            about={about}
            onLeave={leave}
            onLast={() => editLastMessage(snapshot, messages, saved.accountId, actions)}
            actions={actions}
            {...topic}
            onSent={() => {
              setSent((count) => count + 1);
              topicSent?.();
            }}
          />
        )}
      </div>
      {dialog && (
        <LazyBoundary>
          <MessageDialogs dialog={dialog} messages={messages} actions={actions} onClose={tools.closeDialog} />
        </LazyBoundary>
      )}
      {thread !== undefined && id !== undefined && (
        <LazyBoundary key={thread} waiting={<PaneLoading />} failed={(retry) => <NotLoaded retry={retry} />}>
          <ThreadPane
            conversationId={id}
            threadSeq={thread}
            back={formatRoute(openRoute(id))}
            covered={'Escape' in hotkeys}
          />
        </LazyBoundary>
      )}
      {part && (conversation !== undefined || hasDetails) && (
        <LazyBoundary waiting={<PaneLoading />} failed={(retry) => <NotLoaded retry={retry} />}>
          <Details
            part={part}
            conversation={conversation}
            target={target}
            messages={snapshot.messages}
            covered={'Escape' in hotkeys}
          />
        </LazyBoundary>
      )}
    </div>
  );
}
