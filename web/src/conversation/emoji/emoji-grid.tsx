import { useState, type KeyboardEvent } from 'react';
import { LazyBoundary } from '../../ui/lazy/lazy-boundary.js';
import { LazyComponent } from '../../ui/lazy/lazy-component.js';
import { PaneLoading } from '../../ui/layout/pane-loading.js';
import { forNames, isConverting } from '../../ui/input/typing.js';
import { t } from '../../i18n/translate.js';
import { stepOf } from '../../ui/text/direction.js';
import styles from './emoji-menu.module.css';
import { EmojiSection } from './emoji-section.js';
import { EmojiToneChoice } from './emoji-tone-choice.js';
import { commonEmoji } from './emoji-common.js';

// The names of all emoji have a third of the first page's size, so they are loaded when they are needed.
const { Component: AllEmoji } = new LazyComponent(async () =>
  (await import('./all-emoji.js')).loadAllEmoji(),
);

/** Emoji to choose from, with a search field. */
export function EmojiGrid({ onPick }: { readonly onPick: (emoji: string) => void }) {
  const [query, setQuery] = useState('');
  const wanted = query.trim();
  return (
    <div onKeyDown={onKeyDown}>
      <div className={styles.search}>
        <input
          type="search"
          className={styles.find}
          aria-label={t('messages.findEmoji')}
          placeholder={t('messages.findEmoji')}
          {...forNames}
          value={query}
          onChange={(event) => setQuery(event.target.value)}
        />
        <EmojiToneChoice />
      </div>
      {wanted === '' && <EmojiSection name={t('messages.oftenUsed')} emoji={commonEmoji} onPick={onPick} />}
      <LazyBoundary
        waiting={<PaneLoading />}
        failed={() => <p className={styles.none}>{t('messages.emojiMissing')}</p>}
      >
        <AllEmoji query={wanted} onPick={onPick} />
      </LazyBoundary>
    </div>
  );
}

/** The arrow keys move in the grid, and Enter in the field chooses the first emoji. */
function onKeyDown(event: KeyboardEvent<HTMLElement>): void {
  if (isConverting(event.nativeEvent)) return;
  const columns = 8;
  const { key, currentTarget, target } = event;
  const all = [...currentTarget.querySelectorAll<HTMLElement>('section button')];
  const at = all.findIndex((button) => button === target);
  if (at < 0) {
    if (!(target instanceof HTMLInputElement)) return;
    if (key === 'Enter') all[0]?.click();
    else if (key === 'ArrowDown') all[0]?.focus();
    else return;
    event.preventDefault();
    return;
  }
  const step = { ArrowUp: -columns, ArrowDown: columns }[key] ?? stepOf(key);
  if (step === 0) return;
  const next = all[at + step] ?? (step < 0 ? currentTarget.querySelector('input') : undefined);
  next?.focus();
  event.preventDefault();
}
