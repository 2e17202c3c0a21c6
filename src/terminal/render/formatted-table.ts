import type { Side, TableRow } from '../../client/markup/markup-node.js';
import { columnsOfRow, type Look, type Row, type Span } from './row.js';
import { spansOf, wrapSpans } from './styled-text.js';

/** Columns of the terminal that a narrow column of a table keeps. */
const narrowest = 3;
const between = ' │ ';

/** A table whose widest columns are made narrower until it fits. Cells have several lines then. */
export function tableRows(table: readonly TableRow[], columns: number, look: Look): readonly Row[] {
  const cells = table.map(({ isHead, parts }) =>
    parts.map((cell) => spansOf(cell.parts, isHead ? { ...look, bold: true } : look)),
  );
  const count = Math.max(...cells.map((row) => row.length));
  const widths = Array.from({ length: count }, (_, i) =>
    Math.max(1, ...cells.map((row) => columnsOfRow(row[i] ?? []))),
  );
  const room = columns - between.length * (count - 1);
  // So many columns are no table here: their cells follow each other.
  if (room < narrowest * count) {
    return cells.flatMap((row) =>
      wrapSpans(
        row.flatMap((cell, i) => (i > 0 ? [{ text: ' | ' }, ...cell] : cell)),
        columns,
      ),
    );
  }
  for (let over = total(widths) - room; over > 0; over -= 1) {
    const widest = widths.indexOf(Math.max(...widths));
    widths[widest] = (widths[widest] ?? 1) - 1;
  }
  return table.flatMap(({ isHead, parts }, at) => {
    const lines = widths.map((width, i) => wrapSpans(cells[at]?.[i] ?? [], width));
    const height = Math.max(...lines.map(({ length }) => length));
    const rows = Array.from({ length: height }, (_, line): Row =>
      widths.flatMap((width, i) => [
        ...(i > 0 ? [{ text: between, dim: true }] : []),
        ...aligned(lines[i]?.[line] ?? [], width, parts[i]?.side ?? 'left'),
      ]),
    );
    const below: Row = [{ text: widths.map((width) => '─'.repeat(width)).join('─┼─'), dim: true }];
    return isHead ? [...rows, below] : rows;
  });
}

function total(numbers: readonly number[]): number {
  return numbers.reduce((sum, number) => sum + number, 0);
}

function aligned(row: Row, width: number, side: Side): readonly Span[] {
  const free = Math.max(0, width - columnsOfRow(row));
  const before = side === 'left' ? 0 : side === 'right' ? free : Math.floor(free / 2);
  return [{ text: ' '.repeat(before) }, ...row, { text: ' '.repeat(free - before) }];
}
