import { DropdownMenu } from 'radix-ui';
import { useState, type KeyboardEvent, type ReactNode } from 'react';
import { flushSync } from 'react-dom';
import { unreadText } from '../../../../src/client/display-text/unread-text.js';
import { t } from '../../i18n/translate.js';
import { BackIcon, CheckIcon, MoreIcon, NextIcon } from '../icons/icons.js';
import { classes } from '../styles/classes.js';
import { stepOf } from '../text/direction.js';
import styles from './menu.module.css';

export type MenuItem = {
  readonly label: string;
  /** Needed if labels can be the same. */
  readonly key?: string;
  readonly icon?: ReactNode;
  /** A number next to the item. Hidden if it is 0. */
  readonly count?: number;
  readonly danger?: boolean;
  /** Makes the item an option that is on or off. */
  readonly checked?: boolean;
  /** A line stands above it. */
  readonly beginsGroup?: boolean;
  /** The action moves the focus, so it runs after the menu has returned it. */
  readonly opens?: boolean;
  readonly onSelect: () => void;
};

/** One of several choices in a row above the other items. */
export type MenuChoice = Omit<MenuItem, 'icon' | 'danger' | 'beginsGroup' | 'count' | 'checked'> & {
  readonly view: ReactNode;
  readonly chosen?: boolean;
};

type MenuPagesProps = {
  readonly items: readonly MenuItem[];
  readonly moreItems: readonly MenuItem[];
  readonly moreLabel?: string | undefined;
  readonly choices: readonly MenuChoice[];
  readonly onSelect: (item: MenuItem) => void;
};

/** The content of an open menu. Its second page replaces the first, because a phone has no room for a submenu. */
export function MenuPages({
  items,
  moreItems,
  moreLabel = t('menus.moreActions'),
  choices,
  onSelect,
}: MenuPagesProps) {
  const [isSecond, setIsSecond] = useState(false);
  const turn = (event: Pick<Event, 'preventDefault' | 'target'>) => {
    event.preventDefault();
    const menu = (event.target as Element).closest<HTMLElement>('[role=menu]');
    // The focused item is about to disappear.
    menu?.focus();
    flushSync(() => setIsSecond(!isSecond));
    menu?.querySelector<HTMLElement>('[data-turns]')?.focus();
  };
  const view = (item: MenuItem) => (
    <DropdownMenu.Item
      key={item.key ?? item.label}
      className={classes(
        styles.item,
        item.danger === true && styles.danger,
        item.beginsGroup === true && styles.begins,
      )}
      {...(item.checked !== undefined && { role: 'menuitemcheckbox', 'aria-checked': item.checked })}
      data-item
      onSelect={() => onSelect(item)}
    >
      {item.icon}
      {item.label}
      {item.checked !== undefined && (
        <span className={styles.check}>
          <CheckIcon size={16} />
        </span>
      )}
      {item.count !== undefined && item.count > 0 && (
        <span className={styles.count}>{unreadText(item.count)}</span>
      )}
    </DropdownMenu.Item>
  );
  if (isSecond) {
    return (
      <div role="group" aria-label={moreLabel} onKeyDown={(event) => stepOf(event.key) < 0 && turn(event)}>
        <DropdownMenu.Item className={styles.item} data-turns onSelect={turn}>
          <BackIcon size={18} />
          {t('menus.back')}
        </DropdownMenu.Item>
        {moreItems.map(view)}
      </div>
    );
  }
  // What can't be undone stays last.
  const end = items.findLastIndex((item) => item.danger !== true) + 1;
  return (
    <>
      {choices.length > 0 && (
        <div className={styles.choices} role="group" onKeyDownCapture={onChoiceKey}>
          {choices.map(({ view: content, chosen = false, ...choice }) => (
            <DropdownMenu.Item
              key={choice.label}
              aria-label={choice.label}
              className={classes(styles.choice, chosen && styles.chosen)}
              onSelect={() => onSelect(choice)}
            >
              {content}
            </DropdownMenu.Item>
          ))}
        </div>
      )}
      {items.slice(0, end).map(view)}
      {moreItems.length > 0 && (
        <DropdownMenu.Item
          className={classes(styles.item, styles.turns)}
          data-turns
          onSelect={turn}
          onKeyDown={(event) => stepOf(event.key) > 0 && turn(event)}
        >
          <MoreIcon size={18} />
          {moreLabel}
          <NextIcon size={16} />
        </DropdownMenu.Item>
      )}
      {items.slice(end).map(view)}
    </>
  );
}

/** The left and right arrow keys move among the choices in a row, and the down key leaves the row. */
function onChoiceKey(event: KeyboardEvent<HTMLElement>): void {
  const { key, currentTarget, target } = event;
  const step = stepOf(key);
  const all = [...currentTarget.querySelectorAll<HTMLElement>('[role=menuitem]')];
  const next =
    key === 'ArrowDown'
      ? currentTarget.parentElement?.querySelector<HTMLElement>('[data-item]')
      : step !== 0 && all[all.findIndex((one) => one === target) + step];
  if (!next) return;
  event.preventDefault();
  event.stopPropagation();
  next.focus();
}
