import { isFormatting } from './emphasis.js';
import { entityValue } from './entities.js';
import { nameOf, parseInline, type Inline } from './inline-syntax.js';
import type { LinkDefinitions, LinkTarget } from './link-targets.js';
import { shownText, sourceOf, type MarkupNode } from './markup-node.js';
import { isMisleading } from './misleading-label.js';
import { asText, type SourceCursor, type WordReader } from './source-cursor.js';

/** Where a piece of text stands. */
export type Place = {
  readonly source: SourceCursor;
  readonly definitions: LinkDefinitions;
  readonly words: WordReader;
  /** A global pattern for what the quotes and items around the text put at the beginning of its lines. */
  readonly prefix?: RegExp;
  readonly isInCell?: boolean;
};

type Nesting = { readonly depth: number; readonly isInLink: boolean; readonly isInStrong: boolean };

/** Formatting that is nested deeper is shown as typed. */
const maxDepth = 8;

/** Adds the nodes of the text from the cursor up to `to`, which contains no blocks. */
export function readInline(parts: MarkupNode[], to: number, place: Place): void {
  const elements = parseInline(withoutPrefixes(to, place), place.definitions);
  new InlineReader(place).read(parts, elements, to, { depth: 0, isInLink: false, isInStrong: false });
}

/** The text from the cursor up to `to`, with spaces for the signs of the quotes around it. */
export function withoutPrefixes(to: number, { source, prefix }: Place): string {
  return prefix ? source.peek(to).replace(prefix, ({ length }) => ' '.repeat(length)) : source.peek(to);
}

class InlineReader {
  private readonly place: Place;
  private readonly source: SourceCursor;
  private readonly offset: number;

  constructor(place: Place) {
    this.place = place;
    this.source = place.source;
    this.offset = place.source.at;
  }

  read(parts: MarkupNode[], elements: readonly Inline[], to: number, nesting: Nesting): void {
    for (const element of elements) this.element(parts, element, nesting);
    this.words(parts, to, nesting);
  }

  private element(parts: MarkupNode[], element: Inline, nesting: Nesting): void {
    const { source, offset } = this;
    const [from, to, name] = [offset + element.from, offset + element.to, nameOf(element)];
    if (nesting.depth < maxDepth && /Emphasis|Strike/.test(name)) {
      this.emphasis(parts, element, nesting);
      return;
    }
    if (name === 'Escape' && /^[_.-]\w/.test(source.text.slice(from + 1, to + 1))) {
      // `@ann\_lee` does not mention ann.
      this.words(parts, from - (/[@＠#＃][\w.-]*$/.exec(source.peek(from))?.[0].length ?? 0), nesting);
      source.show(parts, from);
    }
    this.words(parts, from, nesting);
    if (name === 'Escape') {
      source.hide(parts, from + 1);
      source.show(parts, to);
    } else if (name === 'Entity') {
      const text = source.take(to);
      parts.push({ kind: 'entity', text, value: entityValue(text) ?? text });
    } else if (name === 'InlineCode') parts.push(this.code(element));
    else if (nesting.depth >= maxDepth) this.show(parts, to, asText);
    else if (element.target) this.link(parts, element, element.target, nesting);
    else this.relativeLink(parts, element, nesting);
  }

  private relativeLink(parts: MarkupNode[], element: Inline, nesting: Nesting): void {
    const inner = this.enclosed([], element, { ...nesting, isInLink: true });
    const path = sourceOf(inner.slice(-1)).slice(']('.length, -1);
    for (const [i, node] of inner.entries()) {
      const isSign = node.kind === 'mark' && (i === 0 || i === inner.length - 1);
      parts.push(isSign && !nesting.isInLink ? { ...node, path } : node);
    }
  }

  private emphasis(parts: MarkupNode[], element: Inline, nesting: Nesting): void {
    const { text } = this.source;
    const [start, end] = this.inside(element);
    const sign = text.slice(this.offset + element.from, start);
    // The third sign of `___both___` makes it more than a name.
    if (!isFormatting(sign, text.slice(start, end)) && !(sign === '__' && text.startsWith('___', end))) {
      for (const child of element.children.slice(1, -1))
        this.element(parts, child, { ...nesting, depth: nesting.depth + 1 });
      return;
    }
    this.words(parts, this.offset + element.from, nesting);
    const isStrong = nameOf(element) === 'StrongEmphasis';
    // Together with `**`, a single star has Markdown's meaning.
    const meetsStrong =
      nesting.isInStrong || element.children.some((child) => nameOf(child) === 'StrongEmphasis');
    const emphasis = isStrong || (sign === '*' && !meetsStrong) ? 'bold' : 'italic';
    const inner = this.enclosed([], element, { ...nesting, isInStrong: nesting.isInStrong || isStrong });
    parts.push({ kind: sign.startsWith('~') ? 'strike' : emphasis, parts: inner });
  }

  private code(element: Inline): MarkupNode {
    const { source } = this;
    const [start, end] = this.inside(element);
    const parts = [source.mark(start)];
    this.show(parts, end, asText, this.place.isInCell ? /\\(?=\|)/g : this.place.prefix);
    source.hide(parts, this.offset + element.to);
    return { kind: 'code', parts };
  }

  private link(parts: MarkupNode[], element: Inline, { href, title }: LinkTarget, nesting: Nesting): void {
    const { source } = this;
    const [to, name] = [this.offset + element.to, nameOf(element)];
    if (name === 'URL' || name === 'Autolink') {
      const bracket = name === 'URL' ? 0 : 1;
      source.hide(parts, source.at + bracket);
      source.show(parts, to - bracket, nesting.isInLink ? asText : (text) => [{ kind: 'link', text, href }]);
      source.hide(parts, to);
    } else if (nesting.isInLink) this.enclosed(parts, element, nesting);
    else {
      const inner = this.enclosed([], element, { ...nesting, isInLink: true });
      const label = shownText(inner);
      const isImage = name === 'Image' || !/[^\s\p{DI}\u2800]/u.test(label);
      parts.push({
        kind: 'labelled',
        href,
        title,
        isImage,
        misleading: isMisleading(label, href),
        parts: inner,
      });
    }
  }

  /** Adds the two signs of an element, and what is between them. */
  private enclosed(parts: MarkupNode[], element: Inline, nesting: Nesting): MarkupNode[] {
    const [start, end] = this.inside(element);
    this.source.hide(parts, start);
    this.read(parts, element.children.slice(1, -1), end, { ...nesting, depth: nesting.depth + 1 });
    this.source.hide(parts, this.offset + element.to);
    return parts;
  }

  private inside({ children, from, to }: Inline): readonly [start: number, end: number] {
    return [this.offset + (children[0]?.to ?? from), this.offset + (children.at(-1)?.from ?? to)];
  }

  /** A name in the label of a link is no mention. */
  private words(parts: MarkupNode[], to: number, { isInLink }: Nesting): void {
    this.show(parts, to, isInLink ? asText : this.place.words);
  }

  private show(parts: MarkupNode[], to: number, read: WordReader, hidden = this.place.prefix): void {
    const { source } = this;
    const start = source.at;
    const text = source.peek(to);
    if (hidden && /[\n|]/.test(text)) {
      for (const { 0: signs, index } of text.matchAll(hidden)) {
        source.show(parts, start + index, read);
        source.hide(parts, start + index + signs.length);
      }
    }
    source.show(parts, to, read);
  }
}
