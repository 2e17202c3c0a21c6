import { readMarkup } from './block-reader.js';
import { asText, type WordReader } from './source-cursor.js';

/** Maximum number of mentions in a message. */
export const maxMentions = 50;
/** Stands for `@here`: the members who are online when the message is sent. No username contains '@'. */
export const online = '@here';
/**
 * Names that mention several people, and the values that stand for them. Nobody can be mentioned by these
 * names.
 */
const groups = new Map([
  ['all', ''],
  ['here', online],
]);

/** Names that mean `@all` in a group where no member has the name. */
export const aliasesOfAll: readonly string[] = ['channel', 'everyone'];

/**
 * A part of regular expressions: excludes text that can't precede `@name`. That is a letter or digit, or a
 * slash or hyphen after a word, as in node_modules/@types. After another mention, a slash separates two
 * people: `@ann/@ben`.
 */
export const beforeName = String.raw`(?<![\w@＠]|(?<![@＠][\w.\-]{0,63})[\w.][\/\-])`;

/** No username has an accent, so `@jörg` does not mention `j`. Other scripts can follow a name without a space. */
const unaccented = String.raw`(?!\w*(?:[.-]\w+)*[À-ÖØ-öø-ɏ\u0300-\u036fḀ-ỿ])`;

/** Excludes the scope of a package, as in `@dev/utils`, `@dev/*` and `@dev:registry=`. */
const unscoped = String.raw`(?![\w-]+(?:\.[\w-]+)*(?:\/\.?[\w*{$<]|:registry\b))`;

/** Matches `@name` in text without code. Japanese and Chinese input methods produce the wide sign. */
export const named = new RegExp(
  `${beforeName}[@＠]${unaccented}${unscoped}([\\w.-]{1,64}(?:\\[bot\\])?)`,
  'g',
);

/** Punctuation at the end of a sentence is rarely part of a name, nor is an ellipsis with what follows it. */
export function bareName(name: string): string {
  return name.replace(/(\.{3}.*|[.-]+)$/, '');
}

/**
 * Folded names that a text mentions as `@name`, with '' for `@all` and `online` for `@here`. At most 50.
 * Ignores code, quotes, mail addresses and links. Does not check whether the members exist.
 */
export function mentionedIn(text: string): readonly string[] {
  if (!/[@＠][\w.-]/.test(text)) return [];
  const names = new Set<string>();
  for (const [, name = ''] of proseIn(text).matchAll(named)) {
    const folded = name.toLowerCase();
    const bare = bareName(folded);
    for (const one of folded === bare ? [folded] : [folded, bare]) {
      if (one.length > 0 && one.length <= 32 && names.size < maxMentions) names.add(groups.get(one) ?? one);
    }
  }
  return [...names];
}

/** The words in which `parseMarkup` looks for mentions, a line for each run of them. */
function proseIn(text: string): string {
  let prose = '';
  const collect: WordReader = (words) => {
    prose += `${words}\n`;
    return asText(words);
  };
  readMarkup(text, collect, asText);
  return prose;
}

/** The word, such as `@channel`, by which names from `mentionedIn` mention everybody unless it is a member's name. */
export function mentionOfAll(names: readonly string[]): string | undefined {
  const name = names.includes('') ? 'all' : names.find((one) => aliasesOfAll.includes(one));
  return name && `@${name}`;
}
