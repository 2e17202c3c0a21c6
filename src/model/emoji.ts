import { nameInShortcode } from './custom-emoji.js';

const emojiStyle = '\ufe0f';

/**
 * Emoji that the runtime's version of Unicode knows, including flags, keycaps, skin tones and families.
 * Created with the first emoji, because that takes longer than loading the rest of `src/model`.
 */
let known: RegExp | undefined;
/** Characters that Unicode reserves for future emoji, because clients can be newer than servers. */
const future = new RegExp('^[\\p{Extended_Pictographic}&&\\p{Cn}]$', 'v');
const isTextByDefault = /^(?!\p{Emoji_Presentation})\p{Emoji}$/u;
const isSkinTone = /^\p{Emoji_Modifier}$/u;

/** A cache, because people use few different emoji, and the expressions take about 10 µs. */
const parsed = new Map<string, string>();
const mostParsed = 500;

/**
 * Returns an emoji in the form that Unicode recommends, so that equal emoji are equal texts. Undefined for
 * anything else.
 */
export function parseEmoji(text: string): string | undefined {
  const before = parsed.get(text);
  if (before !== undefined) return before;
  const emoji = parse(text);
  if (emoji === undefined) return undefined;
  if (parsed.size >= mostParsed) parsed.clear();
  parsed.set(text, emoji);
  return emoji;
}

/** As `parseEmoji`, but also takes the shortcode of a custom emoji, whether that exists or not. */
export function parseReaction(text: string): string | undefined {
  return nameInShortcode(text) === undefined ? parseEmoji(text) : text;
}

function parse(text: string): string | undefined {
  // The longest emoji, families and regional flags, have about 35 code units.
  if (text.length === 0 || text.length > 64) return undefined;
  const characters = Array.from(text).filter((one) => one !== emojiStyle);
  const whole = characters
    .map((one, i) => {
      const next = characters[i + 1];
      const styled = isTextByDefault.test(one) && !(next !== undefined && isSkinTone.test(next));
      return styled ? one + emojiStyle : one;
    })
    .join('');
  known ??= new RegExp('^\\p{RGI_Emoji}$', 'v');
  if (known.test(whole)) return whole;
  return future.test(text) ? text : undefined;
}
