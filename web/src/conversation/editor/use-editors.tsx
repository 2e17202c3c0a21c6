import { useCallback, useRef, useState, type ReactNode } from 'react';
import type { OutboxEntry } from '../../../../src/client/outbox/outbox-entry.js';
import type { Conversation, Message } from '../../../../src/client/types.js';
import { useSession } from '../../session/session-context.js';
import { editName, setEditDraft } from '../../session/drafts/edit-draft.js';
import { LazyBoundary } from '../../ui/lazy/lazy-boundary.js';
import type { ActionError } from '../editing/use-message-tools.js';
import { isFor, isUnsent, type Edit, type FocusRequest } from './edit.js';
import { ActionErrorBar, MessageEditor } from './lazy.js';

export type Editors = {
  /** Opens a message's editor, and gives it the focus. It stays the same function. */
  readonly begin: (edited: Message | OutboxEntry) => void;
  /** The editor that takes the place of this message, if it has one. */
  readonly of: (row: Message | OutboxEntry) => ReactNode;
  /** For below the list: the editors whose messages have left it, and the offer of a text that Esc has removed. */
  readonly rest: ReactNode;
};

type Listed = {
  readonly conversation: Conversation | undefined;
  /** The messages that have a row. */
  readonly rows: readonly (Message | OutboxEntry)[];
  /** The stored messages that are known. */
  readonly messages: readonly Message[];
};

/** The editors in a list of messages. They outlive their rows, so that no typed text disappears. */
export function useEditors({ conversation, rows, messages }: Listed): Editors {
  const { drafts, saved } = useSession();
  const [edits, setEdits] = useState<readonly Edit[]>([]);
  const [offer, setOffer] = useState<ActionError>();
  const focus = useRef<FocusRequest>(undefined);

  // Edits that a reload or another screen has interrupted continue once their messages are listed.
  const [left, setLeft] = useState(() => drafts.names().filter((name) => /^(edit|unsent) /.test(name)));
  const leftFor = (row: Message | OutboxEntry) =>
    // An unsent message may have been stored since.
    left.find(
      (name) =>
        name === idOf(row) ||
        (name === unsentName(row) && (isUnsent(row) || row.senderId === saved.accountId)),
    );
  const found = left.length > 0 ? rows.find(leftFor) : undefined;
  const id = found && leftFor(found);
  if (found && id !== undefined) {
    setLeft(left.filter((name) => name !== id));
    if (!['', found.text].includes(drafts.get(id)) && !edits.some((edit) => edit.id === id))
      setEdits([...edits, { id, of: found }]);
  }

  const open = useCallback(
    (edit: Edit) => {
      focus.current = { id: edit.id };
      // What is left of an edit without a change may be based on an older version.
      if (['', edit.of.text].includes(drafts.get(edit.id))) setEditDraft(drafts, edit.id);
      const from = document.activeElement;
      const isChanged = (one: Edit) => drafts.get(one.id) !== '';
      setOffer(undefined);
      setEdits((before) => [
        ...before.filter((one) => one.id !== edit.id && isChanged(one)),
        { ...edit, from },
      ]);
    },
    [drafts],
  );
  const begin = useCallback((of: Message | OutboxEntry) => open({ id: idOf(of), of }), [open]);

  const editor = (edit: Edit) => (
    <LazyBoundary key={edit.id}>
      <MessageEditor
        edit={edit}
        conversation={conversation}
        messages={messages}
        focus={focus}
        onClose={() => setEdits((all) => all.filter((one) => one.id !== edit.id))}
        onReopen={() => open(edit)}
        onOffer={setOffer}
      />
    </LazyBoundary>
  );
  const isListed = (edit: Edit) => rows.some((row) => isFor(edit, row, saved.accountId));
  return {
    begin,
    of: (row) => {
      const edit = edits.find((one) => isFor(one, row, saved.accountId));
      return edit && editor(edit);
    },
    rest: (
      <>
        {edits.filter((edit) => !isListed(edit)).map(editor)}
        {offer && (
          <LazyBoundary>
            <ActionErrorBar trouble={offer} onClose={() => setOffer(undefined)} />
          </LazyBoundary>
        )}
      </>
    ),
  };
}

function idOf(edited: Message | OutboxEntry): string {
  return isUnsent(edited) ? unsentName(edited) : editName(edited.conversationId, edited.seq);
}

function unsentName({ clientMessageId }: Message | OutboxEntry): string {
  return `unsent ${clientMessageId}`;
}
