import { partsOf, partsOfBlock, quoteSign } from '../../model/markup/code-and-quotes.js';
import { listMarker } from './list-marker.js';
import type { Item, MarkupNode, Mention } from './markup-node.js';
import { standsAlone } from './markup-node.js';
import { nodesOfLine } from './parse-line.js';
import { tableAt } from './parse-table.js';

// Parses the formatting that people type in chats into a tree of nodes (docs/user/formatting.md). Marks that are
// not shown are nodes too, so that copied text is the same as the typed one.

/** `mentions`: the people whom the message mentions. Other names stay plain text. */
export function parseMarkup(text: string, mentions: readonly Mention[] = []): readonly MarkupNode[] {
  const nodes = partsOf(text).flatMap((part) => {
    if (part.kind === 'block') return [blockOf(part.text)];
    return part.kind === 'quote' ? [quoteOf(part.text, mentions)] : piecesOfLines(part.text, mentions);
  });
  const all = joined(withoutBreaks(nodes));
  return text.includes('<') ? withoutBrackets(all) : all;
}

export { childrenOf, shownText, sourceOf, standsAlone, withTask } from './markup-node.js';

function blockOf(text: string): MarkupNode {
  const { opening, language, code, closing } = partsOfBlock(text);
  const parts: readonly MarkupNode[] = [
    { kind: 'mark', text: opening },
    { kind: 'text', text: code },
    { kind: 'mark', text: closing },
  ];
  return { kind: 'block', language, parts };
}

function quoteOf(text: string, mentions: readonly Mention[]): MarkupNode {
  const parts = linesOf(text).flatMap((line): readonly MarkupNode[] => {
    const [sign = ''] = quoteSign.exec(line) ?? [];
    return [{ kind: 'mark', text: sign }, ...nodesOfLine(line.slice(sign.length), mentions)];
  });
  return { kind: 'quote', parts: joined(withoutLastBreak(parts)) };
}

/** Splits a text into lines, including their line breaks. */
function linesOf(text: string): readonly string[] {
  return text.match(/[^\n]*\n|[^\n]+$/g) ?? [];
}

function piecesOfLines(text: string, mentions: readonly Mention[]): readonly MarkupNode[] {
  const lines = linesOf(text);
  const nodes: MarkupNode[] = [];
  let at = 0;
  while (at < lines.length) {
    const table = tableAt(lines, at, mentions);
    let end = at;
    while (listMarker.test(lines[end] ?? '')) end += 1;
    if (table) {
      nodes.push(table.piece);
      at = table.to;
    } else if (end > at + 1) {
      nodes.push({ kind: 'list', parts: lines.slice(at, end).map((line) => itemOf(line, mentions)) });
      at = end;
    } else {
      // A single dash or number does not make a list.
      nodes.push(...nodesOfLine(lines[at] ?? '', mentions));
      at += 1;
    }
  }
  return nodes;
}

/** Word processors copy the items of inner lists without spaces before them, but with signs of their own. */
const levels: Readonly<Record<string, number>> = { o: 1, '\uF0A7': 2, '▪': 2 };

function itemOf(line: string, mentions: readonly Mention[]): Item {
  const [whole = '', space = '', sign = '', gap = ''] = listMarker.exec(line) ?? [];
  const depth = Math.floor(space.replaceAll('\t', '  ').length / 2);
  const level = Math.min(4, depth + (levels[sign] ?? 0));
  const isNumbered = /[.)]$/.test(sign);
  const before: readonly MarkupNode[] = isNumbered
    ? [
        { kind: 'mark', text: space },
        { kind: 'number', text: sign, shown: sign },
        { kind: 'mark', text: gap },
      ]
    : [{ kind: 'mark', text: whole }];
  const words = nodesOfLine(line.slice(whole.length), mentions);
  return { kind: 'item', level, isNumbered, parts: withoutLastBreak([...before, ...words]) };
}

/** Removes line breaks next to blocks and lists, which stand on lines of their own anyway. */
function withoutBreaks(nodes: readonly MarkupNode[]): readonly MarkupNode[] {
  return nodes.flatMap((node, i) => {
    if (node.kind !== 'text') return [node];
    const isBehindBlock = nodes[i - 1]?.kind === 'block' && node.text.startsWith('\n');
    const rest: MarkupNode = isBehindBlock ? { kind: 'text', text: node.text.slice(1) } : node;
    const shown = standsAlone(nodes[i + 1]) ? withoutLastBreak([rest]) : [rest];
    return isBehindBlock ? [{ kind: 'mark', text: '\n' }, ...shown] : shown;
  });
}

function withoutLastBreak(parts: readonly MarkupNode[]): readonly MarkupNode[] {
  const last = parts.at(-1);
  if (last?.kind !== 'text' || !last.text.endsWith('\n')) return parts;
  return [
    ...parts.slice(0, -1),
    { kind: 'text', text: last.text.slice(0, -1) },
    { kind: 'mark', text: '\n' },
  ];
}

/** Joins consecutive texts and removes empty nodes. */
function joined(nodes: readonly MarkupNode[]): readonly MarkupNode[] {
  const all: MarkupNode[] = [];
  for (const node of nodes) {
    const last = all.at(-1);
    if (node.kind === 'text' && last?.kind === 'text')
      all[all.length - 1] = { kind: 'text', text: last.text + node.text };
    else if (!('text' in node) || node.text !== '') all.push(node);
  }
  return all;
}

/** Makes marks of the angle brackets around web links: `<https://chat.example>` is a link that gets no preview. */
export function withoutBrackets(nodes: readonly MarkupNode[]): readonly MarkupNode[] {
  const isBracketed = (at: number) => {
    const [before, link, after] = [nodes[at - 1], nodes[at], nodes[at + 1]];
    if (link?.kind !== 'link' || !link.href.startsWith('http')) return false;
    return (
      before?.kind === 'text' &&
      before.text.endsWith('<') &&
      after?.kind === 'text' &&
      after.text.startsWith('>')
    );
  };
  return nodes.flatMap((node, at): readonly MarkupNode[] => {
    if (isBracketed(at)) return [{ kind: 'mark', text: '<' }, node, { kind: 'mark', text: '>' }];
    if (node.kind === 'list') return [{ ...node, parts: node.parts.map(inside) }];
    if (node.kind === 'table')
      return [{ ...node, parts: node.parts.map((row) => ({ ...row, parts: row.parts.map(inside) })) }];
    if ('parts' in node) return [inside(node)];
    if (node.kind !== 'text') return [node];
    const text = node.text.slice(isBracketed(at - 1) ? 1 : 0, isBracketed(at + 1) ? -1 : undefined);
    return text === '' ? [] : [{ kind: 'text', text }];
  });
}

function inside<Whole extends Pick<Item, 'parts'>>(whole: Whole): Whole {
  return { ...whole, parts: withoutBrackets(whole.parts) };
}
