import { useSyncExternalStore } from 'react';
import { affects, type MessageChange } from '../../../../src/client/outbox/outbox-change.js';
import type { ChangeEntry } from '../../../../src/client/outbox/outbox-entry.js';
import type { Message } from '../../../../src/client/types.js';
import { useSession } from '../../session/session-context.js';
import { t } from '../../i18n/translate.js';
import styles from './change-notes.module.css';
import { editName, setEditDraft } from '../../session/drafts/edit-draft.js';
import { RefusedChange } from './refused-change.js';
import { useChanges } from '../../model/messages/use-changes.js';

type ChangeNotesProps = {
  readonly conversationId: string;
  readonly threadSeq?: number;
  readonly messages: readonly Message[];
  readonly onEdit: (message: Message) => void;
};

/** Says that changes wait, because they look saved already, and shows the refused ones one after the other. */
export function ChangeNotes({ conversationId, threadSeq, messages, onEdit }: ChangeNotesProps) {
  const { drafts, session } = useSession();
  const { delayed, refused } = useChanges();
  const isHere = ({ change }: ChangeEntry) => messages.some((message) => affects(change, message));
  const waiting = delayed.filter((entry) =>
    threadSeq ? isHere(entry) : entry.change.conversationId === conversationId,
  );
  const first = refused.findLast(isHere);
  const edit = (message: Message, text: string) => {
    setEditDraft(drafts, editName(conversationId, message.seq), text, session.outbox.baseOf(message));
    onEdit(message);
  };
  // The refused text must not replace what the user has typed since.
  const isRetyped = useSyncExternalStore(
    drafts.subscribe,
    () => first?.change.kind === 'edit' && drafts.get(editName(conversationId, first.change.seq)) !== '',
  );
  return (
    <>
      {waiting.length > 0 && (
        <p className={styles.waiting} role="status">
          {[...new Set(waiting.map(({ change }) => waitingText(change)))].join(' ')}
        </p>
      )}
      {first && (
        <div key={first.key} className={styles.refused} role="alert">
          <RefusedChange
            entry={first}
            message={messages.find((message) => affects(first.change, message))}
            onEdit={isRetyped ? undefined : edit}
          />
        </div>
      )}
    </>
  );
}

function waitingText(change: MessageChange): string {
  if (change.kind === 'edit') return t('messages.editWaits');
  if (change.kind === 'delete')
    return change.forEveryone ? t('changes.deletionWaits') : t('changes.hidingWaits');
  return change.kind === 'vote' ? t('changes.voteWaits') : t('changes.reactionWaits');
}
