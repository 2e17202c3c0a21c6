import type { SyntaxNode } from '@lezer/common';
import { columnOf } from './code-blocks.js';
import type { Span } from './markup-node.js';

/** `inner`: the following items that Markdown puts beside this one, although they are indented by two spaces more. */
export type OutlineItem = {
  readonly node: SyntaxNode;
  readonly marker: Span;
  readonly sign: string;
  readonly indent: number;
  readonly inner: OutlineItem[];
};

/** Word processors copy the items of inner lists without spaces before them, but with signs of their own. */
const indents: Readonly<Record<string, number>> = { o: 2, '\uF0A7': 4, '▪': 4 };
const maxDepth = 2;

/** The items of lists that follow each other directly, as one list. */
export function outlineOf(lists: readonly SyntaxNode[], text: string): readonly OutlineItem[] {
  const items: OutlineItem[] = [];
  for (const node of lists.flatMap((list) => list.getChildren('ListItem'))) {
    const { from } = node.getChild('ListMark') ?? node;
    const [sign = ''] = /^\S+/.exec(text.slice(from, from + 10)) ?? [];
    const before = text.slice(from - columnOf(text, from), from);
    const indent = before.replaceAll('\t', '    ').length + (indents[sign] ?? 0);
    let siblings = items;
    for (let depth = 0; depth < maxDepth; depth += 1) {
      const above = siblings.at(-1);
      if (above && indent >= above.indent + 2) siblings = above.inner;
    }
    siblings.push({ node, marker: { from, to: from + sign.length }, sign, indent, inner: [] });
  }
  return items;
}

/** The shown number of each item that has one: as typed, but counted if all are the same. */
export function numbersOf(items: readonly OutlineItem[]): readonly (string | undefined)[] {
  const first = items[0]?.sign ?? '';
  if (/^\d/.test(first) && items.every(({ sign }) => sign === first))
    return items.map((_, i) => (i === 0 ? first : `${Number.parseInt(first, 10) + i}${first.slice(-1)}`));
  return items.map(({ sign }) => (/[.)]$/.test(sign) ? sign : undefined));
}
