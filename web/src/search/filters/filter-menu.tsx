import { useRef, useState } from 'react';
import { SuggestionMenu } from '../../ui/menus/suggestion-menu.js';
import type { Begin } from './filter-buttons.js';
import { t } from '../../i18n/translate.js';
import styles from './filter-menu.module.css';
import type { BegunFilter } from './filters.js';
import { DayMenu } from './day-menu.js';
import { searchField } from './search-field.js';
import { useNameOptions } from './use-name-options.js';

type FilterMenuProps = {
  readonly typed: BegunFilter;
  /** How a button has begun the filter. Undefined if it was typed. */
  readonly begun: Begin | undefined;
  readonly onPick: (filter: string) => void;
};

/** Completes the filter that is being typed: with a name, a day or a kind. */
export function FilterMenu({ typed, begun, onPick }: FilterMenuProps) {
  const { name, value } = typed;
  const pick = (picked: string) => onPick(`${name}:${picked}`);
  return (
    <div className={styles.place}>
      {name === 'from' || name === 'in' ? (
        <NameMenu name={name} value={value} onPick={pick} />
      ) : name === 'has' ? (
        <KindMenu value={value} onPick={pick} />
      ) : (
        <DayMenu name={name} value={value} begun={begun} onPick={pick} />
      )}
    </div>
  );
}

type ValueProps = { readonly value: string; readonly onPick: (value: string) => void };

function NameMenu({ name, value, onPick }: ValueProps & { readonly name: 'from' | 'in' }) {
  const options = useNameOptions(name, value);
  return (
    <Options
      label={name === 'from' ? t('search.whoWrote') : t('search.where')}
      value={value}
      options={options}
      onPick={onPick}
    />
  );
}

function KindMenu({ value, onPick }: ValueProps) {
  const kinds = [
    { name: 'file', view: t('search.hasFiles') },
    { name: 'link', view: t('search.hasLinks') },
  ];
  const options = kinds.filter(({ name }) => name.startsWith(value.toLowerCase().replace(/s$/, '')));
  return <Options label={t('search.whatItHas')} value={value} options={options} onPick={onPick} />;
}

type OptionsProps = ValueProps & Pick<Parameters<typeof SuggestionMenu>[0], 'label' | 'options'>;

function Options({ label, value, options, onPick }: OptionsProps) {
  const field = useRef(searchField() ?? null);
  const [isDismissed, setIsDismissed] = useState(false);
  if (isDismissed) return null;
  return (
    <SuggestionMenu
      field={field}
      query={value}
      label={label}
      options={options}
      onPick={onPick}
      onDismiss={() => setIsDismissed(true)}
    />
  );
}
