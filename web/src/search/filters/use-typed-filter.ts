import { useLayoutEffect, useRef, useState } from 'react';
import { begunFilter, withoutFilters, type BegunFilter } from './filters.js';
import { searchField } from './search-field.js';
import type { TypedSearch } from './typed-search.js';

/** Takes whole filters out of the text as soon as the cursor has left them, and returns the one at the cursor. */
export function useTypedFilter(
  search: TypedSearch,
  onChange: (search: TypedSearch) => void,
): BegunFilter | undefined {
  const [typed, setTyped] = useState<BegunFilter>();
  const before = useRef('');
  /** Where the cursor belongs after filters have left the text. */
  const next = useRef<number>(undefined);
  useLayoutEffect(() => {
    const { text } = search;
    const field = searchField();
    if (next.current !== undefined) field?.setSelectionRange(next.current, next.current);
    next.current = undefined;
    const cursor = field?.selectionStart ?? text.length;
    // Filters in a pasted text are complete.
    const isPasted = text.length > before.current.length + 1;
    before.current = text;
    const rest = withoutFilters(search, isPasted ? undefined : cursor);
    if (rest.text === text) setTyped(begunFilter(text, cursor));
    else {
      next.current = rest.cursor;
      onChange({ filters: rest.filters, text: rest.text });
    }
    // The callback can change with each rendering.
  }, [search]);
  return typed;
}
