import { useCallback, useMemo, useRef, useState, type RefObject } from 'react';
import { ClientError } from '../../../../src/client/client-error.js';
import type { OutboxEntry } from '../../../../src/client/outbox/outbox-entry.js';
import { threadKey } from '../../../../src/client/rules/thread-key.js';
import type { Timeline } from '../../../../src/client/timeline.js';
import type { Message } from '../../../../src/client/types.js';
import { useSession } from '../../session/session-context.js';
import { changeProblem } from '../../ui/feedback/error-text.js';
import { go } from '../../navigation/route.js';
import { showToast } from '../../ui/feedback/toast.js';
import { useComposeTarget, type ComposeTarget } from '../../model/messages/compose-target.js';
import type { MessageDialog, RowActions } from '../../model/messages/row-actions.js';
import { t } from '../../i18n/translate.js';
import { openRoute } from '../../model/conversations/thread-route.js';
import { toggleReaction } from './toggle-reaction.js';

/** Why an action on a message has failed, and how to continue. */
export type ActionError = { readonly text: string; readonly goOn?: () => void };

/** `keepFocus`: otherwise, the message receives the focus. */
export type Way = (seq: number, keepFocus?: boolean) => void;

export type MessageTools = {
  readonly actions: RowActions;
  /** The message to which the user replies. */
  readonly about: ComposeTarget | undefined;
  /** Stops replying. */
  readonly leave: () => void;
  readonly dialog: MessageDialog | undefined;
  readonly closeDialog: () => void;
  readonly trouble: ActionError | undefined;
  readonly forgive: () => void;
  /** Shows a message. Set by the list. */
  readonly way: RefObject<Way | undefined>;
};

type Parts = {
  readonly timeline: Timeline;
  readonly id: string | undefined;
  readonly onSelected: (selected: ReadonlySet<number>) => void;
  readonly onEdit: (edited: Message | OutboxEntry) => void;
};

/** The actions on a conversation's messages, and their state. */
export function useMessageTools({ timeline, id = '', onSelected, onEdit }: Parts): MessageTools {
  const { deletions, session } = useSession();
  const { outbox } = session;
  const [about, setAbout] = useComposeTarget(threadKey(id, timeline.threadSeq));
  const [dialog, setDialog] = useState<MessageDialog>();
  const [trouble, setTrouble] = useState<ActionError>();
  const way = useRef<Way>(undefined);

  const actions = useMemo((): RowActions => {
    const attempt = (done: Promise<unknown>, what: string) => {
      setTrouble(undefined);
      done.catch((error: unknown) => {
        // Other errors come from the browser's storage.
        const text = error instanceof ClientError ? `${what} ${changeProblem(error)}` : what;
        // Without a list, the user has left the conversation.
        if (way.current) setTrouble({ text });
        else showToast({ text });
      });
    };
    const openThread = (seq: number) => {
      const outer = timeline.getSnapshot().messages.find((message) => message.seq === seq)?.threadSeq;
      go({ ...openRoute(id), thread: outer ?? seq, at: outer && seq });
    };
    return {
      select: (seq, from) => {
        const next = new Set(from);
        if (!next.delete(seq)) next.add(seq);
        onSelected(next);
      },
      remove: ({ conversationId, seq }, ...how) => deletions.add(conversationId, [seq], ...how),
      edit: onEdit,
      reply: ({ seq }) => {
        if (!timeline.threadSeq && timeline.getSnapshot().conversation?.group?.topics) openThread(seq);
        else setAbout({ seq });
      },
      openThread,
      rewrite: onEdit,
      react: (message, emoji) =>
        attempt(toggleReaction(outbox, message, emoji), t('conversation.reactionNotSaved')),
      pin: ({ seq, pinned }) =>
        attempt(
          timeline.pin(seq, { remove: pinned === true }),
          pinned ? t('conversation.notUnpinned') : t('conversation.notPinned'),
        ),
      goTo: (seq) => way.current?.(seq),
      open: setDialog,
      attempt,
    };
  }, [timeline, id, deletions, outbox, setAbout, onSelected, onEdit]);

  const leave = useCallback(() => setAbout(undefined), [setAbout]);
  return {
    actions,
    about,
    leave,
    dialog,
    closeDialog: () => setDialog(undefined),
    trouble,
    forgive: () => setTrouble(undefined),
    way,
  };
}
