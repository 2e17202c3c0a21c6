import { Fragment, useEffect, useEffectEvent, type ReactNode } from 'react';
import { parseSearch, type SearchNode } from '../../../../src/client/input/search-query.js';
import { deviceClock } from '../../../../src/platform/time/device-clock.js';
import { useChat, usePeople } from '../../session/session-context.js';
import { CloseIcon } from '../../ui/icons/icons.js';
import { shortDate } from '../../ui/time/times.js';
import { t } from '../../i18n/translate.js';
import type { FilterName } from './filters.js';
import styles from './filter-chips.module.css';
import { searchField } from './search-field.js';

type FilterChipsProps = {
  readonly filters: readonly string[];
  readonly onChange: (filters: readonly string[]) => void;
};

/** The whole filters in the search field. A click removes one, and Backspace at the beginning of the text the last one. */
export function FilterChips({ filters, onChange }: FilterChipsProps) {
  const nameOf = useFilterName();
  const onKey = useEffectEvent(({ key }: KeyboardEvent) => {
    if (key === 'Backspace' && searchField()?.selectionEnd === 0) onChange(filters.slice(0, -1));
  });
  useEffect(() => {
    const field = searchField();
    field?.addEventListener('keydown', onKey);
    return () => field?.removeEventListener('keydown', onKey);
  }, []);
  return filters.map((filter) => {
    const names = parseSearch(filter).flatMap((piece) => ('value' in piece ? [nameOf(piece)] : []));
    return (
      <button
        key={filter}
        type="button"
        className={styles.chip}
        title={filter}
        onClick={() => {
          onChange(filters.filter((one) => one !== filter));
          searchField()?.focus();
        }}
      >
        <span className="hidden-but-read">{t('search.removeFilter')} </span>
        <span className={styles.name}>
          {names.map(([kind, value], i) => (
            <Fragment key={i}>
              {i > 0 && ` ${t('search.or')} `}
              {kind} <bdi className={styles.value}>{value}</bdi>
            </Fragment>
          ))}
        </span>
        <CloseIcon size={14} />
      </button>
    );
  });
}

/** How people read a filter, for example `from Ben Miller`. */
function useFilterName(): (
  filter: SearchNode & { readonly type: FilterName },
) => readonly [string, ReactNode] {
  const { conversations } = useChat();
  const people = usePeople();
  return ({ type: name, value, isNegated }) => {
    const kinds = isNegated ? 'search.negatedKinds' : 'search.kinds';
    const kind = t(`${kinds}.${name}`);
    if (name === 'has' && value === 'thread') return [t(`${kinds}.in`), t('search.inThreads')];
    if (name === 'has') return [kind, value === 'file' ? t('search.withFiles') : t('search.withLinks')];
    if (name === 'from' && value.toLowerCase() === 'me') return [kind, t('search.you')];
    if (name === 'from' || name === 'in') {
      const group = conversations.find(({ id }) => id === value);
      return [kind, group?.title ?? (value.startsWith('#') ? value : people.plainName(value))];
    }
    // Whole days as people write them; months and years as they were typed.
    const day = /^\d{4}-\d{1,2}-\d{1,2}$/.test(value) ? value.split('-').map(Number) : undefined;
    const [year = 0, month = 1, date = 1] = day ?? [];
    return [kind, day ? shortDate(deviceClock.timeOf(Date.UTC(year, month - 1, date))) : value];
  };
}
