import { useId, useLayoutEffect, useRef, useState, type KeyboardEvent, type RefObject } from 'react';
import { maxTextBytes } from '../../../../src/client/rules/limits.js';
import type { Conversation } from '../../../../src/client/types.js';
import { isEncryptedDirect } from '../../../../src/model/content/encryption.js';
import { t } from '../../i18n/translate.js';
import { Button } from '../../ui/controls/button.js';
import { copyText } from '../../ui/feedback/copy-text.js';
import { hasKeys } from '../../ui/input/focus.js';
import { isConverting } from '../../ui/input/typing.js';
import { isOneLine, toMessages, useFittedHeight } from '../composer/composer-field.js';
import { ComposerToolbar } from '../composer/composer-toolbar.js';
import { ComposerTools } from '../composer/composer-tools.js';
import composer from '../composer/composer.module.css';
import { DraftPreview } from '../composer/draft-preview.js';
import { lengthHint } from '../composer/length-hint.js';
import { isPlainUp, isSendKey } from '../composer/use-field-keys.js';
import { useNameMenu } from '../composer/use-name-menu.js';
import { usePaste } from '../composer/use-paste.js';
import { mentionAllCount } from '../mentions/mention-all-count.js';
import { MentionAllDialog } from '../mentions/mention-all-dialog.js';
import type { FocusRequest } from './edit.js';
import styles from './message-editor.module.css';
import { useEdit, type EditProps } from './use-edit.js';
import { useEditorFocus } from './use-editor-focus.js';

type MessageEditorProps = EditProps & {
  readonly conversation: Conversation | undefined;
  readonly focus: RefObject<FocusRequest | undefined>;
};

const encoder = new TextEncoder();

/** Takes the place of a message while the user edits it. Its keys are the composer's, and Esc cancels. */
export function MessageEditor(props: MessageEditorProps) {
  const { edit, conversation, messages, focus } = props;
  const noteId = useId();
  const field = useRef<HTMLTextAreaElement>(null);
  const giveBack = useEditorFocus(field, edit, focus);
  const onClose = () => {
    giveBack();
    props.onClose();
  };
  const { text, isChanged, isDeleted, problem, write, save, cancel } = useEdit({ ...props, onClose });
  const isGroup = conversation?.group !== undefined && !isEncryptedDirect(conversation.id);
  const names = useNameMenu({ field, text, conversation, messages, isGroup });
  // Number of people whom `@all` is about to notify, if there are many.
  const [called, setCalled] = useState(0);
  const menus = useMenuSide(text);
  usePaste(field);
  useFittedHeight(field, text);

  const over = encoder.encode(text).length - maxTextBytes;
  const isReady = (text.trim() !== '' || edit.of.files !== undefined) && over <= 0 && !isDeleted;
  const note = isDeleted ? t('messages.deleted') : over > 0 ? lengthHint(text, over) : problem;
  const submit = () => {
    if (!isReady) return;
    const others = isChanged ? mentionAllCount(text, conversation?.group, edit.of) : 0;
    setCalled(others);
    if (others === 0) save();
  };

  const onFieldKey = (event: KeyboardEvent<HTMLTextAreaElement>) => {
    const area = event.currentTarget;
    if (isSendKey(event)) {
      event.preventDefault();
      submit();
    } else if (isPlainUp(event) && !isChanged) {
      // The first key press has begun the edit. The next one moves on to the messages.
      const pass = () => {
        const row = area.closest<HTMLElement>('[data-row]');
        if (row) row.focus();
        else toMessages();
        cancel();
      };
      const caret = area.selectionStart;
      if (isOneLine(area)) {
        event.preventDefault();
        pass();
        // If there is a line above the cursor, the key moves the cursor there.
      } else requestAnimationFrame(() => area.selectionStart === caret && pass());
    }
  };
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key !== 'Escape' || event.defaultPrevented || isConverting(event.nativeEvent)) return;
    // React also passes on the keys of menus and dialogs.
    if (!event.currentTarget.contains(event.target as Node)) return;
    event.preventDefault();
    cancel(true);
  };

  return (
    <div
      className={styles.editor}
      role="group"
      aria-label={t('messages.editMessage')}
      data-editor
      data-own-field
      onKeyDown={onKeyDown}
      // The composer would attach pasted files to its own draft.
      onPaste={(event) => event.stopPropagation()}
    >
      <div className={composer.box}>
        <DraftPreview
          field={field}
          text={text}
          isGroup={isGroup}
          isNew={false}
          conversationId={conversation?.id}
        />
        <textarea
          ref={field}
          className={composer.field}
          rows={1}
          aria-label={t('messages.editMessage')}
          aria-invalid={over > 0}
          aria-describedby={note === '' ? undefined : noteId}
          enterKeyHint={hasKeys() ? 'done' : 'enter'}
          dir={text === '' ? undefined : 'auto'}
          value={text}
          onChange={({ target }) => {
            write(target.value);
            names.setCaret(target.selectionStart);
          }}
          onSelect={({ currentTarget }) => names.setCaret(currentTarget.selectionStart)}
          onBlur={() => names.setCaret(undefined)}
          onKeyDown={onFieldKey}
        />
        <div ref={menus} className={styles.menus}>
          {/* The text as it was needs no suggestions. */}
          {isChanged && names.menu}
          <ComposerTools
            field={field}
            isGroup={isGroup}
            text={isChanged ? text : ''}
            isNew={false}
            conversationId={conversation?.id}
          />
        </div>
        <ComposerToolbar field={field} isGroup={isGroup} hasText={text !== ''} />
      </div>
      {/* The focus stays in the field, so that a phone's keyboard doesn't move the buttons during a tap. */}
      <div className={styles.choices} onMouseDown={(event) => event.preventDefault()}>
        <p id={noteId} className={styles.note} role="status">
          {note}
        </p>
        <Button onClick={() => cancel()}>{t('common.cancel')}</Button>
        {isDeleted ? (
          text !== '' && <Button onClick={() => void copyText(text)}>{t('messages.copy')}</Button>
        ) : (
          <Button look="main" disabled={!isReady} onClick={submit}>
            {t('common.save')}
          </Button>
        )}
      </div>
      {called > 0 && (
        <MentionAllDialog
          count={called}
          text={text}
          group={conversation?.title ?? ''}
          onClose={() => setCalled(0)}
          onSend={() => {
            setCalled(0);
            save();
          }}
        />
      )}
    </div>
  );
}

/** The list cuts off what reaches beyond it, so suggestions open on the side of the box that has more room. */
function useMenuSide(text: string): RefObject<HTMLDivElement | null> {
  const menus = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const box = menus.current?.parentElement;
    if (!menus.current || !box) return;
    let list = box.parentElement;
    while (list && !/auto|scroll/.test(getComputedStyle(list).overflowY)) list = list.parentElement;
    const [inner, outer] = [box.getBoundingClientRect(), (list ?? document.body).getBoundingClientRect()];
    const [above, below] = [inner.top - outer.top, outer.bottom - inner.bottom];
    menus.current.toggleAttribute('data-below', below > above);
    menus.current.style.setProperty('--room', `${Math.max(above, below)}px`);
  }, [text]);
  return menus;
}
