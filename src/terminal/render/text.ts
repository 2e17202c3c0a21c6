import stringWidth from 'string-width';
import { botMark } from '../../client/display-text/people-text.js';
import { printable } from '../../client/display-text/printable.js';

// Texts as terminals show them, measured in characters with their accents (clusters) and columns.

const clusters = new Intl.Segmenter(undefined, { granularity: 'grapheme' });
const ascii = /^[\x20-\x7e]*$/;

/** The characters of a text, each with its accents. */
export function clustersOf(text: string): string[] {
  return Array.from(clusters.segment(text), ({ segment }) => segment);
}

/**
 * Two characters consist of two signs: the AM of Thai and of Lao. Terminals show the first one above the letter before, and
 * the second one in a column of its own, but string-width and Ink count no column for it unless the signs are split.
 */
const signs = [
  ['\u0e33', '\u0e4d\u0e32'],
  ['\u0eb3', '\u0ecd\u0eb2'],
] as const;

/** For Ink, which then counts the same columns as `columnsOf`. */
export function splitSigns(text: string): string {
  return signs.reduce((whole, [one, two]) => whole.replaceAll(one, two), text);
}

/** For terminals, so that people can copy what was written. */
export function joinSigns(text: string): string {
  return signs.reduce((whole, [one, two]) => whole.replaceAll(two, one), text);
}

/** The width in columns, of a text without line ends. */
export function columnsOf(text: string): number {
  return ascii.test(text) ? text.length : stringWidth(splitSigns(text));
}

/** The visible form of one character with its accents, and its position in the text. */
export type Cell = { readonly shown: string; readonly columns: number; readonly at: number };

/** Many invisible characters, which are made visible, can belong to one character. Then it needs several cells. */
const maxColumns = 8;

/** A tab takes two columns. Line ends are cells without columns. */
export function cellsOf(text: string): Cell[] {
  const cells: Cell[] = [];
  for (const { segment, index } of clusters.segment(text)) {
    if (segment === '\n' || segment === '\r\n') {
      cells.push({ shown: '\n', columns: 0, at: index + segment.length - 1 });
      continue;
    }
    const shown = segment === '\t' ? '  ' : printable(segment);
    const columns = columnsOf(shown);
    if (columns <= maxColumns) cells.push({ shown, columns, at: index });
    else
      for (const part of clustersOf(shown)) cells.push({ shown: part, columns: columnsOf(part), at: index });
  }
  return cells;
}

/** Cuts a text to so many columns, with '…' at the end. */
export function cut(text: string, columns: number): string {
  if (columnsOf(text) <= columns) return text;
  let kept = '';
  let used = 0;
  for (const cluster of clustersOf(text)) {
    const width = columnsOf(cluster);
    if (used + width > columns - 1) break;
    kept += cluster;
    used += width;
  }
  return columns > 0 ? `${kept}…` : '';
}

/** Like `cut`, but the name of a bot keeps its mark. */
export function cutName(name: string, columns: number): string {
  const shown = cut(name, columns);
  if (!name.includes(botMark) || shown.includes(botMark) || columns < botMark.length) return shown;
  return `${cut(name, columns - botMark.length)}${botMark}`;
}

/** Cuts or fills a text to so many columns. */
export function fit(text: string, columns: number): string {
  const shown = cut(text, columns);
  return shown + ' '.repeat(Math.max(0, columns - columnsOf(shown)));
}

/** A row of the screen: the cells from `from` up to `to`. */
export type WrappedRow = { readonly from: number; readonly to: number };

/**
 * Wraps a text at line ends, and where it exceeds the width: after the last space, inside a word longer than a row, or
 * between characters of scripts without spaces. Spaces at the end of a row may exceed it.
 */
export function wrapCells(cells: readonly Cell[], columns: number): WrappedRow[] {
  const rows: WrappedRow[] = [];
  let from = 0;
  let used = 0;
  let breakAt = 0;
  cells.forEach((cell, i) => {
    if (cell.shown === '\n') {
      rows.push({ from, to: i });
      from = i + 1;
      used = 0;
      breakAt = from;
      return;
    }
    const isSpace = cell.shown.trim() === '';
    // The rest of the word may not fit either.
    while (!isSpace && used + cell.columns > columns && i > from) {
      const to = breakAt > from ? breakAt : i;
      rows.push({ from, to });
      used = cells.slice(to, i).reduce((sum, { columns: width }) => sum + width, 0);
      from = to;
    }
    used += cell.columns;
    if (isSpace || cell.columns > 1) breakAt = i + 1;
  });
  rows.push({ from, to: cells.length });
  return rows;
}

/** The rows of a text, each with at most so many columns but at least one character. */
export function wrap(text: string, columns: number): string[] {
  const cells = cellsOf(text);
  return wrapCells(cells, columns).map(({ from, to }) => {
    const row = cells
      .slice(from, to)
      .map(({ shown }) => shown)
      .join('');
    return columnsOf(row) > columns ? row.trimEnd() : row;
  });
}
