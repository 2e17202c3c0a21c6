import { useEffect, useEffectEvent, useRef, useState } from 'react';
import { focusWriting } from '../ui/input/focus.js';
import { ChevronDownIcon, ChevronUpIcon, CloseIcon, SearchIcon } from '../ui/icons/icons.js';
import { IconButton } from '../ui/controls/icon-button.js';
import { forNames, isConverting } from '../ui/input/typing.js';
import { hotkeyOf } from '../ui/input/use-hotkeys.js';
import { t } from '../i18n/translate.js';
import styles from './find-bar.module.css';
import { revealHit } from './messages/reveal-hit.js';
import { useHighlights } from './messages/use-highlights.js';
import { findQuery } from './find-query.js';
import { useMessageSearch, type ShownSearch } from './messages/use-message-search.js';

const pageSize = 50;
/** More matches are loaded when only this number is left. */
const ahead = 10;

type FindBarProps = {
  readonly conversationId: string;
  /** Shows a message without moving the focus. */
  readonly onShow: (seq: number) => void;
  readonly onClose: () => void;
};

/** Finds messages in the open conversation, from the reader's place upwards. Replaces the title of the conversation. */
export function FindBar({ conversationId, onShow, onClose }: FindBarProps) {
  const [text, setText] = useState('');
  const query = findQuery(text);
  const search = useMessageSearch({ query, conversationId, pageSize });
  const { hits, hasMore, answered } = search;
  const [at, setAt] = useState(0);
  const bar = useRef<HTMLDivElement>(null);
  const field = useRef<HTMLInputElement>(null);
  const [begin] = useState(lastInSight);
  const shown = hits[Math.min(at, hits.length - 1)]?.message.seq;
  useHighlights(bar, hits, shown);

  const show = (next: number) => {
    const hit = hits[next];
    setAt(next);
    if (!hit) return;
    revealHit(hit);
    onShow(hit.message.seq);
  };
  const step = (by: 1 | -1) => {
    const next = at + by;
    if (hasMore && next > hits.length - ahead) search.loadMore();
    const isWithin = next >= 0 && next < hits.length;
    if (isWithin) show(next);
    else if (!hasMore && hits.length > 0) show(next < 0 ? hits.length - 1 : 0);
  };
  const leave = () => {
    onClose();
    const row = document.querySelector<HTMLElement>(`[data-row="message"][data-seq="${shown}"]`);
    if (row) row.focus({ preventScroll: true });
    else focusWriting();
  };

  useEffect(() => field.current?.focus(), []);
  const arrive = useEffectEvent(() => {
    const nearest = hits.findIndex(({ message }) => message.seq <= begin);
    show(Math.max(0, nearest));
  });
  useEffect(() => {
    if (answered && query !== '') arrive();
  }, [answered, query, hits.length > 0]);

  const onKey = useEffectEvent((event: KeyboardEvent) => {
    const key = hotkeyOf(event);
    if (key === 'F3' || key === 'mod+g') step(event.shiftKey ? -1 : 1);
    // In the field, the same key opens the browser's own search.
    else if (key === 'mod+f' && document.activeElement !== field.current) {
      field.current?.focus();
      field.current?.select();
    } else return;
    event.preventDefault();
  });
  useEffect(() => {
    addEventListener('keydown', onKey);
    return () => removeEventListener('keydown', onKey);
  }, []);

  const isAlone = hits.length < 2;
  return (
    <div
      ref={bar}
      className={styles.bar}
      role="search"
      aria-label={t('search.find')}
      onKeyDown={(event) => {
        if (event.key !== 'Escape' || isConverting(event.nativeEvent)) return;
        event.preventDefault();
        leave();
      }}
    >
      <div className={styles.box}>
        <SearchIcon size={18} />
        <input
          ref={field}
          type="search"
          className={styles.field}
          aria-label={t('search.find')}
          placeholder={t('search.find')}
          enterKeyHint="search"
          {...forNames}
          maxLength={500}
          value={text}
          onChange={({ target }) => setText(target.value)}
          onKeyDown={(event) => {
            if (event.key !== 'Enter' || isConverting(event.nativeEvent)) return;
            event.preventDefault();
            step(event.shiftKey ? -1 : 1);
          }}
        />
        <span className={styles.count} role="status">
          {query !== '' && countOf(search, at)}
        </span>
      </div>
      <IconButton label={t('search.older')} disabled={isAlone} onClick={() => step(1)}>
        <ChevronUpIcon />
      </IconButton>
      <IconButton label={t('search.newer')} disabled={isAlone} onClick={() => step(-1)}>
        <ChevronDownIcon />
      </IconButton>
      <IconButton label={t('search.stop')} onClick={leave}>
        <CloseIcon />
      </IconButton>
      {search.problem !== '' && !hasMore && (
        <p className={styles.problem} role="alert">
          {search.problem}
        </p>
      )}
    </div>
  );
}

function countOf(search: ShownSearch, at: number): string {
  const { hits, hasMore, isCut, problem, answered, missingBefore } = search;
  if (hits.length > 0)
    return t('search.place', { place: at + 1, count: hits.length, isMore: hasMore || isCut });
  if (problem !== '' && hasMore) return t('search.noConnection');
  if (!answered || problem !== '') return '';
  return missingBefore > 0 || search.hasUndecrypted || isCut
    ? t('search.nothingSoFar')
    : t('search.nothingFound');
}

/** Number of the last message of the conversation on the screen; Infinity if there is none. */
function lastInSight(): number {
  const rows = [
    ...(document.querySelector('[data-pane]')?.querySelectorAll<HTMLElement>('[data-row="message"]') ?? []),
  ];
  const end = rows[0]?.closest('ol')?.parentElement?.getBoundingClientRect().bottom ?? 0;
  const last = rows.findLast((row) => row.getBoundingClientRect().top < end);
  return Number(last?.dataset.seq ?? Infinity);
}
