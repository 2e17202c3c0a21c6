import { useState, type KeyboardEvent, type RefObject, type SyntheticEvent } from 'react';
import type { UrgentMode } from '../../../../src/client/rpc/urgent-client.js';
import { isEncrypted } from '../../../../src/model/content/encryption.js';
import type { FileSources } from '../../files/upload/composer-files.js';
import { t } from '../../i18n/translate.js';
import type { NewMessage } from '../../model/messages/new-message.js';
import { IconButton } from '../../ui/controls/icon-button.js';
import {
  AlertIcon,
  AttachIcon,
  FormatIcon,
  MentionIcon,
  MicrophoneIcon,
  SmileIcon,
} from '../../ui/icons/icons.js';
import { typeInto } from '../../ui/input/typing.js';
import { classes } from '../../ui/styles/classes.js';
import { stepOf } from '../../ui/text/direction.js';
import { EmojiMenu } from '../emoji/emoji-menu.js';
import { PollButton } from '../polls/poll-button.js';
import styles from './composer-toolbar.module.css';
import { FormatButtons } from './format-buttons.js';

type ComposerToolbarProps = {
  readonly field: RefObject<HTMLTextAreaElement | null>;
  readonly isGroup: boolean;
  readonly hasText: boolean;
  /** This and the rest are only for a new message. */
  readonly message?: NewMessage;
  readonly sources?: RefObject<FileSources | null>;
  readonly hasFiles?: boolean;
  readonly mayBeUrgent?: boolean;
  readonly urgentMode?: UrgentMode | undefined;
  readonly onUrgent?: (mode: UrgentMode | undefined) => void;
};

/** The buttons below the text. Tab leads to the first one, arrow keys to the others, and Escape back to the field. */
export function ComposerToolbar(props: ComposerToolbarProps) {
  const { field, sources, message, isGroup, hasText, hasFiles, mayBeUrgent, urgentMode, onUrgent } = props;
  const [hasFocus, setFocus] = useState(false);
  const [isUnfolded, setUnfolded] = useState(false);
  // Servers must read stickers and polls.
  const plainMessage = isEncrypted(message?.timeline.conversationId) ? undefined : message;
  const firstStop = hasFocus ? -1 : 0;

  const onKeyDown = (event: KeyboardEvent<HTMLElement>) => {
    if (!isOwn(event) || event.altKey || event.ctrlKey || event.metaKey) return;
    const buttons = [...event.currentTarget.querySelectorAll('button')].filter(
      (button) => !button.disabled && button.offsetWidth > 0,
    );
    const at = buttons.findIndex((button) => button === event.target);
    const step = stepOf(event.key);
    const next = step === 0 ? { Home: 0, End: -1 }[event.key] : (at + step) % buttons.length;
    if (event.key === 'Escape') field.current?.focus();
    else if (next === undefined) return;
    else buttons.at(next)?.focus();
    event.preventDefault();
  };

  return (
    <div
      className={styles.toolbar}
      role="toolbar"
      aria-label={t('conversation.tools')}
      data-unfolded={isUnfolded}
      data-empty={!hasText && !hasFiles}
      onKeyDown={onKeyDown}
      onFocus={(event) => setFocus(isOwn(event))}
      onBlur={() => setFocus(false)}
      onMouseDown={(event) => {
        // Keep the focus in the field, so that its selection stays in sight, and phones keep the keyboard open.
        if (isOwn(event) && !(event.target as Element).closest('[aria-haspopup]')) event.preventDefault();
      }}
    >
      {message && (
        <IconButton
          label={t('files.addFiles')}
          className={styles.always}
          tabIndex={firstStop}
          onClick={() => sources?.current?.choose()}
        >
          <AttachIcon size={18} />
        </IconButton>
      )}
      <EmojiMenu
        trigger={
          <IconButton
            label={t('conversation.emoji')}
            className={styles.always}
            tabIndex={message ? -1 : firstStop}
          >
            <SmileIcon size={18} />
          </IconButton>
        }
        message={plainMessage}
        onPick={(emoji) => field.current && typeInto(field.current, emoji)}
      />
      {isGroup && (
        <IconButton
          label={t('conversation.mention')}
          tabIndex={-1}
          onClick={() => field.current && beginMention(field.current)}
        >
          <MentionIcon size={18} />
        </IconButton>
      )}
      <IconButton
        label={t('messages.formatting')}
        className={styles.unfold}
        tabIndex={-1}
        aria-expanded={isUnfolded}
        onClick={() => setUnfolded(!isUnfolded)}
      >
        <FormatIcon />
      </IconButton>
      <FormatButtons field={field} hasText={hasText} />
      <span className={styles.room} />
      {plainMessage && isGroup && (
        <PollButton message={plainMessage} className={styles.instead} tabIndex={-1} />
      )}
      {message && (
        <IconButton
          label={t('files.record')}
          className={classes(styles.instead, styles.always)}
          tabIndex={-1}
          disabled={hasText || hasFiles}
          // On a phone, the button that sends had this place, so a double click on it ends here.
          onClick={({ detail }) => detail < 2 && sources?.current?.record()}
        >
          <MicrophoneIcon size={18} />
        </IconButton>
      )}
      {message && mayBeUrgent && (
        <IconButton
          label={t('urgent.label')}
          className={styles.urgent}
          tabIndex={-1}
          aria-pressed={urgentMode !== undefined}
          onClick={() => onUrgent?.(urgentMode ? undefined : 'any')}
        >
          <AlertIcon size={18} />
        </IconButton>
      )}
    </div>
  );
}

/** React also passes on the events of the dialogs that the buttons open. */
function isOwn({ currentTarget, target }: SyntheticEvent): boolean {
  return currentTarget.contains(target as Node);
}

function beginMention(field: HTMLTextAreaElement): void {
  const { value, selectionEnd: at } = field;
  typeInto(field, /\S/.test(value.charAt(at - 1)) ? ' @' : '@', at);
}
