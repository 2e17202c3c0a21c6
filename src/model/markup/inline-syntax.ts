import { InlineContext, type DelimiterType, type Element } from '@lezer/markdown';
import { bareParser } from './block-syntax.js';
import { CodeSpans } from './code-spans.js';
import { sidesOf } from './emphasis.js';
import { entity, entityValue, escape } from './entities.js';
import { formulaEnd } from './formulas.js';
import { linkTarget, safeHref, type LinkDefinitions, type LinkTarget } from './link-targets.js';
import { linksIn, type Link } from './links.js';
import { matchAt } from './source-cursor.js';

// The rules for text within lines, as an extension of Lezer. Its own rules take any brackets for a link, know nothing of
// word edges and paths, and need quadratic time for signs without a partner.

/** Lezer's types leave out the children. The first and last child of code, emphasis and links are their signs. */
export type Inline = Element & { readonly children: readonly Inline[]; readonly target?: LinkTarget };

/** Each closing sign can search all elements before it. After so many steps, further signs of a paragraph are text. */
const maxSteps = 1_000_000;
const maxRun = 16;

const inlineParser = bareParser.configure({ defineNodes: ['Strike'] });
const strikes: readonly DelimiterType[] = [1, 2].map(() => ({ resolve: 'Strike', mark: 'EmphasisMark' }));

