import { shownText } from '../markup/markup-node.js';
import { parseMarkup } from '../markup/parse-markup.js';
import { anyCode, codeBlock, outside, tableOf } from '../markup/markup-writer.js';

/** A table of cells in mrkdwn. */
export function tableText(rows: readonly (readonly string[])[], sides: readonly string[] = []): string {
  return tableOf(
    rows.map((row) => row.map(cellText)),
    sides,
  );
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
