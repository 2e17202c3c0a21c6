// Decides which of the signs *, _ and ~ are formatting. Lezer pairs them.

// Single signs are only valid at the edges of words, so 2*3*4, snake_case_words and src/*.ts contain none. In
// scripts without spaces between words, they are valid everywhere.
const unspaced = String.raw`\p{sc=Han}\p{sc=Hira}\p{sc=Kana}\p{sc=Hang}\p{sc=Thai}\p{sc=Laoo}\p{sc=Khmr}\p{sc=Mymr}`;
const stops = String.raw`"'*_~…–—・\p{Pi}\p{Pf}\p{So}\p{Emoji_Modifier}\ufe0f${unspaced}`;
/** Punctuation of every script, such as the Arabic comma, but not the full stop, which can be in a name. */
const points = String.raw`[^\P{Term}.]`;
const edgeBefore = new RegExp(String.raw`(?:^|[\s\p{Ps}¡¿־${stops}]|${points})$`, 'u');
const edgeAfter = new RegExp(String.raw`^(?:$|[\s\p{Pe}\-${stops}]|${points}|\.(?![\p{L}\p{N}]))`, 'u');
const begins = /^[^\s\p{Pe}.,:;!?/\\|=]/u;
const ends = /[^\s\p{Ps}/\\|=]$/u;
const letter = String.raw`(?![${unspaced}])[\p{L}\p{N}\p{M}]`;
const letterBefore = new RegExp(`${letter}$`, 'u');
const letterAfter = new RegExp(`^${letter}`, 'u');
const unspacedBefore = new RegExp(`[${unspaced}、。！），：；？」』】]$`, 'u');
const unspacedAfter = new RegExp(`^[${unspaced}（「『【]`, 'u');
const hasWords = /[\p{L}\p{N}\p{Extended_Pictographic}`]/u;

/** Whether the run of equal signs from `from` to `to` can open and close formatting. */
export function sidesOf(
  text: string,
  from: number,
  to: number,
  followsAddress: boolean,
): readonly [opens: boolean, closes: boolean] {
  // An address counts as a word, also if it ends with a slash.
  const before = followsAddress ? 'a' : text.slice(Math.max(0, from - 2), from);
  const after = text.slice(to, to + 3);
  if (to - from === 1)
    return [edgeBefore.test(before) && begins.test(after), ends.test(before) && edgeAfter.test(after)];
  const [followsWord, precedesWord] = [letterBefore.test(before), letterAfter.test(after)];
  if (followsWord && precedesWord) {
    // un**believ**able is formatted, x**2 + y**2 and a__b__c are not.
    if (text[from] === '_') return [false, false];
    return [
      /^\p{L}+(?:\*\*|~~)/u.test(text.slice(to, to + 40)),
      !/^\d/.test(after) && /\*\*|~~/.test(text.slice(Math.max(0, from - 200), from)),
    ];
  }
  return [
    /^\S/.test(after) &&
      (!followsWord || unspacedAfter.test(after)) &&
      !(before.endsWith('/') && /^[/.,"']/.test(after)),
    /\S$/.test(before) && (!precedesWord || unspacedBefore.test(before)),
  ];
}

/** Whether a pair of signs formats what is between them. Faces, `__init__` and patterns of paths stay as typed. */
export function isFormatting(sign: string, between: string): boolean {
  if (sign.length === 1) return !between.includes('\n') && hasWords.test(between);
  if (sign === '__') return hasWords.test(between) && !/^(?:[a-z\d_]+|[a-z]\w*|[A-Z\d_]+)$/.test(between);
  return /[^*^\s./-]/.test(between) && !(between.startsWith('/') && /[/"']$/.test(between));
}
