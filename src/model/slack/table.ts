import { shownText } from '../markup/markup-node.js';
import { parseMarkup } from '../markup/parse-markup.js';
import { anyCode, codeBlock, outside } from '../markup/markup-writer.js';

const dashes = new Map([
  ['center', ':-:'],
  ['right', '--:'],
]);
/** Slack's limit. Bounds the number of empty cells that fill short rows. */
export const maxColumns = 20;

/** A table of cells in mrkdwn, whose first row is its head. `sides`: how each column is aligned. */
export function tableText(rows: readonly (readonly string[])[], sides: readonly string[] = []): string {
  if (rows.every((row) => row.every((cell) => cell === ''))) return '';
  // A single column would not be read as a table.
  const width = Math.min(
    rows.reduce((max, row) => Math.max(max, row.length), 2),
    maxColumns,
  );
  const [head = [], ...body] = rows.filter((row) => row.length > 0).map((row) => row.map(cellText));
  const rule = Array.from(
    { length: Math.max(width, head.length) },
    (_, i) => dashes.get(sides[i] ?? '') ?? '---',
  );
  return [head, rule, ...body]
    .map((row) => `| ${row.join(' | ')} |${' |'.repeat(Math.max(0, width - row.length))}`)
    .join('\n');
}

/** On one line, and without a bar that would end the cell. */
function cellText(text: string): string {
  if (!/[\n|`]/.test(text)) return text;
  const line = text
    .replace(codeBlock, (block) => `\`${shownText(parseMarkup(block))}\``)
    .replace(/\n+/g, ' ')
    .trim();
  return outside(line, anyCode, (words) =>
    words.replace(/<[^<>|]+\||\|/g, (bar) => (bar === '|' ? '\\|' : bar)),
  );
}
