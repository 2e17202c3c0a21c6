import { useId, useRef, useState, type KeyboardEvent, type ReactNode } from 'react';
import { ChevronDownIcon, ChevronUpIcon } from '../icons/icons.js';
import { classes } from '../styles/classes.js';
import styles from './menu-page.module.css';

export type MenuLink = {
  readonly href: string;
  readonly label: string;
  readonly icon: ReactNode;
  /** The heading above it. */
  readonly group: string | undefined;
  readonly isCurrent: boolean;
  /** Shown as a badge, unless it is empty. */
  readonly count: string;
};

type MenuPageProps = {
  readonly header: ReactNode;
  /** Names the menu. */
  readonly label: string;
  readonly links: readonly MenuLink[];
  readonly children: ReactNode;
};

/** A page with too many screens for tabs. In a narrow window, its side menu folds into a button. */
export function MenuPage({ header, label, links, children }: MenuPageProps) {
  const id = useId();
  const toggle = useRef<HTMLButtonElement>(null);
  const current = links.find(({ isCurrent }) => isCurrent);
  const [isOpen, setOpen] = useState(false);
  // The palette and the browser's history also lead to other screens.
  const [shown, setShown] = useState(current?.href);
  if (shown !== current?.href) {
    setShown(current?.href);
    setOpen(false);
  }
  const close = () => {
    if (!isOpen) return;
    setOpen(false);
    toggle.current?.focus();
  };
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key !== 'Escape' || !isOpen) return;
    event.stopPropagation();
    close();
  };
  const groups = [...new Set(links.map(({ group }) => group))];
  const Chevron = isOpen ? ChevronUpIcon : ChevronDownIcon;
  return (
    <div className={styles.page}>
      {header}
      <div className={classes(styles.frame, isOpen && styles.open)}>
        {links.length > 0 && (
          <nav className={styles.menu} aria-label={label} onKeyDown={onKeyDown}>
            <button
              ref={toggle}
              type="button"
              className={styles.toggle}
              aria-expanded={isOpen}
              aria-controls={id}
              onClick={() => setOpen(!isOpen)}
            >
              {current?.icon}
              <span className={styles.label}>{current?.label ?? label}</span>
              {!isOpen &&
                links.map(
                  (link) =>
                    link.count !== '' && (
                      <span key={link.href} className={styles.count}>
                        {link !== current && link.label} {link.count}
                      </span>
                    ),
                )}
              <Chevron size={18} />
            </button>
            <div id={id} className={styles.groups}>
              {groups.map((group = '') => (
                <Group
                  key={group}
                  name={group}
                  links={links.filter((link) => (link.group ?? '') === group)}
                  onChosen={close}
                />
              ))}
            </div>
          </nav>
        )}
        <div key={current?.href} className={styles.scroller}>
          <div className={styles.body}>{children}</div>
        </div>
      </div>
    </div>
  );
}

type GroupProps = {
  readonly name: string;
  readonly links: readonly MenuLink[];
  readonly onChosen: () => void;
};

function Group({ name, links, onChosen }: GroupProps) {
  const id = useId();
  return (
    <div>
      {name !== '' && (
        <p id={id} className={styles.heading}>
          {name}
        </p>
      )}
      <ul className={styles.links} aria-labelledby={name === '' ? undefined : id}>
        {links.map(({ href, label, icon, isCurrent, count }) => (
          <li key={href}>
            <a
              className={styles.link}
              href={href}
              aria-current={isCurrent ? 'page' : undefined}
              onClick={onChosen}
            >
              {icon}
              <span className={styles.label}>{label}</span>{' '}
              {count !== '' && <span className={styles.count}>{count}</span>}
            </a>
          </li>
        ))}
      </ul>
    </div>
  );
}
