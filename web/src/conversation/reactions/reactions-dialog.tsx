import { useCallback, useState } from 'react';
import { plainReactions } from '../../../../src/client/rules/poll-changes.js';
import type { Message } from '../../../../src/client/types.js';
import { useSession } from '../../session/session-context.js';
import { classes } from '../../ui/styles/classes.js';
import { Dialog } from '../../ui/layout/dialog.js';
import { t } from '../../i18n/translate.js';
import styles from '../../ui/styles/message-dialogs.module.css';
import { EmojiView } from '../custom-emoji/emoji-view.js';
import { PeopleList, maxNames } from './people-list.js';

type ReactionsDialogProps = {
  readonly message: Message;
  /** The emoji that is selected first. */
  readonly emoji: string | undefined;
  readonly onClose: () => void;
};

/** Lists the people who have reacted to a message, by emoji. */
export function ReactionsDialog({ message, emoji, onClose }: ReactionsDialogProps) {
  const { changes } = useSession().session.client;
  const reactions = plainReactions(message);
  const { conversationId, seq } = message;
  const [chosen, setChosen] = useState(emoji ?? reactions[0]?.emoji ?? '');
  const load = useCallback(
    (signal: AbortSignal) =>
      changes.listReactions({ conversationId, seq, emoji: chosen, pageSize: maxNames }, { signal }),
    [changes, conversationId, seq, chosen],
  );
  return (
    <Dialog title={t('messages.whoReacted')} onClose={onClose}>
      <div className={styles.kinds} role="group" aria-label={t('messages.reactions')}>
        {reactions.map((one) => (
          <button
            key={one.emoji}
            type="button"
            className={classes(styles.kind, one.emoji === chosen && styles.chosen)}
            aria-pressed={one.emoji === chosen}
            onClick={() => setChosen(one.emoji)}
          >
            <span className={styles.emoji}>
              <EmojiView emoji={one.emoji} />
            </span>{' '}
            {one.count}
          </button>
        ))}
      </div>
      <PeopleList label={t('messages.reactedWith', { emoji: chosen })} load={load} />
    </Dialog>
  );
}