const anySign = /[\\&`*_~<[\]!$]/g;
const run = /(.)\1*/y;
/** From the first backslash on: `C:\_a`, `%TEMP%\_a`, `.\_a`, `a\b\_c`, `\\host\_a` and the shrug. */
const windowsPath =
  /(?:(?<=\b[A-Z]:|%\w{1,40}%|(?<!\S)\.\.?)|(?<=\w|\b[a-z]:)(?=\\[A-Za-z])|(?<![^\s("'])(?=\\\\(?:[A-Za-z\d]|[.?]\\)))\\\S*(?:(?: [\w()]+){1,2}\\[\w.]\S*)*|(?<=¯)\\(?=_)/y;
/** After a space, the backslash continues a shell command and stays. */
const hardBreak = /(?<=[\p{L}\p{N}.,:!?)*`])\\(?=\r?\n)/uy;
const inAddress = String.raw`[^ \t\r\n()\\]|\\\S`;
const destination = new RegExp(
  String.raw`\(\s*(?=<?(?:https?|mailto):)(<(?:[^<>\n\\]|\\.)*>|(?!<)(?:${inAddress}|\((?:${inAddress}|\((?:${inAddress})*\))*\))+)` +
    String.raw`(?:[ \t\r\n]+("(?:[^"\\]|\\[^])*"|'(?:[^'\\]|\\[^])*'|\((?:[^()\\]|\\[^])*\)))?\s*\)`,
  'iy',
);
/** A message has no anchors or files beside it, so a link to one is only its label. */
const relative =
  /\((?=#|\.{0,2}\/[\w.]|[\w-]+\/|[\w.-]+\.(?:md|txt|[jt]s|json|png|svg|gif|jpg)[#)]|LICEN[CS]E)[\p{L}\p{N}%./#_-]{1,200}\)/uy;
/** The second `[ERROR]: https://…` of a log does not refer to the first, which would be hidden. */
const definedAgain = /:\s*<?(?:https?|mailto):/iy;
const referenceLabel = /\[((?:[^[\]\\]|\\[^]){0,999})\]/y;

/** The offsets of the elements count from the beginning of `text`. */
export function parseInline(text: string, definitions: LinkDefinitions): readonly Inline[] {
  if (!/[\\&`*_~[]|:\/\/|\S@|www\.|<mailto:/i.test(text)) return [];
  const rules = new InlineRules(text, definitions);
  const parser = inlineParser.configure({
    parseInline: [{ name: 'Chat', parse: (cx, _, at) => rules.parse(cx, at) }],
  });
  return parser.parseInline(text, 0) as Inline[];
}

export function nameOf({ type }: Inline): string {
  return inlineParser.nodeSet.types[type]?.name ?? '';
}

/** `[` or `![`. Each is a type of delimiter of its own, so that Lezer finds exactly this one. */
type Bracket = DelimiterType & { readonly from: number; readonly to: number };

class InlineRules {
  private readonly text: string;
  private readonly definitions: LinkDefinitions;
  private readonly codeSpans: CodeSpans;
  /** Those that are still ahead, the next one last. */
  private readonly addresses: Link[] = [];
  private readonly brackets: Bracket[] = [];
  private nextSign = -1;
  private lastLink = -1;
  private addressEnd = -1;
  private pathEnd = 0;
  private elements = 0;
  private steps = 0;

  constructor(text: string, definitions: LinkDefinitions) {
    this.text = text;
    this.definitions = definitions;
    this.codeSpans = new CodeSpans(text);
    let start = 0;
    for (const line of text.split('\n')) {
      if (/:\/\/|\S@|www\./i.test(line))
        for (const link of linksIn(line)) this.addresses.push({ ...link, at: start + link.at });
      start += line.length + 1;
    }
    this.addresses.reverse();
  }

  /** Reads an element, or the text up to the next one. Returns its end. */
  parse(cx: InlineContext, at: number): number {
    const { text, addresses } = this;
    while ((addresses.at(-1)?.at ?? at) < at) addresses.pop();
    const address = addresses.at(-1);
    if (this.nextSign < at) this.nextSign = matchAt(anySign, text, at)?.index ?? text.length;
    const next = Math.min(this.nextSign, address?.at ?? text.length);
    if (next > at) return next;
    this.elements += 1;
    if (address?.at !== at) return this.sign(cx, at) ?? at + 1;
    this.addressEnd = at + address.text.length;
    return addLink(cx, cx.elt('URL', at, this.addressEnd), { href: address.href, title: '' });
  }

  private sign(cx: InlineContext, at: number): number | undefined {
    const { text } = this;
    switch (text.charAt(at)) {
      case '\\':
        return formulaEnd(text, at) ?? this.backslash(cx, at);
      case '$':
        return formulaEnd(text, at);
      case '&': {
        const [typed] = matchAt(entity, text, at) ?? [];
        return typed && entityValue(typed)
          ? cx.addElement(cx.elt('Entity', at, at + typed.length))
          : undefined;
      }
      case '<':
        return this.autolink(cx, at);
      case '!':
        return text[at + 1] === '[' ? this.openLabel(cx, { from: at, to: at + 2 }) : undefined;
      case '[':
        return this.openLabel(cx, { from: at, to: at + 1 });
      case ']':
        return this.closeLabel(cx, at);
      default: {
        const size = matchAt(run, text, at)?.[0].length ?? 1;
        return (text[at] === '`' ? this.code(cx, at, size) : this.emphasis(cx, at, size)) ?? at + size;
      }
    }
  }

  private backslash(cx: InlineContext, at: number): number | undefined {
    const { text } = this;
    if (at >= this.pathEnd) this.pathEnd = at + (matchAt(windowsPath, text, at)?.[0].length ?? 0);
    if (at < this.pathEnd) return undefined;
    const [typed] = matchAt(escape, text, at) ?? matchAt(hardBreak, text, at) ?? [];
    return typed === undefined ? undefined : cx.addElement(cx.elt('Escape', at, at + typed.length));
  }

  private code(cx: InlineContext, at: number, size: number): number | undefined {
    const to = this.codeSpans.endOf(at, size);
    if (to === undefined) return undefined;
    const code = this.text.slice(at + size, to - size);
    const sign = size + (/^[ \n][^]*[ \n]$/.test(code) && code.trim() !== '' ? 1 : 0);
    const signs = [cx.elt('CodeMark', at, at + sign), cx.elt('CodeMark', to - sign, to)];
    return cx.addElement(cx.elt('InlineCode', at, to, signs));
  }

  private emphasis(cx: InlineContext, at: number, size: number): number | undefined {
    const sign = this.text[at];
    const emphasis = sign === '*' ? InlineContext.emphasisAsterisk : InlineContext.emphasisUnderscore;
    const type = sign === '~' ? strikes[size - 1] : emphasis;
    if (!type || size > maxRun || this.steps > maxSteps) return undefined;
    const [opens, closes] = sidesOf(this.text, at, at + size, at === this.addressEnd);
    if (closes) this.steps += this.elements * Math.ceil(size / 2);
    return opens || closes ? cx.addDelimiter(type, at, at + size, opens, closes) : undefined;
  }

  private autolink(cx: InlineContext, at: number): number | undefined {
    const address = matchAt(/<([^\s<>\p{C}]+)>/uy, this.text, at)?.[1];
    if (address === undefined) return undefined;
    const found = this.addresses.at(-1);
    const href = found?.text === address ? found.href : safeHref(address);
    if (href === undefined) return undefined;
    return addLink(cx, cx.elt('Autolink', at, at + address.length + 2), { href, title: '' });
  }

  private openLabel(cx: InlineContext, bracket: Bracket): number {
    this.brackets.push(bracket);
    return cx.addDelimiter(bracket, bracket.from, bracket.to, true, false);
  }

  private closeLabel(cx: InlineContext, at: number): number | undefined {
    const bracket = this.brackets.pop();
    if (!bracket) return undefined;
    const isImage = bracket.to - bracket.from === 2;
    // A link contains no link, and needs a label that can be seen.
    if (!isImage && (bracket.from < this.lastLink || !/[^\s\p{DI}]/u.test(this.text.slice(bracket.to, at))))
      return undefined;
    const isIndex = /[a-z\d\]]/i.test(this.text.charAt(bracket.from - 1));
    const [unlinked] =
      isIndex || this.text.slice(bracket.to, at).trim() === ''
        ? []
        : (matchAt(relative, this.text, at + 1) ?? []);
    const [target, to] = unlinked ? [undefined, at + 1 + unlinked.length] : this.targetAfter(bracket, at + 1);
    const index = target || unlinked ? cx.findOpeningDelimiter(bracket) : null;
    if (index === null) return undefined;
    if (!isImage) this.lastLink = bracket.from;
    const parts = [
      cx.elt('LinkMark', bracket.from, bracket.to),
      ...cx.takeContent(index),
      cx.elt('LinkMark', at, to),
    ];
    return addLink(cx, cx.elt(isImage ? 'Image' : 'Link', bracket.from, to, parts), target);
  }

  private targetAfter(bracket: Bracket, at: number): readonly [target: LinkTarget | undefined, end: number] {
    const { text, definitions } = this;
    const [inline, address = '', title] = matchAt(destination, text, at) ?? [];
    if (inline !== undefined) return [linkTarget(address, title), at + inline.length];
    if (definitions.isEmpty || matchAt(definedAgain, text, at)) return [undefined, at];
    const [reference = '', label = ''] = matchAt(referenceLabel, text, at) ?? [];
    const name = label === '' ? matchAt(referenceLabel, text, bracket.to - 1)?.[1] : label;
    return [name === undefined ? undefined : definitions.use(name), at + reference.length];
  }
}

function addLink(cx: InlineContext, element: Element, target: LinkTarget | undefined): number {
  return cx.addElement(Object.assign(element, { target }));
}
