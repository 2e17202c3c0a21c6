import { childrenOf, locatedNodes, type AnyNode, type LocatedNode, type MarkupNode } from './markup-node.js';
import { nodesOfLine, parseMarkup } from './parse-markup.js';

// Puts plain text into markup. Whether a sign needs a backslash depends on what surrounds it, so there are two steps.
// `literal` replaces signs by placeholders: noncharacters, which Unicode reserves for a program's internal use. Once the
// whole text is put together, `withEscapes` restores the signs, and escapes those that the parser would hide.

const signs = '\\*_~`[]&<>|#+-=!';
const firstPlaceholder = 0xfdd0;
const placeholders = /[\ufdd0-\ufddf]/g;
/** Leaves the names of emoji intact, and lists that are typed with dashes or numbers. */
const risky = /[\\*~`[\]&<>|#=]|(?<![a-z\d])_|_(?![a-z\d])|\+(?!\S)|-(?= *(?:-|$))|!$/gim;
/** Each escape can give other signs a meaning. These limits bound the parses of one text. */
const maxRounds = 12;
const maxParsedLength = 200_000;

/** Marks the signs of a text as plain characters. The result must pass through `withEscapes`. */
export function literal(text: string): string {
  return text.replace(risky, (sign) => String.fromCharCode(firstPlaceholder + signs.indexOf(sign)));
}

/** Undoes `literal`, for code and addresses. */
export function restored(text: string): string {
  return text.replace(placeholders, (one) => signs.charAt(one.charCodeAt(0) - firstPlaceholder));
}

/** The final markup of a text with `literal` parts. */
export function withEscapes(text: string): string {
  return text.search(placeholders) < 0 ? text : escape(text, parseMarkup).markup;
}

/** The offsets in a line with `literal` parts at which hidden signs begin. */
export function markOffsets(line: string): ReadonlySet<number | undefined> {
  const { nodes, origins } = escape(line, nodesOfLine);
  return new Set(nodes.filter(({ node }) => node.kind === 'mark').map(({ from }) => origins[from]));
}

/** `origins`: for each offset in the markup, the offset in the text that it was made of. */
type Escaped = {
  readonly markup: string;
  readonly nodes: readonly LocatedNode[];
  readonly origins: readonly number[];
};

function escape(text: string, parse: (markup: string) => readonly MarkupNode[]): Escaped {
  const plain = restored(text);
  const forms = plain.split('');
  const lastRound = Math.min(maxRounds, Math.ceil(maxParsedLength / text.length));
  for (let round = 0; ; round += 1) {
    const markup = forms.join('');
    const origins: number[] = [];
    for (const [at, form] of forms.entries()) for (let i = form.length; i > 0; i -= 1) origins.push(at);
    const nodes = locatedNodes(parse(markup));
    const originOf = (at: number): number => origins[at] ?? 0;
    const formAt = (at: number): string => forms[originOf(at)] ?? '';
    const isBare = (at: number): boolean => formAt(at).length === 1 && text[originOf(at)] !== markup[at];
    const hidden = hiddenSigns(nodes, isBare);
    // A backslash escapes nothing within a Windows path, but a character reference works there.
    const failed =
      hidden.length > 0 || round === 0
        ? []
        : textOffsets(nodes).filter((at) => formAt(at).length === 2 && origins[at] === origins[at + 1]);
    if (hidden.length + failed.length === 0 || round > lastRound) return { markup, nodes, origins };
    const others = round === lastRound ? textOffsets(nodes).filter(isBare) : [];
    for (const at of [...hidden, ...others].map(originOf)) forms[at] = `\\${plain.charAt(at)}`;
    for (const at of failed.map(originOf)) forms[at] = `&#${plain.charCodeAt(at)};`;
  }
}

/** The offsets of the signs to escape. Of a pair, the opening one is enough. */
function hiddenSigns(nodes: readonly LocatedNode[], isBare: (at: number) => boolean): readonly number[] {
  const found: number[] = [];
  const closings = new Set<AnyNode | undefined>();
  for (const [i, { node, from }] of nodes.entries()) {
    if (['bold', 'italic', 'strike', 'code', 'labelled'].includes(node.kind) && isBare(from))
      closings.add(childrenOf(node).at(-1));
    if (node.kind !== 'mark' && node.kind !== 'entity' && node.kind !== 'task') continue;
    if (closings.has(node) || (node.text.startsWith('>') && nodes[i - 1]?.node.kind === 'link')) continue;
    // The rest of a link's closing mark is its address.
    const typed = node.kind !== 'mark' || node.text.startsWith(']') ? node.text.charAt(0) : node.text;
    let at = typed.split('').findIndex((_, offset) => isBare(from + offset));
    if (at < 0) continue;
    found.push(from + at);
    for (; /^([*_~`])\1/.test(typed.slice(at, at + 2)) && isBare(from + at + 1); at += 1)
      found.push(from + at + 1);
  }
  return found;
}

/** The offsets of all shown characters outside code and addresses. */
function textOffsets(nodes: readonly LocatedNode[]): readonly number[] {
  const offsets: number[] = [];
  let codeEnd = 0;
  for (const { node, from, to } of nodes) {
    if (node.kind === 'code' || node.kind === 'block') codeEnd = to;
    if (node.kind === 'text' && from >= codeEnd) for (let at = from; at < to; at += 1) offsets.push(at);
  }
  return offsets;
}
