import { useState } from 'react';
import type { Message } from '../../../../src/client/types.js';
import { isEncrypted, isEncryptedDirect, isUnreadable } from '../../../../src/model/content/encryption.js';
import { useSession } from '../../session/session-context.js';
import { CloseIcon, CopyIcon, ForwardIcon, MoveIcon } from '../../ui/icons/icons.js';
import { Button } from '../../ui/controls/button.js';
import { copyText } from '../../ui/feedback/copy-text.js';
import { DeleteMessagesDialog } from './delete-messages-dialog.js';
import { IconButton } from '../../ui/controls/icon-button.js';
import { t } from '../../i18n/translate.js';
import styles from './selection-bar.module.css';

type SelectionBarProps = {
  readonly messages: readonly Message[];
  readonly selected: ReadonlySet<number>;
  readonly conversationId: string;
  /** The user can delete messages of others for everyone. */
  readonly moderates: boolean;
  readonly onForward: (messages: readonly Message[]) => void;
  /** Undefined where there are no threads. */
  readonly onMove: ((messages: readonly Message[]) => void) | undefined;
  readonly onDone: () => void;
};

/** Actions on the selected messages. Replaces the title of the conversation. */
export function SelectionBar(props: SelectionBarProps) {
  const { messages, selected, conversationId, moderates, onForward, onMove, onDone } = props;
  const { saved, deletions } = useSession();
  const chosen = messages.filter(({ seq }) => selected.has(seq));
  const encrypted = isEncrypted(conversationId);
  const mayDeleteAll = moderates && !isEncryptedDirect(conversationId);
  const deletable = chosen.every(
    ({ senderId, deleted }) => (mayDeleteAll || senderId === saved.accountId) && !deleted,
  );
  const none = chosen.length === 0;
  const isOwn = chosen.every(({ senderId }) => senderId === saved.accountId);
  const [asking, setAsking] = useState(false);
  const remove = (forEveryone: boolean, isConfirmed = false) => {
    deletions.add(
      conversationId,
      chosen.map(({ seq }) => seq),
      forEveryone,
      isConfirmed,
    );
    onDone();
  };
  const copy = () => {
    const text = chosen
      .flatMap((message) => (isUnreadable(message.encryption) ? [] : message.text))
      .join('\n');
    void copyText(text);
    onDone();
  };
  return (
    <div className={styles.bar} role="toolbar" aria-label={t('messages.selected')}>
      <IconButton label={t('messages.stopSelecting')} onClick={onDone}>
        <CloseIcon />
      </IconButton>
      <h1 className={styles.count} aria-live="polite">
        {t('messages.countSelected', { count: chosen.length })}
      </h1>
      <IconButton label={t('messages.copy')} disabled={none} onClick={copy}>
        <CopyIcon />
      </IconButton>
      {!encrypted && (
        <IconButton
          label={t('messages.forward')}
          disabled={none || chosen.some(({ deleted }) => deleted)}
          onClick={() => {
            onForward(chosen);
            onDone();
          }}
        >
          <ForwardIcon />
        </IconButton>
      )}
      {onMove && !encrypted && (
        <IconButton
          label={t('threads.move')}
          disabled={none || !deletable}
          onClick={() => {
            onMove(chosen);
            onDone();
          }}
        >
          <MoveIcon />
        </IconButton>
      )}
      <Button disabled={none} onClick={() => remove(false)}>
        {t('messages.deleteForMe')}
      </Button>
      <Button
        look="danger"
        disabled={none || !deletable}
        onClick={() => (isOwn ? remove(true) : setAsking(true))}
      >
        {t('common.deleteForEveryone')}
      </Button>
      {asking && (
        <DeleteMessagesDialog
          messages={chosen}
          onDelete={() => remove(true, true)}
          onClose={() => setAsking(false)}
        />
      )}
    </div>
  );
}
