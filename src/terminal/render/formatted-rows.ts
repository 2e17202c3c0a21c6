import { shownText, type Item, type MarkupNode } from '../../client/markup/markup-node.js';
import { codeColors } from './code-colors.js';
import { tableRows } from './formatted-table.js';
import { columnsOfRow, rule, type Look, type Row, type Span } from './row.js';
import { spansOf, wrapSpans } from './styled-text.js';

/** Deeper levels are not indented if that leaves fewer columns. */
const minColumns = 8;

/** A formatted text as rows of at most so many columns. `before` stands in front of its first line. */
export function formattedRows(
  pieces: readonly MarkupNode[],
  columns: number,
  look: Look,
  before: Row = [],
): readonly Row[] {
  const rows: Row[] = [];
  let line: Span[] = [...before];
  const endLine = () => {
    if (line.length > 0) rows.push(...wrapSpans(line, columns));
    line = [];
  };
  for (const piece of pieces) {
    const alone = rowsAlone(piece, columns, look);
    if (alone) {
      endLine();
      rows.push(...alone);
    } else line.push(...spansOf([piece], look));
  }
  endLine();
  return rows;
}

/** The rows of what stands by itself; undefined for a part of a line. */
function rowsAlone(piece: MarkupNode, columns: number, look: Look): readonly Row[] | undefined {
  switch (piece.kind) {
    case 'block': {
      // The signs stay: they tell code from text without colours.
      const faint = { ...look, dim: true };
      const code = codeColors.spans(shownText(piece.parts), piece.language, look);
      const lines = [[{ text: `\`\`\`${piece.language}`, ...faint }], code, [{ text: '```', ...faint }]];
      return lines.flatMap((spans) => wrapSpans(spans, columns));
    }
    case 'heading':
      return wrapSpans(spansOf(piece.parts, { ...look, bold: true, underline: piece.level <= 2 }), columns);
    case 'rule':
      return [rule([], columns)];
    case 'quote':
      return behind(
        [{ text: '│ ', dim: true }],
        columns,
        (room) => formattedRows(piece.parts, room, look),
        true,
      );
    case 'list':
      return piece.parts.flatMap((item) => itemRows(item, columns, look));
    case 'table':
      return tableRows(piece.parts, columns, look);
    default:
      return undefined;
  }
}

function itemRows({ parts }: Item, columns: number, look: Look): readonly Row[] {
  const signs = parts.filter(({ kind }) => kind === 'number' || kind === 'task');
  const sign = signs.map((node) => shownText([node])).join(' ') || '•';
  const content = parts.filter((node) => !signs.includes(node));
  return behind([{ text: `${sign} `, ...look }], columns, (room) => formattedRows(content, room, look));
}

/** Rows behind a sign, which stands before each of them or before the first one only. */
export function behind(
  sign: Row,
  columns: number,
  rowsIn: (columns: number) => readonly Row[],
  isRepeated = false,
): readonly Row[] {
  const width = columnsOfRow(sign);
  if (columns - width < minColumns)
    return [...(isRepeated ? [] : wrapSpans(sign, columns)), ...rowsIn(columns)];
  const [first = [], ...others] = rowsIn(columns - width);
  const indent: Row = isRepeated ? sign : [{ text: ' '.repeat(width) }];
  return [[...sign, ...first], ...others.map((spans) => [...indent, ...spans])];
}
