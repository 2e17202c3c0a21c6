import type { MarkupNode } from './markup-node.js';

export { parseMarkup } from '../../model/markup/parse-markup.js';
export { childrenOf, shownText, sourceOf, standsAlone, withTask } from './markup-node.js';

/** Kept for programs that use release 0.3.0. The parser already makes marks of the angle brackets around links. */
export function withoutBrackets(nodes: readonly MarkupNode[]): readonly MarkupNode[] {
  return nodes;
}
