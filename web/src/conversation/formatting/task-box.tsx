import { createContext, useContext, type ReactNode } from 'react';
import type { Message } from '../../../../src/client/types.js';
import { withTask } from '../../../../src/client/markup/markup-node.js';
import { t } from '../../i18n/translate.js';
import { isEditable } from '../../model/messages/compose-target.js';
import { useReader } from '../../model/messages/use-reader.js';
import { useChat, useSession } from '../../session/session-context.js';
import { showToast } from '../../ui/feedback/toast.js';
import styles from './formatted-text.module.css';

type Tick = (at: number, checked: boolean) => void;
const TickContext = createContext<Tick | undefined>(undefined);

/** Lets whoever may edit the message tick the boxes within. */
export function EditableTasks({
  message,
  children,
}: {
  readonly message: Message;
  readonly children: ReactNode;
}) {
  const { outbox } = useSession().session;
  const { conversationId, seq } = message;
  const { accountId, writes } = useReader(useChat().conversations.find(({ id }) => id === conversationId));
  const tick: Tick = (at, checked) => {
    const base = outbox.baseOf(message);
    // The previous tick may not be rendered yet.
    const waiting = outbox.changes.find(({ key }) => key === base.clientEditId)?.change;
    const text = withTask(waiting?.kind === 'edit' ? waiting.text : message.text, at, checked);
    outbox
      .change({ kind: 'edit', conversationId, seq, text, base })
      .catch(() => showToast({ text: t('conversation.changeNotSaved') }));
  };
  // Unlike other edits, a tick has no time limit.
  const mayTick = writes && isEditable(message, accountId, message.createTime);
  return <TickContext value={mayTick ? tick : undefined}>{children}</TickContext>;
}

type TaskBoxProps = { readonly at: number; readonly checked: boolean; readonly label: string };

export function TaskBox({ at, checked, label }: TaskBoxProps) {
  const tick = useContext(TickContext);
  return (
    <input
      type="checkbox"
      className={styles.task}
      data-task
      aria-label={label || t('messages.task')}
      checked={checked}
      disabled={!tick}
      onChange={() => tick?.(at, !checked)}
    />
  );
}
