/** The names that documents commonly use. All 2,231 of HTML would be as large as the parser. */
const named = new Map(
  [
    'amp& lt< gt> quot" apos\' nbsp\u00a0 ensp\u2002 emsp\u2003 thinsp\u2009 vert| ast* grave` copy© reg® trade™',
    'mdash— ndash– hellip… middot· bull• laquo« raquo» lsquo‘ rsquo’ ldquo“ rdquo” sect§ para¶ dagger† check✓ hearts♥',
    'larr← rarr→ uarr↑ darr↓ harr↔ rArr⇒ times× divide÷ minus− plusmn± le≤ ge≥ ne≠ infin∞ deg° microµ',
    'euro€ pound£ yen¥ cent¢ aumlä oumlö uumlü AumlÄ OumlÖ UumlÜ szligß eacuteé egraveè agraveà ccedilç ntildeñ',
  ]
    .flatMap((line) => line.split(' '))
    .map((entry) => [entry.slice(0, -1), entry.slice(-1)]),
);

export const entity = /&(?:#\d{1,7}|#[xX][\da-fA-F]{1,6}|\w{2,8});/y;
export const escape = /\\[!-/:-@[-`{-~]/y;
const escapeOrEntity = new RegExp(`${escape.source}|${entity.source}`, 'g');

/** The character of a reference such as `&amp;`. Control characters have none, because terminals obey them. */
export function entityValue(reference: string): string | undefined {
  if (reference[1] !== '#') return named.get(reference.slice(1, -1));
  const code = Number(`0${reference.slice(2, -1)}`);
  if (code > 0x10ffff) return undefined;
  const value = String.fromCodePoint(code);
  return /[\p{Cc}\p{Cs}\p{Bidi_C}\p{Zl}\p{Zp}]/u.test(value) ? undefined : value;
}

export function unescaped(text: string): string {
  return text.replace(escapeOrEntity, (one) =>
    one.startsWith('&') ? (entityValue(one) ?? one) : one.slice(1),
  );
}
