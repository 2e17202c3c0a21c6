import { findEmoji, type NamedEmoji } from '../../../../src/client/input/emoji-search.js';
import list from './emoji-codes.txt?raw';
import { commonEmoji } from './emoji-common.js';

/** An emoji, and the name by which it was found. */
export type FoundEmoji = { readonly emoji: string; readonly name: string };

const most = 8;
let codes: ReadonlyMap<string, string> | undefined;

/** Emoji by their short codes in Slack. */
function allCodes(): ReadonlyMap<string, string> {
  codes ??= new Map(
    list.split('\n').flatMap((line) => {
      const [emoji = '', ...names] = line.split(' ');
      return emoji === '#' ? [] : names.map((name) => [name, emoji] as const);
    }),
  );
  return codes;
}

/** The emoji that have a short code, in the order of those. */
export function inUnicodeOrder(named: readonly NamedEmoji[]): readonly NamedEmoji[] {
  const places = new Map(Array.from(allCodes().values(), (emoji, place) => [emoji, place]));
  const placeOf = ({ emoji }: NamedEmoji) => places.get(emoji) ?? -1;
  return named.filter((one) => placeOf(one) >= 0).sort((a, b) => placeOf(a) - placeOf(b));
}

/** The first short code of an emoji, with its colons. */
export function codeOf(emoji: string): string | undefined {
  for (const [code, one] of allCodes()) if (one === emoji) return `:${code}:`;
  return undefined;
}

/** The emoji with exactly this short code, or with this name in the page's language. */
export function emojiNamed(typed: string, named: readonly NamedEmoji[]): string | undefined {
  const code = typed.toLowerCase();
  const words = code.replaceAll('_', ' ');
  return allCodes().get(code) ?? named.find(({ name }) => name?.toLowerCase() === words)?.emoji;
}

/** As `findEmoji`, but first the emoji whose short code is typed, with or without its colons. */
export function searchEmoji(named: readonly NamedEmoji[], query: string): readonly NamedEmoji[] {
  const coded = allCodes().get(query.trim().toLowerCase().replace(/^:|:$/g, ''));
  const others = findEmoji(named, query, commonEmoji).filter(({ emoji }) => emoji !== coded);
  return [...named.filter(({ emoji }) => emoji === coded), ...others];
}

/** Emoji for the beginning of a name: an exact code first, then popular ones, then codes before other words. */
export function suggestedEmoji(typed: string, named: readonly NamedEmoji[]): readonly FoundEmoji[] {
  const query = typed.toLowerCase();
  const all = Array.from(allCodes(), ([name, emoji]): FoundEmoji => ({ emoji, name }));
  const byCode = all
    .filter(({ name }) => name.startsWith(query))
    .sort((a, b) => a.name.length - b.name.length);
  const words = query.replaceAll('_', ' ').trim();
  const byWords = (words === '' ? [] : findEmoji(named, words, commonEmoji))
    .slice(0, most)
    .map(({ emoji, name, words: [english = ''] }): FoundEmoji => {
      const code = all.find((one) => one.emoji === emoji)?.name;
      return { emoji, name: name ?? (code === undefined ? english : `:${code}:`) };
    });
  const byPart = all.filter(({ name }) => name.includes(`_${query}`));
  const asCode = ({ emoji, name }: FoundEmoji): FoundEmoji => ({ emoji, name: `:${name}:` });
  const found = [...byCode.map(asCode), ...byWords, ...byPart.map(asCode)];
  const rank = ({ emoji, name }: FoundEmoji) =>
    name === `:${query}:` ? 0 : commonEmoji.includes(emoji) ? 1 : 2;
  return found
    .filter(({ emoji }, i) => found.findIndex((one) => one.emoji === emoji) === i)
    .sort((a, b) => rank(a) - rank(b))
    .slice(0, most);
}
