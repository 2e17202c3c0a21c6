import { Popover } from 'radix-ui';
import { useEffect, useRef, useState, type ComponentType } from 'react';
import { t } from '../../i18n/translate.js';
import { IconButton } from '../../ui/controls/icon-button.js';
import fields from '../../ui/controls/text-field.module.css';
import { SmileIcon } from '../../ui/icons/icons.js';
import { hasKeys } from '../../ui/input/focus.js';
import { classes } from '../../ui/styles/classes.js';
import styles from './status-dialog.module.css';
import { splitStatus, type StatusParts } from './status-text.js';

type StatusFieldProps = {
  readonly value: StatusParts;
  readonly maxLength: number;
  readonly EmojiGrid: ComponentType<{ readonly onPick: (emoji: string) => void }>;
  readonly onValue: (value: StatusParts) => void;
};

/** The text of a status, with a button for its emoji. */
export function StatusField({ value, maxLength, EmojiGrid, onValue }: StatusFieldProps) {
  const input = useRef<HTMLInputElement>(null);
  const [isPicking, setPicking] = useState(false);
  const [isRefused, setRefused] = useState(false);
  const focus = () => hasKeys() && input.current?.focus();
  useEffect(() => void focus(), []);
  const pick = (picked: string) => {
    const { emoji } = splitStatus(picked);
    setRefused(emoji === '');
    if (emoji !== '') onValue({ ...value, emoji });
    setPicking(false);
  };
  return (
    <div className={fields.field}>
      <div className={fields.box}>
        <Popover.Root open={isPicking} onOpenChange={setPicking}>
          <Popover.Trigger asChild>
            <IconButton label={t('status.emoji')} className={styles.emoji}>
              {value.emoji || <SmileIcon size={18} />}
            </IconButton>
          </Popover.Trigger>
          <Popover.Portal>
            <Popover.Content
              className={styles.picker}
              align="start"
              sideOffset={6}
              collisionPadding={12}
              aria-label={t('messages.emoji')}
              onOpenAutoFocus={(event) => !hasKeys() && event.preventDefault()}
              onCloseAutoFocus={(event) => {
                event.preventDefault();
                focus();
              }}
            >
              <EmojiGrid onPick={pick} />
            </Popover.Content>
          </Popover.Portal>
        </Popover.Root>
        <input
          ref={input}
          className={classes(fields.input, styles.text)}
          aria-label={t('status.text')}
          placeholder={t('status.placeholder')}
          autoComplete="off"
          maxLength={maxLength}
          value={value.text}
          onChange={({ target }) => onValue({ ...value, text: target.value })}
        />
      </div>
      {isRefused && (
        <p role="alert" className={fields.problem}>
          {t('status.noCustomEmoji')}
        </p>
      )}
    </div>
  );
}
