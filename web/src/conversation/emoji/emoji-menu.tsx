import { Popover, Tabs } from 'radix-ui';
import { useRef, useState, type ReactElement } from 'react';
import { StickerGrid } from '../stickers/sticker-grid.js';
import { focusWriting, hasKeys } from '../../ui/input/focus.js';
import { useBackToClose } from '../../navigation/history.js';
import { EmojiGrid } from './emoji-grid.js';
import type { NewMessage } from '../../model/messages/new-message.js';
import { t } from '../../i18n/translate.js';
import styles from './emoji-menu.module.css';

/** Emoji to insert into a text, and stickers to send. */
export function EmojiMenu({
  trigger,
  message,
  onPick,
}: {
  readonly trigger: ReactElement;
  /** Undefined while a message is edited: there are no stickers then. */
  readonly message: NewMessage | undefined;
  readonly onPick: (emoji: string) => void;
}) {
  const [open, setOpen] = useState(false);
  useBackToClose(open, () => setOpen(false));
  const picked = useRef(false);
  const pick = (emoji: string) => {
    picked.current = true;
    setOpen(false);
    onPick(emoji);
  };
  const [tab, setTab] = useState('emoji');
  const content = useRef<HTMLDivElement>(null);
  const afterSticker = () => {
    picked.current = true;
    setOpen(false);
    // The message may have sent the focus to a field that is missing.
    if (content.current?.contains(document.activeElement)) focusWriting();
  };
  return (
    <Popover.Root open={open} onOpenChange={setOpen}>
      <Popover.Trigger asChild>{trigger}</Popover.Trigger>
      <Popover.Portal>
        <Popover.Content
          ref={content}
          className={styles.menu}
          side="top"
          align="start"
          sideOffset={12}
          collisionPadding={12}
          aria-label={t('messages.emoji')}
          onOpenAutoFocus={(event) => {
            const search = content.current?.querySelector<HTMLElement>('[type=search]');
            if (!hasKeys() || search) event.preventDefault();
            if (hasKeys()) search?.focus();
          }}
          onCloseAutoFocus={(event) => {
            // After a choice, the focus moves to the text field. Otherwise it returns to the button.
            if (picked.current) event.preventDefault();
            picked.current = false;
          }}
        >
          {message ? (
            <Tabs.Root
              className={styles.tabbed}
              dir={document.dir === 'rtl' ? 'rtl' : 'ltr'}
              value={tab}
              onValueChange={setTab}
            >
              <Tabs.List className={styles.tabs}>
                <Tabs.Trigger value="emoji">{t('messages.emoji')}</Tabs.Trigger>
                <Tabs.Trigger value="stickers">{t('messages.stickers.title')}</Tabs.Trigger>
              </Tabs.List>
              <Tabs.Content value="emoji" className={styles.panel} tabIndex={-1}>
                <EmojiGrid onPick={pick} />
              </Tabs.Content>
              <Tabs.Content value="stickers" className={styles.panel} tabIndex={-1}>
                <StickerGrid message={message} onDone={afterSticker} />
              </Tabs.Content>
            </Tabs.Root>
          ) : (
            <EmojiGrid onPick={pick} />
          )}
        </Popover.Content>
      </Popover.Portal>
    </Popover.Root>
  );
}
