import { CodeSpans } from './code-spans.js';
import { readInline, withoutPrefixes, type Place } from './inline-reader.js';
import { isListItem } from './list-marker.js';
import type { Cell, MarkupNode, Side, Span, TableRow } from './markup-node.js';

// Finds tables among the lines of a paragraph: GitHub's, rows between bars without a head, and cells that are separated
// by tabs, as spreadsheets copy them. Lezer's extension knows only the first, and splits code at its bars.

/** Ignore wider tables, because nobody could read them. */
const maxColumns = 50;

type Field = Span & { readonly text: string };
/** `isFramed`: it begins and ends with a bar. */
type Row = Field & {
  readonly piped: readonly Field[];
  readonly tabbed: readonly Field[];
  readonly isFramed: boolean;
};
/** `sides`: only with a head, whose row includes the line of dashes. */
export type Table = Span & {
  readonly rows: readonly { readonly cells: readonly Span[]; readonly to: number }[];
  readonly sides?: readonly Side[];
};

/** The tables from the cursor up to `to`. */
export function tablesIn(to: number, place: Place): readonly Table[] {
  const text = withoutPrefixes(to, place);
  if (!/[|\t]/.test(text) || !text.includes('\n')) return [];
  let from = place.source.at;
  const lines = text.split('\n').map((line) => {
    const row = rowOf(line, from);
    from = row.to + 1;
    return row;
  });
  const tables: Table[] = [];
  for (let at = 0; at < lines.length;) {
    const table = tableAt(lines, at);
    if (table) tables.push(table);
    at += table ? table.rows.length + (table.sides ? 1 : 0) : 1;
  }
  return tables;
}

/** The first and the last part of each cell are marks, which can be empty. */
export function readTable({ rows, sides, to: end }: Table, place: Place): MarkupNode {
  const { source } = place;
  const inCell = { ...place, isInCell: true };
  const parts = rows.map(({ cells, to: rowEnd }, row): TableRow => {
    const read = ({ from, to }: Span, column: number): Cell => {
      const inner = [source.mark(from)];
      if (to > from) readInline(inner, to, inCell);
      inner.push(source.mark(column + 1 < cells.length ? to : Math.min(rowEnd + 1, end)));
      return { kind: 'cell', side: sides?.[column] ?? 'left', parts: inner };
    };
    return { kind: 'row', isHead: row === 0 && sides !== undefined, parts: cells.map(read) };
  });
  return { kind: 'table', parts };
}

function tableAt(lines: readonly Row[], at: number): Table | undefined {
  const [head, second] = [lines[at], lines[at + 1]];
  if (!head || !second) return undefined;
  const rowsFrom = (start: number, form: 'piped' | 'tabbed', fits: (row: Row) => boolean): Table['rows'] => {
    const rows = [];
    for (
      let row = lines[start];
      row && fits(row) && row[form].length <= maxColumns;
      row = lines[start + rows.length]
    )
      rows.push({ cells: row[form], to: row.to });
    return rows;
  };
  const tableOf = (rows: Table['rows']): Table => ({ from: head.from, to: rows.at(-1)?.to ?? head.to, rows });
  if (isHead(head, second)) {
    // Below rows between bars, a sentence that contains a bar is no row.
    const needsBar = head.isFramed && lines[at + 2]?.isFramed;
    const body = rowsFrom(
      at + 2,
      'piped',
      ({ piped, text }) => piped.length > 0 && (!needsBar || /^\||\|$/.test(text.trim())),
    );
    return { ...tableOf([{ cells: head.piped, to: second.to }, ...body]), sides: second.piped.map(sideOf) };
  }
  const rows = head.isFramed
    ? rowsFrom(at, 'piped', (row) => row.isFramed && row.piped.length > 1)
    : rowsFrom(
        at,
        'tabbed',
        ({ tabbed }) => tabbed.length > 1 && tabbed.length === head.tabbed.length && !isListItem(head.text),
      );
  return rows.length > 1 ? tableOf(rows) : undefined;
}

function isHead({ piped, isFramed }: Row, below: Row): boolean {
  const fits = piped.length === below.piped.length || (isFramed && below.isFramed);
  return (
    piped.length > 0 &&
    piped.length <= maxColumns &&
    fits &&
    below.piped.every(({ text }) => /^:?-+:?$/.test(text))
  );
}

function rowOf(text: string, from: number): Row {
  const fields = text.includes('|') ? split(text, from, '|') : [];
  const [opens, closes] = [fields[0]?.text === '', fields.at(-1)?.text === ''];
  const piped = fields.length > 1 ? fields.slice(opens ? 1 : 0, closes ? -1 : undefined) : [];
  // A line with tabs only at its start or end is no row.
  const tabbed = text.trim().includes('\t') ? split(text, from, '\t') : [];
  return { from, to: from + text.length, text, piped, tabbed, isFramed: opens && closes && piped.length > 0 };
}

/** Splits a line at a separator, but not within code or at `\|`. The fields are trimmed. */
function split(line: string, offset: number, separator: string): readonly Field[] {
  const fields: Field[] = [];
  const spans = new CodeSpans(line);
  let start = 0;
  for (let at = 0; at <= line.length; at += 1) {
    if (line[at] === '\\' && /[|`]/.test(line.charAt(at + 1))) at += 1;
    else if (line[at] === '`') {
      let size = 1;
      while (line[at + size] === '`') size += 1;
      at = (spans.endOf(at, size) ?? at + size) - 1;
    } else if (at === line.length || line[at] === separator) {
      const rest = line.slice(start, at).trimStart();
      const [from, text] = [offset + at - rest.length, rest.trimEnd()];
      fields.push({ from, to: from + text.length, text });
      start = at + 1;
    }
  }
  return fields;
}

function sideOf({ text }: Field): Side {
  if (!text.endsWith(':')) return 'left';
  return text.startsWith(':') ? 'center' : 'right';
}
