import type { SyntaxNode } from '@lezer/common';
import { parseBlocks } from './block-syntax.js';
import { columnOf, isCode, readCode, readPastedCode } from './code-blocks.js';
import { readInline, type Place } from './inline-reader.js';
import { LinkDefinitions, linkTarget } from './link-targets.js';
import { numbersOf, outlineOf, type OutlineItem } from './list-outline.js';
import type { HeadingLevel, Item, MarkupNode } from './markup-node.js';
import { pastedCodeIn, withoutUnderlines, type PastedCode } from './pasted-code.js';
import { SourceCursor, matchAt, type WordReader } from './source-cursor.js';
import { readTable, tablesIn } from './tables.js';

// Parses a text in three steps: pasted-code.ts finds the code that Markdown does not know, Lezer finds the other blocks,
// and each paragraph is searched for tables and inline formatting once the definitions of links are known.

/** `words` reads the plain words outside of quotes, and `quotedWords` those within. Both can be called repeatedly. */
export function readMarkup(text: string, words: WordReader, quotedWords: WordReader): readonly MarkupNode[] {
  // Most messages are one line that begins no block.
  if (/^[\p{L}@]/u.test(text) && !/\n|```|^@@|^diff /.test(text)) return readLine(text, words);
  const copy = withoutUnderlines(text);
  const pasted = pastedCodeIn(copy);
  const root = parseBlocks(copy, pasted);
  const definitions = definitionsIn(root, text);
  const read = (): readonly MarkupNode[] => {
    const source = new SourceCursor(text);
    const scope = { source, definitions, words, quotes: 0, level: 0 };
    return new BlockReader(source, pasted, quotedWords).children([], root, scope);
  };
  const nodes = read();
  // A definition that no link uses is shown, or its address would be lost.
  return definitions.removeUnused() ? read() : nodes;
}

/** Reads only inline formatting. */
export function readLine(line: string, words: WordReader): readonly MarkupNode[] {
  const parts: MarkupNode[] = [];
  readInline(parts, line.length, {
    source: new SourceCursor(line),
    definitions: new LinkDefinitions(),
    words,
  });
  return parts;
}

function definitionsIn(root: SyntaxNode, text: string): LinkDefinitions {
  const definitions = new LinkDefinitions();
  if (!text.includes(']:')) return definitions;
  for (const cursor = root.cursor(); cursor.next();) {
    if (cursor.name !== 'LinkReference') continue;
    const [label = '', address = '', title] = ['LinkLabel', 'URL', 'LinkTitle'].map((name) => {
      const child = cursor.node.getChild(name);
      return child ? text.slice(child.from, child.to) : '';
    });
    const target = linkTarget(address, title);
    // `[^1]: …` is a footnote.
    if (target && !label.startsWith('[^')) definitions.add(cursor.from, label.slice(1, -1), target);
  }
  return definitions;
}

/** `quotes` and `level`: the numbers of quotes and items around a block. */
type Scope = Place & { readonly quotes: number; readonly level: number };
type Kind = 'text' | 'definition' | 'code' | 'heading' | 'rule' | 'quote' | 'list';
/** Texts or lists without an empty line between them are one block. */
type Block = { readonly kind: Kind; readonly nodes: [SyntaxNode, ...SyntaxNode[]]; to: number };

const prefixes = new Map<string, RegExp>();

function nested({ source, definitions }: Scope, words: WordReader, quotes: number, level: number): Scope {
  const pattern = String.raw`(?<=\n)(?:[ \t]*> ?){0,${quotes}}${level > 0 ? '[ \t]*' : ''}`;
  const prefix = prefixes.get(pattern) ?? new RegExp(pattern, 'g');
  prefixes.set(pattern, prefix);
  return { source, definitions, words, quotes, level, prefix };
}

class BlockReader {
  private readonly source: SourceCursor;
  /** Those that are still ahead, the next one last. */
  private readonly pasted: PastedCode[];
  private readonly quotedWords: WordReader;

  constructor(source: SourceCursor, pasted: readonly PastedCode[], quotedWords: WordReader) {
    this.source = source;
    this.pasted = pasted.toReversed();
    this.quotedWords = quotedWords;
  }

  children(parts: MarkupNode[], parent: SyntaxNode, scope: Scope): MarkupNode[] {
    const { source } = this;
    const isTop = scope.prefix === undefined;
    /** The number of line breaks to hide before the next block. */
    let hidden = isTop ? 0 : Infinity;
    let isFirst = true;
    for (const block of this.blocksOf(parent, scope)) {
      const { kind, nodes, to } = block;
      const from = nodes[0].from - (isTop ? columnOf(source.text, nodes[0].from) : 0);
      if (kind === 'definition') {
        source.hide(parts, to);
        if (isFirst) hidden = Infinity;
        continue;
      }
      this.gap(parts, from, kind !== 'text' && scope.level > 0 ? Infinity : hidden, scope);
      if (kind === 'text') this.paragraph(parts, to, scope);
      else addBlock(parts, this.block(block, scope));
      const last = parts.at(-1)?.kind;
      if (kind === 'text' && last !== 'table' && last !== 'block') hidden = 0;
      else hidden = kind === 'heading' || kind === 'rule' || scope.level > 0 ? Infinity : 1;
      isFirst = false;
    }
    if (isTop) this.gap(parts, source.text.length, hidden, scope);
    else if (parent.name === 'Blockquote') source.hide(parts, parent.to);
    return parts;
  }

  private blocksOf(parent: SyntaxNode, scope: Scope): readonly Block[] {
    const blocks: Block[] = [];
    for (let node = parent.firstChild; node; node = node.nextSibling) {
      if (node.name.endsWith('Mark')) continue;
      const [kind, last] = [this.kindOf(node, scope), blocks.at(-1)];
      const isAlike = last?.kind === kind && (kind === 'text' || kind === 'list');
      if (isAlike && !/\n[^]*\n/.test(this.source.text.slice(last.to, node.from))) {
        last.nodes.push(node);
        last.to = node.to;
      } else blocks.push({ kind, nodes: [node], to: node.to });
    }
    return blocks;
  }

  private kindOf(node: SyntaxNode, { definitions }: Scope): Kind {
    const { name, from, to } = node;
    const { text } = this.source;
    if (name === 'Blockquote') return 'quote';
    if (name === 'HorizontalRule') return 'rule';
    if (name.endsWith('List')) return 'list';
    if (name.includes('Heading') && /[^#\s]/.test(text.slice(from, to))) return 'heading';
    if (name.includes('Code') && isCode(node, text)) return 'code';
    return definitions.hasAt(from) ? 'definition' : 'text';
  }

  /** Between blocks, only line breaks are shown, except for the first `hidden` ones. */
  private gap(parts: MarkupNode[], to: number, hidden: number, { prefix }: Scope): void {
    const { source } = this;
    for (let count = 0; hidden !== Infinity && source.at < to; count += 1) {
      const next = source.text.indexOf('\n', source.at);
      if (!prefix && count >= hidden) source.show(parts, to);
      else if (next < 0 || next >= to) break;
      else {
        source.hide(parts, count < hidden ? next + 1 : next);
        source.show(parts, next + 1);
      }
    }
    source.hide(parts, to);
  }

  private block({ kind, nodes, to }: Block, scope: Scope): MarkupNode {
    const { source } = this;
    const [node] = nodes;
    if (kind === 'code') return readCode(node, source);
    if (kind === 'heading') return this.heading(node, scope);
    if (kind === 'list') return this.list(outlineOf(nodes, source.text), scope);
    if (kind === 'rule') return { kind, parts: [source.mark(to)] };
    const inner = nested(scope, this.quotedWords, scope.quotes + 1, scope.level);
    return { kind: 'quote', parts: this.children([], node, inner) };
  }

  private heading(node: SyntaxNode, scope: Scope): MarkupNode {
    const { source } = this;
    const [first = node, closing] = node.getChildren('HeaderMark');
    const [from, to] = node.name.startsWith('ATX')
      ? [first.to, closing?.from ?? node.to]
      : [node.from, source.text.lastIndexOf('\n', first.from)];
    const title = source.text.slice(from, to);
    const parts: MarkupNode[] = [];
    source.hide(parts, to - title.trimStart().length);
    readInline(parts, from + title.trimEnd().length, scope);
    source.hide(parts, node.to);
    return { kind: 'heading', level: Number(node.name.slice(-1)) as HeadingLevel, parts };
  }

  private list(items: readonly OutlineItem[], scope: Scope): MarkupNode {
    const { source } = this;
    const numbers = numbersOf(items);
    const inItem = nested(scope, scope.words, scope.quotes, scope.level + 1);
    const read = ({ node, marker, inner }: OutlineItem, i: number): Item => {
      const parts: MarkupNode[] = [];
      const [shown, next] = [numbers[i], items[i + 1]?.marker.from];
      if (shown !== undefined) {
        source.hide(parts, marker.from);
        parts.push({ kind: 'number', text: source.take(marker.to), shown });
      }
      const first = node.firstChild?.nextSibling;
      source.hide(parts, first?.name === 'Paragraph' ? first.from : marker.to);
      const { at } = source;
      const [box] = matchAt(/\[[ xX]\](?:[ \t]+|$)/my, source.text, at) ?? [];
      if (box !== undefined) {
        parts.push({ kind: 'task', text: source.take(at + 3), checked: box[1] !== ' ', at });
        source.hide(parts, at + box.length);
      }
      this.children(parts, node, inItem);
      if (inner.length > 0) parts.push(this.list(inner, inItem));
      if (next !== undefined) source.hide(parts, next - columnOf(source.text, next));
      return { kind: 'item', level: scope.level, isNumbered: shown !== undefined, parts };
    };
    return { kind: 'list', parts: items.map(read) };
  }

  private paragraph(parts: MarkupNode[], to: number, scope: Scope): void {
    const { source, pasted } = this;
    for (let code = pasted.at(-1); code && code.to <= to; code = pasted.at(-1)) {
      pasted.pop();
      if (code.from < source.at) continue;
      this.lines(parts, code.from, scope);
      addBlock(parts, readPastedCode(code, source));
      this.hideBreak(parts, to, scope);
    }
    this.lines(parts, to, scope);
  }

  private lines(parts: MarkupNode[], to: number, scope: Scope): void {
    for (const table of tablesIn(to, scope)) {
      readInline(parts, table.from, scope);
      addBlock(parts, readTable(table, scope));
      this.hideBreak(parts, to, scope);
    }
    readInline(parts, to, scope);
  }

  /** Hides the line break behind a block within a paragraph that ends at `to`. */
  private hideBreak(parts: MarkupNode[], to: number, { prefix }: Scope): void {
    const { source } = this;
    const rest = source.peek(to);
    const [space] = /^[ \t\r]*\n/.exec(rest) ?? [];
    if (space === undefined) return;
    const [signs] = prefix ? rest.matchAll(prefix) : [];
    source.hide(parts, source.at + space.length + (signs?.[0].length ?? 0));
  }
}

/** Hides the line break before the block, which stands on lines of its own anyway. */
function addBlock(parts: MarkupNode[], block: MarkupNode): void {
  const at = parts.findLastIndex(({ kind }) => kind !== 'mark');
  const last = parts[at];
  if (last?.kind === 'text' && last.text.endsWith('\n')) {
    const rest: MarkupNode[] = last.text === '\n' ? [] : [{ kind: 'text', text: last.text.slice(0, -1) }];
    parts.splice(at, 1, ...rest, { kind: 'mark', text: '\n' });
  }
  parts.push(block);
}
