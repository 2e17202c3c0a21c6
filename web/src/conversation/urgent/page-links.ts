import type { Message } from '../../../../src/client/types.js';
import { locatedNodes, shownText } from '../../../../src/client/markup/markup-node.js';
import { parseMarkup } from '../../../../src/client/markup/parse-markup.js';

/** `label`: empty for a bare address, and if the label names another site. */
export type PageLink = { readonly href: string; readonly host: string; readonly label: string };

const maxLinks = 2;

/** The first web links of a message, one for each label, with a runbook ahead of the others. */
export function pageLinks({ text, encryption }: Pick<Message, 'text' | 'encryption'>): readonly PageLink[] {
  if (encryption === 'untrusted' || encryption === 'unconfirmed') return [];
  const links = new Map<string, PageLink>();
  for (const { node } of locatedNodes(parseMarkup(text))) {
    if (node.kind !== 'link' && node.kind !== 'labelled') continue;
    const { href, host } = new URL(node.href);
    const label = node.kind === 'labelled' && !node.misleading ? shownText(node.parts).trim() : '';
    // An email address has no host.
    if (host !== '' && !links.has(label || href)) links.set(label || href, { href, host, label });
  }
  const rank = ({ label, href }: PageLink): number => Number(!/runbook/i.test(label || href));
  return [...links.values()].sort((a, b) => rank(a) - rank(b)).slice(0, maxLinks);
}

/** Without the lines that have only links, which `pageLinks` has already. */
export function withoutLinkLines(lines: readonly string[]): readonly string[] {
  const isLinks = (line: string): boolean => {
    const nodes = parseMarkup(line);
    const others = nodes.filter(({ kind }) => kind !== 'link' && kind !== 'labelled');
    return others.length < nodes.length && /^[\s·]*$/.test(shownText(others));
  };
  return lines.filter((line) => !isLinks(line));
}
