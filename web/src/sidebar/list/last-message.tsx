import { useSyncExternalStore } from 'react';
import type { ListedConversation } from '../../../../src/client/conversations/conversation-list.js';
import { targetOfConversation } from '../../../../src/client/rules/conversation-names.js';
import type { OutboxEntry } from '../../../../src/client/outbox/outbox-entry.js';
import type { Message } from '../../../../src/client/types.js';
import { isEncryptedDirect } from '../../../../src/model/content/encryption.js';
import { UrgentBadge, UrgentMark } from '../../model/messages/urgent-badge.js';
import { urgentOf } from '../../model/messages/use-urgent.js';
import { draftName } from '../../session/drafts/draft-name.js';
import { isDelayed } from '../../model/messages/is-delayed.js';
import { CallLine } from '../../calls/lazy.js';
import { useBlocked, useChat, useDeletions, usePeople, useSession } from '../../session/session-context.js';
import { EditIcon, ThreadIcon } from '../../ui/icons/icons.js';
import { classes } from '../../ui/styles/classes.js';
import { LazyBoundary } from '../../ui/lazy/lazy-boundary.js';
import { t } from '../../i18n/translate.js';
import styles from './conversation-row.module.css';
import {
  additionIn,
  firstName,
  oneLine,
  previewOf,
  pendingLine,
  writerOf,
} from '../../model/messages/preview.js';

type LastMessageProps = {
  readonly conversation: ListedConversation;
  /** The conversation is open beside the list, so its draft need not be shown. */
  readonly shown: boolean;
  /** A conversation with oneself. */
  readonly self: boolean;
};

/** The last message of a conversation, or its draft. */
export function LastMessage({ conversation, shown, self }: LastMessageProps) {
  const { saved } = useSession();
  const blocked = useBlocked();
  const { nameOf } = usePeople();
  const { fate } = useDeletions();
  const draft = useDraft(conversation);
  const { id, headSeq, pending, lastMessage, group } = conversation;
  if (draft !== '' && !shown) {
    return (
      <span className={styles.last}>
        <span className={styles.draft}>{t('list.draft')} </span>
        <bdi>{oneLine(draft)}</bdi>
      </span>
    );
  }
  if (pending) {
    return (
      <span className={styles.last}>
        {pending.content?.type === 'urgent' && <UrgentMark />}
        <PendingState entry={pending} />
        <bdi>{pendingLine(pending)}</bdi>
      </span>
    );
  }
  const last = lastMessage && fated(lastMessage, fate(id, headSeq));
  const isFolded = group && last && blocked.has(last.senderId);
  const line = isFolded
    ? t('list.ofBlocked')
    : (additionIn(conversation, nameOf) ?? previewOf(last, saved.accountId, nameOf));
  const call = last && !isFolded && !last.deleted && last.content?.type === 'call' && last.content;
  const who =
    last &&
    !isFolded &&
    !self &&
    !last.event &&
    line !== '' &&
    writerOf(last, saved.accountId, group !== undefined && !isEncryptedDirect(id), nameOf);
  return (
    <span className={classes(styles.last, last?.deleted === true && styles.deleted)}>
      {last?.threadSeq !== undefined && !last.alsoToGroup && (
        <>
          <ThreadIcon size={15} />
          <span className="hidden-but-read">{t('list.inThread')} </span>
        </>
      )}
      {!isFolded && <UrgentBadge message={last} brief />}
      {who && <span>{last.senderDeleted ? who : firstName(who)}: </span>}
      {/* An event is a sentence of the page, even if it begins with an Arabic name. */}
      <bdi dir={last?.event && (document.dir || 'ltr')}>
        {call ? (
          <LazyBoundary waiting={line} failed={() => line}>
            <CallLine call={call} own={last.senderId === saved.accountId} />
          </LazyBoundary>
        ) : (
          line
        )}
      </bdi>
    </span>
  );
}

/** In a row without the last message: a mark for a draft, or for a message that is stuck. */
export function UnsentMark({ conversation, shown }: Omit<LastMessageProps, 'self'>) {
  const draft = useDraft(conversation);
  if (conversation.pending) return <PendingMark entry={conversation.pending} />;
  return (
    draft !== '' &&
    !shown && (
      <span className={styles.mark} title={t('list.draftMark')}>
        <EditIcon size={14} />
        <span className="hidden-but-read">{t('list.draftMark')} </span>
      </span>
    )
  );
}

/** In a row without the last message: says that this message is urgent and still waits. */
export function WaitingMark({ conversation: { lastMessage } }: Pick<LastMessageProps, 'conversation'>) {
  const isBlocked = useBlocked().has(lastMessage?.senderId ?? '');
  return !isBlocked && urgentOf(lastMessage)?.state === 'open' && <UrgentBadge message={lastMessage} brief />;
}

function PendingMark({ entry }: { readonly entry: OutboxEntry }) {
  const { connection } = useChat();
  if (entry.state !== 'refused' && !isDelayed(entry, connection)) return null;
  return <span className={classes(styles.time, styles.draft)}>{t('list.notSentMark')}</span>;
}

function PendingState({ entry }: { readonly entry: OutboxEntry }) {
  const { connection } = useChat();
  if (entry.state === 'refused') return <span className={styles.draft}>{t('list.notSent')} </span>;
  return isDelayed(entry, connection) ? (
    <span className={styles.draft}>{t('list.waiting')} </span>
  ) : (
    `${t('list.you')} `
  );
}

function fated(message: Message, fate: 'hidden' | 'deleted' | undefined): Message | undefined {
  if (fate === 'hidden') return undefined;
  return fate === 'deleted' ? { ...message, deleted: true, text: '' } : message;
}

export function useDraft(conversation: ListedConversation): string {
  const { drafts } = useSession();
  const target = targetOfConversation(conversation);
  const { username } = target;
  // Drafts from before the conversation existed, and drafts of earlier versions, have the username.
  const read = () =>
    drafts.get(draftName(target)).trim() ||
    (username === undefined ? '' : drafts.get(draftName({ username })).trim());
  return useSyncExternalStore(drafts.subscribe, read);
}
