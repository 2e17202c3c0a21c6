// An export has thousands of people and channels. These components render them only on request.
import { useState, type ReactNode } from 'react';
import { t } from '../../i18n/translate.js';
import { Button } from '../../ui/controls/button.js';
import { TextField } from '../../ui/controls/text-field.js';
import styles from './import.module.css';

const pageSize = 20;
const firstNames = 12;

export function Disclosure({ title, children }: { readonly title: string; readonly children: ReactNode }) {
  const [isOpen, setOpen] = useState(false);
  return (
    <details className={styles.details} onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
      <summary>{title}</summary>
      {isOpen && <div className={styles.group}>{children}</div>}
    </details>
  );
}

type LongListProps<T> = {
  readonly items: readonly T[];
  /** The text that the filter searches. */
  readonly textOf: (item: T) => string;
  readonly children: (item: T) => ReactNode;
};

export function LongList<T extends { readonly key: string }>({ items, textOf, children }: LongListProps<T>) {
  const [query, setQuery] = useState('');
  const [count, setCount] = useState(pageSize);
  const isLong = items.length > pageSize;
  const wanted = isLong ? query.trim().toLowerCase() : '';
  const found = wanted === '' ? items : items.filter((item) => textOf(item).toLowerCase().includes(wanted));
  return (
    <>
      {isLong && (
        <TextField
          type="search"
          label={t('import.filter')}
          value={query}
          onValue={setQuery}
          hint={found.length === 0 ? t('import.noMatch') : undefined}
        />
      )}
      <ul className={styles.rows}>
        {found.slice(0, count).map((item) => (
          <li key={item.key}>{children(item)}</li>
        ))}
      </ul>
      {found.length > count && (
        <Button onClick={() => setCount(count + 5 * pageSize)}>
          {t('import.showMore', { count: found.length - count })}
        </Button>
      )}
    </>
  );
}

export function Names({ names }: { readonly names: readonly string[] }) {
  const [isWhole, setWhole] = useState(false);
  const shown = isWhole ? names : names.slice(0, firstNames);
  if (names.length === 0) return null;
  return (
    <p className={styles.note}>
      <bdi>{shown.join(', ')}</bdi>{' '}
      {shown.length < names.length && (
        <button type="button" className={styles.link} onClick={() => setWhole(true)}>
          {t('import.showMore', { count: names.length - shown.length })}
        </button>
      )}
    </p>
  );
}
