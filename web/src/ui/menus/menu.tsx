import { DropdownMenu } from 'radix-ui';
import { useLayoutEffect, useRef, useState, type ReactElement, type ReactNode } from 'react';
import { focusWriting, isPointed } from '../input/focus.js';
import { isMirrored } from '../../i18n/language.js';
import { useBackToClose } from '../../navigation/history.js';
import { useLeaving } from '../../navigation/use-leaving.js';
import { MenuPages, type MenuChoice, type MenuItem } from './menu-pages.js';
import styles from './menu.module.css';

export type { MenuChoice, MenuItem };

/** Pixels between a menu and the edges of the window. */
const edge = 12;

/**
 * A button with a menu. It is not modal, because modal menus lock scrolling with a style element, which the
 * page's policy forbids.
 */
export function Menu({
  trigger,
  heading,
  items,
  moreItems = [],
  moreLabel,
  choices = [],
  align = 'end',
  isSheet = false,
  defaultOpen = false,
  returnTo,
  within,
  onClosed,
  onOpen,
}: {
  readonly trigger: ReactElement;
  /** Says what the items apply to. */
  readonly heading?: ReactNode;
  readonly items: readonly MenuItem[];
  /** Rarer items, on a second page. */
  readonly moreItems?: readonly MenuItem[];
  /** Names the second page. Default: "More actions". */
  readonly moreLabel?: string;
  readonly choices?: readonly MenuChoice[];
  readonly align?: 'start' | 'end';
  /** On a phone, it stands at the lower edge even if there is room at its button. */
  readonly isSheet?: boolean;
  /** Open from the beginning. */
  readonly defaultOpen?: boolean;
  /**
   * The element that gets the focus when the menu closes. Default: the message to which the menu belongs, or
   * else the button.
   */
  readonly returnTo?: HTMLElement | null;
  /** For a menu above a dialog, which hides the page: the element that contains the menu. */
  readonly within?: HTMLElement | null;
  readonly onClosed?: () => void;
  /** Called each time somebody opens the menu, but not with `defaultOpen`. */
  readonly onOpen?: () => void;
}) {
  const button = useRef<HTMLButtonElement>(null);
  const pointed = useRef(isPointed());
  const [open, setOpen] = useState(defaultOpen);
  useLeaving(() => setOpen(false));
  useBackToClose(open, () => setOpen(false));
  useLayoutEffect(() => (open ? markAsked(button.current) : undefined), [open]);
  const next = useRef<() => void>(undefined);
  const select = ({ opens = false, onSelect }: Pick<MenuItem, 'opens' | 'onSelect'>) => {
    if (opens) next.current = onSelect;
    else onSelect();
  };
  const change = (isOpen: boolean) => {
    setOpen(isOpen);
    if (!isOpen) return;
    pointed.current = isPointed();
    onOpen?.();
  };
  /** Radix has taken the press that the next click ends. */
  const isTaken = useRef(false);
  return (
    <DropdownMenu.Root dir={isMirrored ? 'rtl' : 'ltr'} modal={false} open={open} onOpenChange={change}>
      <DropdownMenu.Trigger
        ref={button}
        asChild
        // Radix opens the menu when a pointer comes down. The click of a finger goes to whatever is under it when it
        // lifts, which would be an item of the menu. So a finger opens the menu with its click.
        onPointerDown={(event) => {
          isTaken.current = open || event.pointerType === 'mouse';
          if (!isTaken.current) event.preventDefault();
        }}
        // Clicks made by the page, for example after a long press, have no pointer. Nor do those of screen readers.
        onClick={({ nativeEvent }) => {
          if (!nativeEvent.isTrusted) setOpen(true);
          else if (!isTaken.current && !open) change(true);
          isTaken.current = false;
        }}
      >
        {trigger}
      </DropdownMenu.Trigger>
      <DropdownMenu.Portal container={within ?? document.querySelector('main')}>
        <DropdownMenu.Content
          ref={markLong}
          className={styles.menu}
          align={align}
          sideOffset={6}
          collisionPadding={edge}
          data-long={isSheet ? '' : undefined}
          onCloseAutoFocus={(event) => {
            // Keyboard users continue from the message to which the menu belongs.
            const row = pointed.current
              ? null
              : (returnTo ?? button.current?.closest<HTMLElement>('[data-row]'));
            row?.focus({ preventScroll: true });
            if (row || (pointed.current && !within && focusWriting()) || next.current) event.preventDefault();
            next.current?.();
            next.current = undefined;
            onClosed?.();
          }}
        >
          {heading && <DropdownMenu.Label className={styles.heading}>{heading}</DropdownMenu.Label>}
          <MenuPages
            items={items}
            moreItems={moreItems}
            moreLabel={moreLabel}
            choices={choices}
            onSelect={select}
          />
        </DropdownMenu.Content>
      </DropdownMenu.Portal>
    </DropdownMenu.Root>
  );
}

/** Marks the message to which an open menu belongs, and the list that contains it. */
function markAsked(button: HTMLElement | null): (() => void) | undefined {
  const row = button?.closest('[data-row]');
  const list = row?.parentElement;
  row?.toggleAttribute('data-asked', true);
  list?.toggleAttribute('data-asks', true);
  return () => {
    row?.removeAttribute('data-asked');
    list?.removeAttribute('data-asks');
  };
}

/** Marks a menu that fits neither above nor below its button. */
function markLong(menu: HTMLElement | null): (() => void) | undefined {
  if (!menu) return undefined;
  const observer = new ResizeObserver(() => {
    if (menu.scrollHeight > menu.clientHeight) menu.dataset.long = '';
  });
  observer.observe(menu);
  return () => observer.disconnect();
}
