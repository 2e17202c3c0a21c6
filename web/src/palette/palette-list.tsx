import { useEffect, useEffectEvent, useState, type RefObject } from 'react';
import { t } from '../i18n/translate.js';
import { isConverting } from '../ui/input/typing.js';
import styles from './palette-list.module.css';
import { keepInPlace, type PaletteAction, type PaletteRow } from './palette-row.js';
import { useCommands } from './use-commands.js';
import { usePaletteRows } from './use-palette-rows.js';

type PaletteListProps = {
  readonly id: string;
  readonly text: string;
  readonly field: RefObject<HTMLInputElement | null>;
  readonly entered: boolean;
  /** The addresses that the user has been at, latest first. */
  readonly visited: readonly string[];
  readonly onShortcuts: () => void;
  /** Receives the id of the selected row's element. */
  readonly onActive: (id: string | undefined) => void;
  readonly onChosen: (action: PaletteAction) => void;
};

/** Number of rows above the last one, which fit without scrolling. */
const mostFound = 9;

type Selection = {
  readonly text: string;
  readonly key?: string;
  /** The keys of the rows down to the lowest one that was selected for this text. They stay in place. */
  readonly fixed: readonly string[];
};

/** The rows for the typed text. Once a row is selected, only the user selects another. */
export function PaletteList(props: PaletteListProps) {
  const { id, text, field, entered, visited, onShortcuts, onActive, onChosen } = props;
  const { found, last, isSure, note } = usePaletteRows(text, useCommands(onShortcuts), visited);
  const [stored, setSelection] = useState<Selection>({ text, fixed: [] });
  const selection: Selection = stored.text === text ? stored : { text, fixed: [] };
  // Only names bring late results, and only they have a last row.
  const rows = last ? [...keepInPlace(selection.fixed, found).slice(0, mostFound), last] : found;
  const selected = rows.find(({ key }) => key === selection.key) ?? (isSure ? rows[0] : undefined);
  const at = selected ? rows.indexOf(selected) : -1;
  const select = (index: number) => {
    const keys = rows.map(({ key }) => key);
    const key = keys[index];
    if (key === undefined || key === selection.key) return;
    setSelection({ text, key, fixed: keys.slice(0, Math.max(index + 1, selection.fixed.length)) });
  };
  if (selected) select(at);
  else if (stored.text !== text) setSelection(selection);

  const idOf = (row: PaletteRow) => `${id}${rows.indexOf(row)}`;
  const activeId = selected && idOf(selected);
  useEffect(() => {
    onActive(activeId);
    document.getElementById(activeId ?? '')?.scrollIntoView({ block: 'nearest' });
  }, [activeId, text, onActive]);
  useEffect(() => {
    if (entered && selected) onChosen(selected.action);
    // The callback and the rows change with each rendering.
  }, [entered, selected?.key]);
  const onKey = useEffectEvent((event: KeyboardEvent) => {
    if ((event.key !== 'ArrowDown' && event.key !== 'ArrowUp') || isConverting(event)) return;
    event.preventDefault();
    select(event.key === 'ArrowDown' ? (at + 1) % rows.length : (at > 0 ? at : rows.length) - 1);
  });
  useEffect(() => {
    const { current } = field;
    current?.addEventListener('keydown', onKey);
    return () => current?.removeEventListener('keydown', onKey);
  }, [field]);

  const option = (row: PaletteRow) => (
    <div
      key={row.key}
      id={idOf(row)}
      role="option"
      aria-selected={row === selected}
      className={styles.row}
      // Rows that appear below a resting pointer select nothing.
      onMouseMove={({ movementX, movementY }) => (movementX || movementY) && select(rows.indexOf(row))}
      onClick={() => onChosen(row.action)}
    >
      <span className={styles.icon} aria-hidden="true">
        {row.icon}
      </span>
      <bdi className={styles.label}>{row.label}</bdi> {row.mark} <bdi className={styles.note}>{row.note}</bdi>{' '}
      <span className={styles.end}>{row.end}</span>
    </div>
  );
  const sections = [...new Set(rows.map(({ section }) => section))];
  return (
    <>
      <div
        id={id}
        role="listbox"
        aria-label={t('palette.results')}
        aria-busy={!isSure}
        className={styles.list}
        // Browsers would stop at a list that scrolls. The focus stays in the field.
        tabIndex={-1}
        onMouseDown={(event) => event.preventDefault()}
      >
        {sections.map((section) => {
          const options = rows.filter((row) => row.section === section).map(option);
          if (section === undefined) return options;
          return (
            <div key={section} role="group" aria-label={section}>
              <div className={styles.section} aria-hidden="true">
                {section}
              </div>
              {options}
            </div>
          );
        })}
      </div>
      <p role="status" className={styles.status}>
        {note}
      </p>
      <p className={styles.hints} aria-hidden="true">
        <span>
          <kbd>↑</kbd>
          <kbd>↓</kbd> {t('palette.hints.select')}
        </span>
        <span>
          <kbd>{t('shortcuts.keys.send')}</kbd> {t('palette.hints.open')}
        </span>
        <span>
          <kbd dir="ltr">{'>'}</kbd> {t('palette.commands')}
        </span>
      </p>
    </>
  );
}
