import { printable } from '../../client/display-text/printable.js';
import { shownText, type LabelledLink, type MarkupNode } from '../../client/markup/markup-node.js';
import type { Look, Row, Span } from './row.js';
import { cellsOf, wrapCells } from './text.js';

/** Words with the looks that terminals have for them. Mentions are those of the reader. */
export function spansOf(pieces: readonly MarkupNode[], look: Look): readonly Span[] {
  return pieces.flatMap((piece): readonly Span[] => {
    switch (piece.kind) {
      case 'mark':
        return [];
      case 'bold':
      case 'italic':
      case 'strike':
        return spansOf(piece.parts, { ...look, [piece.kind]: true });
      case 'code':
        return piece.parts.flatMap((part) =>
          'text' in part ? [{ text: part.text, ...look, dim: part.kind === 'mark' || look.dim }] : [],
        );
      case 'mention':
        return [{ text: piece.text, bold: true, inverse: true }];
      case 'link':
        return [{ text: piece.text, ...look, underline: true }];
      case 'labelled':
        return linkSpans(piece, look);
      case 'entity':
        return [{ text: printable(piece.value), ...look }];
      case 'text':
      case 'group':
        return [{ text: piece.text, ...look }];
      default:
        return [];
    }
  });
}

/** A terminal has no tooltips, so the address follows the label. */
function linkSpans({ parts, href, misleading }: LabelledLink, look: Look): readonly Span[] {
  const address = { text: printable(href), ...look, underline: true };
  if (['', href].includes(shownText(parts).trim())) return [address];
  const aside: Look = misleading ? { tone: 'bad', bold: true } : { dim: true };
  const opening = misleading ? ' (warning: leads to ' : ' (';
  return [
    ...spansOf(parts, look),
    { text: opening, ...aside },
    { ...address, ...aside },
    { text: ')', ...aside },
  ];
}

/** As `wrap`, for text in several looks. */
export function wrapSpans(spans: readonly Span[], columns: number): readonly Row[] {
  const cells = cellsOf(spans.map(({ text }) => text).join(''));
  // The span that each cell is in.
  let at = 0;
  let end = spans[0]?.text.length ?? 0;
  const places = cells.map((cell) => {
    while (cell.at >= end && at + 1 < spans.length) {
      at += 1;
      end += spans[at]?.text.length ?? 0;
    }
    return at;
  });
  return wrapCells(cells, columns).map(({ from, to }) => {
    let used = 0;
    for (const cell of cells.slice(from, to)) used += cell.columns;
    let last = to;
    // Spaces at the end of a row may exceed it.
    while (used > columns && last > from + 1 && cells[last - 1]?.shown.trim() === '') {
      last -= 1;
      used -= cells[last]?.columns ?? 0;
    }
    const row: Span[] = [];
    let before = -1;
    for (let i = from; i < last; i += 1) {
      const [cell, place = 0] = [cells[i], places[i]];
      const span = spans[place];
      if (!cell || !span) continue;
      const previous = row.at(-1);
      if (previous && place === before)
        row[row.length - 1] = { ...previous, text: previous.text + cell.shown };
      else row.push({ ...span, text: cell.shown });
      before = place;
    }
    return row;
  });
}
