import { locatedNodes, standsAlone } from '../../../../src/client/markup/markup-node.js';
import { fenced, labelledLink, withEscapes } from '../../../../src/client/markup/markup-writer.js';
import { parseMarkup } from '../../../../src/client/markup/parse-markup.js';
import type { Selected } from '../../../../src/client/markup/toggle-format.js';
import { maxTextBytes } from '../../../../src/client/rules/limits.js';
import { fromHtml } from './from-html.js';
import { hasOpenFence } from './open-fence.js';

export type Copied = { readonly plain: string; readonly html: string };

/** Browsers copy the styles of each element, so the HTML can be a hundred times as long as its text. */
const maxHtmlLength = 2_000_000;
const address = /^(?:https?:\/\/|mailto:)\S+$/i;

/** What replaces the selection. Undefined: the plain text, as the browser pastes it. */
export function pastedMarkup({ plain, html }: Copied, selected: Selected): string | undefined {
  const { text, from, to } = selected;
  if (plain.trim() === '' || Math.max(plain.length, text.length) > maxTextBytes || isVerbatim(selected))
    return undefined;
  if (address.test(plain.trim())) return linkOver(selected, plain.trim());
  const markup = fencedDiff(plain) ?? (html.length > maxHtmlLength ? undefined : fromHtml(html));
  if (markup === undefined || new Blob([markup]).size > maxTextBytes) return undefined;
  const nodes = parseMarkup(markup);
  const gap = (isBlock: boolean, neighbour: string, edge: string): string => {
    if (neighbour === '' || neighbour === '\n') return '';
    if (isBlock) return '\n';
    return /\s/.test(edge) ? edge : '';
  };
  return (
    gap(standsAlone(nodes[0]), text.charAt(from - 1), plain.charAt(0)) +
    markup +
    (gap(standsAlone(nodes.at(-1)), text.charAt(to), plain.slice(-1)) || (plain.endsWith(' ') ? ' ' : ''))
  );
}

/** Whether an end of the selection is in code or in a link, also one that is still being typed. */
function isVerbatim({ text, from, to }: Selected): boolean {
  const before = text.slice(0, from);
  const line = before.slice(before.lastIndexOf('\n') + 1);
  if (hasOpenFence(before) || line.split(/`+/).length % 2 === 0 || line.endsWith('](')) return true;
  return locatedNodes(parseMarkup(text)).some(
    (one) =>
      ['code', 'block', 'link', 'labelled'].includes(one.node.kind) &&
      [from, to].some((at) => one.from < at && at < one.to),
  );
}

function linkOver({ text, from, to }: Selected, href: string): string | undefined {
  const selection = text.slice(from, to);
  const label = selection.trim();
  const hasLink = locatedNodes(parseMarkup(label)).some(({ node }) => 'href' in node);
  if (label === '' || label.includes('\n') || hasLink) return undefined;
  const words = label.replace(/^(?:(?:[-*>]|#+|\d+\.|\[[ x]\]) +)+/, '');
  const at = selection.lastIndexOf(words);
  return selection.slice(0, at) + withEscapes(labelledLink(words, href)) + selection.slice(at + words.length);
}

/** Without its header, a part of a diff would be a list, or text whose context lines are out of line. */
function fencedDiff(plain: string): string | undefined {
  const isDiff = /^-/m.test(plain) && /^\+/m.test(plain) && !/^[^-+\s]/m.test(plain);
  if (!isDiff) return undefined;
  const kinds = new Set(parseMarkup(plain).map(({ kind }) => kind));
  return kinds.has('list') || (/^ /m.test(plain) && !kinds.has('block'))
    ? fenced(plain.trimEnd(), 'diff')
    : undefined;
}
