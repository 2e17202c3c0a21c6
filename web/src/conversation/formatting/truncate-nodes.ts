import { shownText, sourceOf, type AnyNode } from '../../../../src/client/markup/markup-node.js';
import { beginningOf } from '../../model/messages/characters.js';

/** The beginning of a formatted text, up to this number of UTF-16 units. A block that is cut keeps its whole `code`. */
export function truncateNodes<T extends AnyNode>(nodes: readonly T[], length: number): readonly T[] {
  const kept: T[] = [];
  let left = length;
  for (const node of nodes) {
    const size = sourceOf([node]).length;
    kept.push(size <= left ? node : { ...node, ...cut(node, left) });
    left -= size;
    if (left <= 0) break;
  }
  return kept;
}

/** The fields that differ in the beginning of a node. */
function cut(node: AnyNode, length: number): object {
  if (node.kind === 'block') return { parts: truncateNodes(node.parts, length), code: shownText(node.parts) };
  if ('parts' in node) return { parts: truncateNodes<AnyNode>(node.parts, length) };
  // A part of an address can read as another host, so it is no link.
  return node.kind === 'text' || node.kind === 'link'
    ? { kind: 'text', text: beginningOf(node.text, length) }
    : {};
}
