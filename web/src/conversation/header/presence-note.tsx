import { useEffect, useSyncExternalStore, type ReactNode } from 'react';
import type { Conversation } from '../../../../src/client/types.js';
import { typingText } from '../../../../src/client/display-text/typing-text.js';
import { isEncryptedDirect } from '../../../../src/model/content/encryption.js';
import { usePeople, useSession } from '../../session/session-context.js';
import { t } from '../../i18n/translate.js';
import styles from './presence-note.module.css';

type PresenceNoteProps = {
  readonly conversation: Conversation;
  /** Shown if nobody is typing or online. */
  readonly children?: ReactNode;
};

/** Shows who is typing, or whether the other person is online. */
export function PresenceNote({ conversation, children }: PresenceNoteProps) {
  const { writing } = useSession().model;
  const people = usePeople();
  useSyncExternalStore(writing.subscribe, writing.getSnapshot);
  const text = typingText(writing.in(conversation.id).map((person) => people.nameOf(person)));
  const presence = useOther(conversation);
  if (text !== '') return <span className={styles.live}>{text}</span>;
  return (
    <>
      {presence !== 'offline' && (
        <span className={presence === 'active' ? styles.live : undefined}>
          {presence === 'active' ? t('messages.online') : t('messages.away')}
          {children !== '' && ' · '}
        </span>
      )}
      {children}
    </>
  );
}

/** Whether the other person in a direct conversation is online. */
function useOther({ id: conversationId, group, members }: Conversation) {
  const { saved, model } = useSession();
  const { presence } = model;
  useSyncExternalStore(presence.subscribe, presence.getSnapshot);
  const other =
    group && !isEncryptedDirect(conversationId)
      ? undefined
      : members.find(({ accountId }) => accountId !== saved.accountId);
  const id = other?.deleted === false ? other.accountId : '';
  useEffect(() => presence.watch([id]), [presence, id]);
  return presence.of(id);
}
