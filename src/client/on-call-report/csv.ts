/** Spreadsheets run a cell that begins like this. In many regions they also begin a cell after a semicolon or a tab. */
const formulaStart = /(^|[;\t\r\n])(?=[\s"]*[=+\-@＝＋－＠])/g;
/** Spreadsheets would convert it to a number, a date or a truth value, so that the username 007 became 7. */
const convertible = /^\s*(?:[\d.][\d\s.,:/-]*(?:e[+-]?\d+|%)?|true|false)\s*$/i;

/** Marks a cell that people have written as text, with the apostrophe that spreadsheets use for that. */
export function asText(cell: string): string {
  return convertible.test(cell) ? `'${cell}` : cell.replace(formulaStart, "$1'");
}

/** As in RFC 4180. Pass people's text through `asText` first. */
export function csvOf(rows: readonly (readonly (string | number)[])[]): string {
  const quoted = (cell: string | number): string =>
    typeof cell === 'string' && /[",;\t\r\n]/.test(cell) ? `"${cell.replaceAll('"', '""')}"` : String(cell);
  return rows.map((row) => `${row.map(quoted).join(',')}\r\n`).join('');
}
