import { locatedNodes } from '../../../model/markup/markup-node.js';
import { parseMarkup } from '../../../model/markup/parse-markup.js';

/** Whether the texts differ in nothing but the boxes of their task lists. */
export function onlyTicksTasks(before: string, after: string): boolean {
  if (before.length !== after.length) return false;
  const boxes = new Set(
    locatedNodes(parseMarkup(before)).flatMap(({ node }) => (node.kind === 'task' ? [node.at + 1] : [])),
  );
  return (
    boxes.size > 0 &&
    after.split('').every((unit, at) => unit === before[at] || (boxes.has(at) && ' xX'.includes(unit)))
  );
}
