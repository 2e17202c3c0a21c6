import { parseSearch } from '../../../../src/client/input/search-query.js';
import { isSameName, parseGroupName } from '../../../../src/client/rules/conversation-names.js';
import { isEncrypted } from '../../../../src/model/content/encryption.js';
import type { TypedSearch } from './typed-search.js';

// Filters in the typed text of a search. A whole one, such as `from:ben`, leaves the text and stands before it. The
// one at the cursor is still being typed.

const filterNames = ['from', 'in', 'before', 'after', 'on', 'has'] as const;
export type FilterName = (typeof filterNames)[number];

/** A filter that is being typed. `value`: what follows the colon. `start` and `end`: its place in the text. */
export type BegunFilter = {
  readonly name: FilterName;
  readonly value: string;
  /** What stands before the name: `-`, `OR `, or nothing. */
  readonly operator: string;
  readonly start: number;
  readonly end: number;
};

const begun = new RegExp(
  `(?:^|\\s)((-|OR\\s+)?(${filterNames.join('|')}):\\s*(?!\\s|-?\\w+:)(#?["“„«][^"“”»]*["“”»]?|\\S*))$`,
  'i',
);

/** The filter at the cursor. */
export function begunFilter(text: string, cursor: number): BegunFilter | undefined {
  const end = cursor + text.slice(cursor).search(/\s|$/);
  const [, whole = '', before = '', name, value] = begun.exec(text.slice(0, end)) ?? [];
  if (name === undefined || value === undefined) return undefined;
  // In small letters, `or` is a word.
  const operator = /^(-|OR)/.test(before) ? before : '';
  const start = end - whole.length + before.length - operator.length;
  // After a space, other words follow as well, as in `depends on: postgres`.
  if (/^-?(has:\s+[^\sfl]|(before|after|on):\s+[^\s\d])/i.test(whole)) return undefined;
  return { name: name.toLowerCase() as FilterName, value, operator, start, end };
}

/** Takes whole filters out of the text. `cursor`: a filter there stays; undefined: none does. */
export function withoutFilters(
  { filters, text }: TypedSearch,
  cursor: number | undefined,
): TypedSearch & { readonly cursor: number } {
  let rest = text;
  let at = cursor ?? text.length;
  const taken: string[] = [];
  const pieces = parseSearch(text);
  for (const [i, { type, start: own, end }] of [...pieces.entries()].reverse()) {
    // A filter takes the `OR` before it along, because its first alternative may have left the text already.
    const before = pieces[i - 1];
    const start = before && text.slice(before.start, before.end) === 'OR' ? before.start : own;
    if (type === 'text' || type === 'or' || (cursor !== undefined && own < cursor && cursor <= end)) continue;
    // An `OR` between different kinds stays as it was typed.
    const left = [pieces[i - 2], parseSearch(filters.at(-1) ?? '')[0]];
    if (start !== own && !left.some((piece) => piece?.type === type)) continue;
    if (pieces[i + 1]?.type === 'or' && pieces[i + 2]?.type !== type) continue;
    taken.unshift(text.slice(start, end));
    // With the space that separates it from the next word.
    const next = /^\s/.test(text.slice(end)) ? end + 1 : end;
    rest = rest.slice(0, start) + rest.slice(next);
    if (at >= next) at -= next - start;
  }
  return { filters: withFilters(filters, taken), text: rest, cursor: at };
}

/** Each filter stands once. One that begins with `OR` joins the filter before it. */
export function withFilters(before: readonly string[], added: readonly string[]): readonly string[] {
  if (added.length === 0) return before;
  const all = [...before];
  for (const filter of added) {
    const bare = filter.replace(/^OR\s+/, '');
    const first = bare === filter ? undefined : all.pop();
    all.push(first === undefined ? bare : `${first} OR ${bare}`);
  }
  return [...new Set(all)];
}

/**
 * The search for a server. Leaves out a name that is still being typed, because half of a name is nobody's.
 */
export function queryOf({ filters, text }: TypedSearch, typed: BegunFilter | undefined): string {
  const isWhole = typed && parseSearch(text.slice(typed.start, typed.end)).at(-1)?.type === typed.name;
  const isLeftOut =
    typed && (!isWhole || typed.name === 'from' || typed.name === 'in' || typed.operator.startsWith('OR'));
  const words = isLeftOut ? text.slice(0, typed.start) + text.slice(typed.end) : text;
  return [...filters, words.trim()].join(' ').trim();
}

/**
 * Separates a conversation's id from the rest of the search. Filters contain the id of a group that has no handle,
 * because several can have its title. So do those of encrypted conversations, which must be searched on the device.
 */
export function conversationIn(
  query: string,
  conversations: readonly Place[],
): { readonly query: string; readonly conversationId?: string | undefined } {
  const places = parseSearch(query).filter(({ type, isNegated }) => type === 'in' && !isNegated);
  const without = ({ start, end }: (typeof places)[number]): string =>
    `${query.slice(0, start)}${query.slice(end)}`.trim();
  for (const one of places) {
    // The list may not have it, or not yet.
    if (one.type === 'in' && isEncrypted(one.value))
      return { query: without(one), conversationId: one.value };
    const named = conversations.find(
      (known) => one.type === 'in' && isEncrypted(known.id) && isCalled(known, one.value),
    );
    if (named) return { query: without(one), conversationId: named.id };
  }
  const [place, ...others] = places;
  if (place?.type !== 'in' || others.length > 0 || !conversations.some(({ id }) => id === place.value))
    return { query };
  return { query: without(place), conversationId: place.value };
}

type Place = {
  readonly id: string;
  readonly title?: string;
  readonly group?: { readonly handle: string } | undefined;
};

/** An encrypted channel usually has no handle, so people also type its title as one. */
function isCalled({ id, title, group }: Place, value: string): boolean {
  if (!value.startsWith('#')) return id === value;
  const name = parseGroupName(value);
  if ('title' in name) return isSameName(title, name.title);
  return isSameName(group?.handle === '' ? title?.replace(/^#/, '') : group?.handle, name.handle);
}
