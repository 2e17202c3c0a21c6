import { locatedNodes } from '../../../../src/client/markup/markup-node.js';
import { parseMarkup } from '../../../../src/client/markup/parse-markup.js';

/** Whether the text before the cursor ends in a block of code whose fence begins a line or an item. */
export function hasOpenFence(before: string): boolean {
  if (!/```|~~~/.test(before)) return false;
  const [prefix = ''] = /^[ >]*/.exec(before.slice(before.lastIndexOf('\n') + 1)) ?? [];
  const continued = `${before}\n${prefix}x`;
  return locatedNodes(parseMarkup(`${continued}\n${prefix}\`\`\``)).some(
    ({ node, from, to }) =>
      node.kind === 'block' &&
      from < before.length &&
      to >= continued.length &&
      /^[-*+>\d.)\s]*(?:```|~~~)/.test(before.slice(before.lastIndexOf('\n', from) + 1)),
  );
}
