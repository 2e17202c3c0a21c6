import type { Message } from '../../../../src/client/types.js';
import { ReplyIcon, ThreadIcon } from '../../ui/icons/icons.js';
import { IconButton } from '../../ui/controls/icon-button.js';
import type { RowActions } from '../../model/messages/row-actions.js';
import { t } from '../../i18n/translate.js';
import styles from './hover-bar.module.css';
import type { Reader } from '../../model/messages/use-reader.js';
import { usualEmoji } from '../emoji/emoji-preferences.js';

type HoverBarProps = {
  readonly message: Message;
  readonly reader: Reader;
  readonly actions: RowActions;
};

/**
 * Buttons for the most frequent actions, next to the message under the pointer. Keyboard users find all
 * actions in the menu.
 */
export function HoverBar({ message, reader, actions }: HoverBarProps) {
  return (
    <>
      {reader.writes && reader.inGroup && !reader.threadSeq && (
        <IconButton
          label={t('threads.answerInThread')}
          className={styles.tool}
          tabIndex={-1}
          onClick={() => actions.openThread(message.seq)}
        >
          <ThreadIcon size={18} />
        </IconButton>
      )}
      {reader.writes && !reader.topics && (
        <IconButton
          label={t('messages.reply')}
          className={styles.tool}
          tabIndex={-1}
          onClick={() => actions.reply(message)}
        >
          <ReplyIcon size={18} />
        </IconButton>
      )}
      {reader.reacts && (
        <span className={styles.emoji}>
          {usualEmoji.slice(0, 3).map((emoji) => (
            <IconButton
              key={emoji}
              label={t('messages.reactWith', { emoji })}
              className={styles.tool}
              tabIndex={-1}
              onClick={() => actions.react(message, emoji)}
            >
              {emoji}
            </IconButton>
          ))}
        </span>
      )}
    </>
  );
}
