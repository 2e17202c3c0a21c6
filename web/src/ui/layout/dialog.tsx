import { Dialog as Primitive } from 'radix-ui';
import { useState, type ReactNode } from 'react';
import { IconButton } from '../controls/icon-button.js';
import { CloseIcon } from '../icons/icons.js';
import { useBackToClose } from '../../navigation/history.js';
import { useLeaving } from '../../navigation/use-leaving.js';
import { useReturnFocus } from '../input/use-return-focus.js';
import { t } from '../../i18n/translate.js';
import { classes } from '../styles/classes.js';
import styles from './dialog.module.css';

type DialogProps = {
  readonly title: string;
  /** A short explanation, which screen readers also read. */
  readonly description?: string | undefined;
  /** Has room for messages. */
  readonly isWide?: boolean;
  readonly onClose: () => void;
  readonly children: ReactNode;
};

/** Fields for texts that are work to write again, unlike what people search for. */
const written =
  'form :is(textarea, input):not([type=search], [type=checkbox], [type=radio], [role=combobox])';

/**
 * A dialog, which is open while it is rendered. It has its own overlay, because the one of Radix locks
 * scrolling with a style element, which the page's policy forbids. Nothing scrolls behind this one anyway.
 */
export function Dialog({ title, description, isWide = false, onClose, children }: DialogProps) {
  const [typedIn] = useState(() => new Set<HTMLInputElement>());
  const returnFocus = useReturnFocus();
  useLeaving(onClose);
  useBackToClose(true, onClose);
  return (
    <Primitive.Root open onOpenChange={(open) => !open && onClose()}>
      <Primitive.Portal>
        <div className={styles.scrim} aria-hidden="true" />
        <div className={styles.place}>
          <Primitive.Content
            className={classes(styles.dialog, isWide && styles.wide)}
            onCloseAutoFocus={returnFocus}
            onInput={({ target }) => typedIn.add(target as HTMLInputElement)}
            // A click beside a form is mostly a slip, which must not cost what was typed.
            onPointerDownOutside={(event) => {
              // A profile card opens from the dialog, but is not one of its children. The click may have removed it.
              const pressed = event.detail.originalEvent.target as Element;
              if (!pressed.isConnected || pressed.closest('[data-above-dialogs]')) event.preventDefault();
              if ([...typedIn].some((field) => field.matches(written) && field.value !== ''))
                event.preventDefault();
            }}
            {...(description === undefined && { 'aria-describedby': undefined })}
          >
            <div className={styles.head}>
              <Primitive.Title className={styles.title}>{title}</Primitive.Title>
              <Primitive.Close asChild>
                <IconButton label={t('common.close')}>
                  <CloseIcon />
                </IconButton>
              </Primitive.Close>
            </div>
            {description !== undefined && (
              <Primitive.Description className={styles.description}>{description}</Primitive.Description>
            )}
            <div className={styles.content}>{children}</div>
          </Primitive.Content>
        </div>
      </Primitive.Portal>
    </Primitive.Root>
  );
}
