import { useEffect, useEffectEvent, useId, useState, type ReactNode, type RefObject } from 'react';
import { announce } from '../feedback/announcer.js';
import { classes } from '../styles/classes.js';
import { isConverting } from '../input/typing.js';
import { t } from '../../i18n/translate.js';
import styles from './suggestion-menu.module.css';

/** A suggestion for the name that is being typed. */
export type Suggestion = { readonly name: string; readonly view: ReactNode };

/** Props of a menu with suggestions. */
export type SuggestingProps = {
  /** The text field, which keeps the focus. */
  readonly field: RefObject<HTMLElement | null>;
  readonly query: string;
  readonly onPick: (name: string) => void;
  readonly onDismiss: () => void;
};

type SuggestionMenuProps = SuggestingProps & {
  readonly label: string;
  readonly options: readonly Suggestion[];
  /** The field is a message: if the highlighted name is typed in full, there is nothing to take, and Enter sends. */
  readonly sendsComplete?: boolean;
  /** It fills a popover, instead of standing above the field. */
  readonly isPlaced?: boolean;
};

/** Suggests names while the user types. Arrow keys move the highlight, and Enter, Tab or a tap take a name. */
export function SuggestionMenu(props: SuggestionMenuProps) {
  const { field, query, onPick, onDismiss, label, sendsComplete = false, isPlaced = false } = props;
  const id = useId();
  const isTyped = (name: string) => name.toLowerCase() === query.toLowerCase();
  // Enter must not replace a complete name by a longer one.
  const options = props.options.toSorted((a, b) => Number(isTyped(b.name)) - Number(isTyped(a.name)));
  const [at, setAt] = useState(0);
  const chosen = Math.min(at, options.length - 1);

  useEffect(() => setAt(0), [query]);

  const onKey = useEffectEvent((event: KeyboardEvent) => {
    if (isConverting(event) || event.shiftKey || event.ctrlKey || event.metaKey || event.altKey) return;
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    const option = options[chosen]?.name;
    if (event.key === 'Escape') onDismiss();
    else if (option === undefined) return;
    else if (step !== undefined) setAt((chosen + step + options.length) % options.length);
    else if (event.key === 'Enter' && sendsComplete && isTyped(option)) return;
    // In a form, Tab leaves an empty field.
    else if (event.key === 'Enter' || (event.key === 'Tab' && !(isPlaced && query === ''))) onPick(option);
    else return;
    event.preventDefault();
    event.stopPropagation();
  });

  useEffect(() => {
    const { current } = field;
    if (!current) return;
    current.addEventListener('keydown', onKey, true);
    return () => current.removeEventListener('keydown', onKey, true);
  }, [field]);

  // Tells screen readers which suggestion is selected.
  const isOpen = options.length > 0;
  useEffect(() => {
    const { current } = field;
    if (!current || !isOpen) return;
    current.setAttribute('aria-controls', id);
    current.setAttribute('aria-activedescendant', `${id}-${chosen}`);
    return () => {
      for (const name of ['aria-controls', 'aria-activedescendant']) current.removeAttribute(name);
    };
  }, [field, id, chosen, isOpen]);

  useEffect(() => {
    document.getElementById(`${id}-${chosen}`)?.scrollIntoView({ block: 'nearest' });
  }, [id, chosen]);

  const count = options.length;
  useEffect(() => {
    if (count > 0) announce(t('messages.namesToChoose', { count }));
  }, [count]);

  if (!isOpen) return null;
  return (
    <div className={isPlaced ? styles.placed : styles.place}>
      <ul id={id} className={styles.menu} role="listbox" aria-label={label}>
        {options.map(({ name, view }, i) => (
          <li
            key={name}
            id={`${id}-${i}`}
            role="option"
            aria-selected={i === chosen}
            className={classes(styles.option, i === chosen && styles.chosen)}
            // Keep the focus in the field, so that phones keep the keyboard open.
            onPointerDown={(event) => event.preventDefault()}
            onMouseDown={(event) => event.preventDefault()}
            onClick={() => onPick(name)}
          >
            {view}
          </li>
        ))}
      </ul>
    </div>
  );
}
