import { useState, useSyncExternalStore } from 'react';
import { ClientError } from '../../../../src/client/client-error.js';
import type { OutboxEntry } from '../../../../src/client/outbox/outbox-entry.js';
import type { Message } from '../../../../src/client/types.js';
import { t } from '../../i18n/translate.js';
import { editBase, setEditDraft } from '../../session/drafts/edit-draft.js';
import { useSession } from '../../session/session-context.js';
import { changeProblem } from '../../ui/feedback/error-text.js';
import { showToast } from '../../ui/feedback/toast.js';
import type { ActionError } from '../editing/use-message-tools.js';
import { isFor, isUnsent, type Edit } from './edit.js';

export type EditProps = {
  readonly edit: Edit;
  readonly messages: readonly Message[];
  readonly onClose: () => void;
  readonly onReopen: () => void;
  readonly onOffer: (offer: ActionError) => void;
};

type EditState = {
  readonly text: string;
  readonly isChanged: boolean;
  readonly isDeleted: boolean;
  readonly problem: string;
  readonly write: (text: string) => void;
  readonly save: () => void;
  /** `offersText`: a changed text can be brought back, because Esc is easily pressed by mistake. */
  readonly cancel: (offersText?: boolean) => void;
};

/** The text of an edit, and the ways to end it. Until the user changes the text, it follows the message. */
export function useEdit({ edit, messages, onClose, onReopen, onOffer }: EditProps): EditState {
  const { drafts, session, saved } = useSession();
  const { outbox } = session;
  const { id, of } = edit;
  const [problem, setProblem] = useState('');
  const stored = messages.find((message) => isFor(edit, message, saved.accountId));
  const current = stored ?? of;
  const original = !isUnsent(current) && (current.withoutText || current.deleted) ? '' : current.text;
  const draft = useSyncExternalStore(drafts.subscribe, () =>
    drafts.get(id) !== '' || editBase(drafts, id) ? drafts.get(id) : undefined,
  );
  const text = draft ?? original;
  const isChanged = text !== original;

  const write = (next: string) => {
    setProblem('');
    // An unsent message becomes the first version of a stored one.
    setEditDraft(drafts, id, next, editBase(drafts, id) ?? (isUnsent(of) ? {} : outbox.baseOf(stored ?? of)));
  };

  const cancel = (offersText = false) => {
    const base = editBase(drafts, id);
    setEditDraft(drafts, id);
    onClose();
    if (!offersText || !isChanged || text === '') return;
    const goOn = () => {
      setEditDraft(drafts, id, text, base);
      onReopen();
    };
    onOffer({ text: t('conversation.changeNotSaved'), goOn });
  };

  const saveStored = async ({ conversationId, seq }: Message, next: string) => {
    const base = editBase(drafts, id);
    onClose();
    const saving = outbox.change({ kind: 'edit', conversationId, seq, text: next, base });
    // The draft stays until the outbox has stored it. If editing begins again before that, it continues this edit.
    setEditDraft(drafts, id, next, { clientEditId: outbox.changes.at(-1)?.key });
    try {
      await saving;
      if (drafts.get(id) === next) setEditDraft(drafts, id);
    } catch (error) {
      setEditDraft(drafts, id, drafts.get(id) || next, base);
      // A toast, because the user may have left the conversation.
      showToast({ text: failureText(error) });
      onReopen();
    }
  };

  const saveUnsent = async (entry: OutboxEntry, next: string) => {
    if (!(await outbox.edit(entry.key, next))) {
      // A server has stored it meanwhile, or is about to.
      if (!stored) {
        setProblem(t('conversation.tooLate'));
        return;
      }
      const { conversationId, seq } = stored;
      const base = stored.text === entry.text ? outbox.baseOf(stored) : {};
      await outbox.change({ kind: 'edit', conversationId, seq, text: next, base });
    }
    if (drafts.get(id).trimEnd() === next) setEditDraft(drafts, id);
    onClose();
  };

  const save = () => {
    // Saving a refused message sends it again, changed or not.
    if (isUnsent(of))
      saveUnsent(of, text.trimEnd()).catch((error: unknown) => setProblem(failureText(error)));
    else if (isChanged) void saveStored(of, text.trimEnd());
    else cancel();
  };

  return { text, isChanged, isDeleted: stored?.deleted === true, problem, write, save, cancel };
}

/** Other errors come from the browser's storage. */
function failureText(error: unknown): string {
  const what = t('conversation.changeNotSaved');
  return error instanceof ClientError ? `${what} ${changeProblem(error)}` : what;
}
