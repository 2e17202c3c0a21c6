import { locatedNodes } from '../../../../src/client/markup/markup-node.js';
import { labelledLink, withEscapes } from '../../../../src/client/markup/markup-writer.js';
import { parseMarkup } from '../../../../src/client/markup/parse-markup.js';
import {
  hasFormat,
  signs,
  withFormatToggled,
  type Format,
  type Formatting,
  type Selected,
  type Span,
  type WordFormat,
} from '../../../../src/client/markup/toggle-format.js';

export type FormatTool = Format | 'link';

const markers = { quote: '> ', bullets: '- ', numbers: '1. ' } as const;
const emptyBlock = '```\n\n```';

export function hasTool(tool: FormatTool, selected: Selected): boolean {
  return tool === 'link' ? linkAround(selected) !== undefined : hasFormat(tool, selected);
}

/** Toggles a format of the selection, or of what is typed next at the cursor. A link can only be removed. */
export function formatChange(tool: FormatTool, selected: Selected): Formatting | undefined {
  const { text, from, to } = selected;
  if (tool === 'link') return withoutLink(selected);
  if (text.slice(from, to).trim() !== '') return withFormatToggled(tool, selected);
  const caret = { text, from: to, to };
  if (tool === 'block') return blockAt(caret);
  if (hasFormat('block', caret)) return undefined;
  return tool === 'quote' || tool === 'bullets' || tool === 'numbers'
    ? lineAt(tool, caret)
    : wordAt(tool, caret);
}

/** Replaces the selection, but not the spaces at its ends. */
export function withLink({ text, from, to }: Selected, label: string, address: string): Formatting {
  const selection = text.slice(from, to);
  const start = to - selection.trimStart().length;
  const link = label === '' ? address : withEscapes(labelledLink(label, address));
  return replaced(start, start + selection.trim().length, link);
}

/** `caret`: where the cursor is afterwards. */
function replaced(from: number, to: number, text: string, caret = from + text.length): Formatting {
  return { from, to, text, selected: { from: caret, to: caret } };
}

function wordAt(format: WordFormat, { text, to: at }: Selected): Formatting | undefined {
  const sign = signs[format];
  if (text[at - 1] === sign && text[at] === sign) return replaced(at - 1, at + 1, '');
  const before = { text, from: at - 1, to: at };
  if (at === 0 || text[at - 1] === sign || !hasFormat(format, before))
    return replaced(at, at, sign + sign, at + 1);
  // At the end of formatted words, the user goes on without the format.
  if (text[at] === sign) return replaced(at + 1, at + 1, '');
  const change = withFormatToggled(format, before);
  return change && replaced(change.from, change.to, change.text, change.selected.to);
}

function lineAt(format: keyof typeof markers, caret: Selected): Formatting | undefined {
  const { text, to: at } = caret;
  const { from, to } = lineAround(caret);
  const line = text.slice(from, to);
  if (/^\s*(?:[>-]|\d+\.)?\s*$/.test(line))
    return replaced(from, to, line.replace(/\d+/, '1') === markers[format] ? '' : markers[format]);
  const change = withFormatToggled(format, { text, from, to });
  const added = change ? change.text.length - (change.to - change.from) : 0;
  return change && replaced(change.from, change.to, change.text, Math.max(from, at + added));
}

function blockAt(caret: Selected): Formatting | undefined {
  const { text, to: at } = caret;
  if (at >= 4 && text.startsWith(emptyBlock, at - 4)) return replaced(at - 4, at + 4, '');
  if (hasFormat('block', caret)) return withFormatToggled('block', caret);
  const { from, to } = lineAround(caret);
  const before = at > from ? '\n' : '';
  return replaced(at, at, `${before}${emptyBlock}${at < to ? '\n' : ''}`, at + before.length + 4);
}

function lineAround({ text, to: at }: Selected): Span {
  return { from: text.slice(0, at).lastIndexOf('\n') + 1, to: `${text}\n`.indexOf('\n', at) };
}

function linkAround({ text, from, to }: Selected): Span | undefined {
  return locatedNodes(parseMarkup(text)).find(
    (one) =>
      one.node.kind === 'labelled' && one.from <= from && to <= one.to && from < one.to && one.from < to,
  );
}

function withoutLink(selected: Selected): Formatting | undefined {
  const link = linkAround(selected);
  if (!link) return undefined;
  const { from, to } = link;
  const label = /^!?\[(.*)\][([]/s.exec(selected.text.slice(from, to))?.[1];
  return label === undefined
    ? undefined
    : { from, to, text: label, selected: { from, to: from + label.length } };
}
