import { useState } from 'react';
import type { Message } from '../../../../src/client/types.js';
import { t } from '../../i18n/translate.js';
import type { RowActions } from '../../model/messages/row-actions.js';
import type { Reader } from '../../model/messages/use-reader.js';
import { IconButton } from '../../ui/controls/icon-button.js';
import { AddReactionIcon } from '../../ui/icons/icons.js';
import { classes } from '../../ui/styles/classes.js';
import { quickReactions } from '../emoji/emoji-preferences.js';
import styles from './hover-bar.module.css';
import { reactionChoices } from './reaction-choices.js';
import { useMessageItems } from './use-message-items.js';

type HoverBarProps = {
  readonly message: Message;
  readonly reader: Reader;
  readonly actions: RowActions;
  /** The keyboard is in the message, so Tab leads to the first button. */
  readonly isTabStop: boolean;
};

/** Buttons for the most frequent actions on the message that has the pointer or the keyboard. */
export function HoverBar({ message, reader, actions, isTabStop }: HoverBarProps) {
  const { quick } = useMessageItems(message, reader, actions);
  // A reaction changes their order, but must not move the button under the pointer.
  const [emoji] = useState(() => quickReactions(3));
  const tabIndex = (isFirst: boolean) => (isFirst && isTabStop ? 0 : -1);
  return (
    <div className={styles.bar}>
      {reader.reacts && (
        <>
          {reactionChoices(emoji, message, actions).map(({ label, view, chosen, onSelect }, at) => (
            <IconButton
              key={emoji[at]}
              label={label}
              className={classes(styles.tool, styles.emoji, chosen === true && styles.chosen)}
              tabIndex={tabIndex(at === 0)}
              onClick={onSelect}
            >
              {view}
            </IconButton>
          ))}
          <span className={styles.line} />
          <IconButton
            label={t('messages.addReaction')}
            className={styles.tool}
            tabIndex={-1}
            data-picks
            onClick={() => actions.open({ kind: 'emoji', message })}
          >
            <AddReactionIcon size={18} />
          </IconButton>
        </>
      )}
      {quick.map(({ key, label, icon, onSelect }, at) => (
        <IconButton
          key={key ?? label}
          label={label}
          className={styles.tool}
          tabIndex={tabIndex(at === 0 && !reader.reacts)}
          onClick={onSelect}
        >
          {icon}
        </IconButton>
      ))}
    </div>
  );
}
