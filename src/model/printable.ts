/** Created when a text needs them, because that takes longer than everything else in most commands. */
let unicode: { readonly clusters: Intl.Segmenter; readonly emoji: RegExp } | undefined;
/** Characters that control a terminal, reorder text, or are invisible without being accents. */
const hidden = /[\p{Cc}\p{Cf}\p{Cs}\u2028\u2029\p{Default_Ignorable_Code_Point}]/u;
const hiddenOnes = new RegExp(hidden.source, 'gu');
const harmless = /^[\x20-\x7e\n]*$/;
const selector = /[\ufe00-\ufe0f]/u;
/** Zero-width joiners and non-joiners shape what precedes them in scripts like Arabic and Devanagari. */
const shaped = /[^\P{L}\p{Script=Latin}\p{Script=Greek}\p{Script=Cyrillic}\p{Script=Han}]\p{M}*$/u;
/** The maximum of accents on one character. More would cover the lines above. */
const maxMarks = 6;

/**
 * Makes control characters, escape sequences, invisible characters and marks that reorder text visible, so that a
 * terminal does not act on them. Line ends, also those of Windows, and tabs stay if `multiline` is true.
 */
export function printable(text: string, multiline = false): string {
  if (harmless.test(text) && (multiline || !text.includes('\n'))) return text;
  unicode ??= {
    clusters: new Intl.Segmenter(undefined, { granularity: 'grapheme' }),
    emoji: new RegExp(String.raw`^\p{RGI_Emoji}$`, 'v'),
  };
  const { clusters, emoji } = unicode;
  let shown = '';
  for (const { segment } of clusters.segment(text)) {
    if (multiline && segment === '\r\n') shown += '\n';
    else shown += emoji.test(segment) ? segment : shownCluster(segment, multiline, shown);
  }
  return shown;
}

function shownCluster(cluster: string, multiline: boolean, before: string): string {
  const visible = cluster.replace(hiddenOnes, (character, at: number) =>
    escaped(character, multiline, before + cluster.slice(0, at)),
  );
  return marksIn(visible);
}

function escaped(character: string, multiline: boolean, before: string): string {
  if (multiline && (character === '\n' || character === '\t')) return character;
  const code = character.codePointAt(0) ?? 0;
  if (code < 0x20) return String.fromCodePoint(0x2400 + code);
  if (code === 0x7f) return '\u2421';
  // A variation selector belongs to the character before it.
  if (selector.test(character) && before !== '' && !hidden.test(before.slice(-1))) return character;
  if ((code === 0x200c || code === 0x200d) && shaped.test(before)) return character;
  // Joins emoji into one picture, including combinations that Unicode does not list.
  if (code === 0x200d && /\p{Extended_Pictographic}[\p{M}\p{Emoji_Modifier}]*$/u.test(before)) {
    return character;
  }
  return `\\u{${code.toString(16)}}`;
}

/** Puts an accent without a letter on a circle, and cuts surplus accents. */
function marksIn(cluster: string): string {
  const based = /^\p{M}/u.test(cluster) ? `\u25cc${cluster}` : cluster;
  let marks = 0;
  return based.replace(/\p{M}/gu, (mark) => {
    marks += 1;
    if (marks <= maxMarks) return mark;
    return marks === maxMarks + 1 ? '\u2026' : '';
  });
}
