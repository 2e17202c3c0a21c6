// YAML with bounded time and memory. The library keeps a large object for each token and error, and expands merges without a limit.
import {
  Composer,
  Lexer,
  LineCounter,
  Parser,
  isAlias,
  isMap,
  isNode,
  isScalar,
  isSeq,
  type Alias,
  type CST,
  type Scalar,
  type YAMLMap,
  type YAMLSeq,
} from 'yaml';
import { amount } from '../../../platform/text/amount.js';
import { normalized } from '../../../platform/text/normalized.js';

/** `maxTokens`: values, punctuation, escapes, comments and line ends. `maxValues`: after aliases are expanded. */
export const yamlLimits = { maxTokens: 300_000, maxValues: 300_000, maxDepth: 50 };

export type Path = readonly PropertyKey[];

export interface YamlProblems {
  report(line: number, message: string): void;
  /** For a problem that ends the reading. */
  fail(line: number, message: string): never;
}

/** `size`: the number of values in it. */
type Anchored = { readonly node: unknown; readonly value: unknown; readonly size: number };

const ownTexts: Readonly<Record<string, string>> = {
  TAB_AS_INDENT: "YAML can't be indented with tabs. Use spaces.",
  BAD_SCALAR_START: 'A value that starts with this character needs quotes. Names need no @.',
};

/** YAML reads `[a; b]` as a list with one item. */
const otherSeparator = /[;|\t，；、]/;

/** One document, in which every scalar is a text. */
export class YamlText {
  readonly value: unknown;
  private readonly root: unknown;
  private readonly lines = new LineCounter();
  private readonly anchors = new Map<string, Anchored>();
  private readonly targets = new Map<Alias, unknown>();
  private valueCount = 0;

  constructor(
    text: string,
    private readonly problems: YamlProblems,
  ) {
    // The library's check for duplicate keys takes quadratic time.
    const options = { schema: 'failsafe', merge: false, resolveKnownTags: false, uniqueKeys: false };
    const tokens = this.tokens(text.replace(/\r\n?/g, '\n'));
    const [document, another] = new Composer(options).compose(tokens, true);
    // Further errors usually follow from the first.
    const error = document?.errors[0] ?? document?.warnings[0];
    if (error) this.fail(error.pos[0], ownTexts[error.code] ?? `This isn't valid YAML: ${error.message}.`);
    if (another) this.fail(another.range[0], 'The file has several YAML documents. Remove this "---".');
    this.root = document?.contents;
    this.value = this.expanded(this.root);
  }

  /** The line of a value, or of its closest parent if the value is left out. */
  lineOf(path: Path): number {
    return this.lineAt(this.find(path).start);
  }

  /** Whether a value is a text without quotes. */
  isPlain(path: Path): boolean {
    const { node } = this.find(path);
    return isScalar(node) && node.type === 'PLAIN';
  }

  private find(path: Path): { readonly node: unknown; readonly start: number | undefined } {
    let node = this.root;
    let start = startOf(node);
    for (const part of path) {
      if (isAlias(node)) node = this.targets.get(node);
      const pair = isMap(node)
        ? node.items.find(({ key }) => isScalar(key) && key.value === part)
        : undefined;
      node = isSeq(node) && typeof part === 'number' ? node.items[part] : pair?.value;
      start = startOf(pair?.key ?? node) ?? start;
    }
    return { node, start };
  }

  private lineAt(offset = 0): number {
    return Math.max(1, this.lines.linePos(offset).line);
  }

  private fail(offset: number | undefined, message: string): never {
    return this.problems.fail(this.lineAt(offset), message);
  }

  private *tokens(text: string): Generator<CST.Token> {
    const { maxTokens, maxDepth } = yamlLimits;
    const parser = new Parser(this.lines.addNewLine);
    this.lines.addNewLine(0);
    let count = 0;
    for (const lexeme of new Lexer().lex(text)) {
      const { offset } = parser;
      for (const token of parser.next(lexeme)) {
        yield token;
        if (token.type === 'error') return;
      }
      // The lexer's own marks have no length. Each escape can cost an error, and each line of a text an array.
      if (parser.offset > offset && /[^ ]/.test(lexeme))
        count += lexeme.slice(1).split(/[\\\n]/, maxTokens + 1).length;
      if (count > maxTokens)
        this.fail(offset, 'The file is too long. Split it here, and apply the parts without --prune.');
      if (parser.stack.length > maxDepth) this.fail(offset, 'The values are nested too deeply.');
    }
    yield* parser.end();
  }

  private expanded(node: unknown): unknown {
    if (isAlias(node)) return this.aliased(node);
    const before = this.valueCount;
    this.count(node, 1);
    let value: unknown = isScalar(node) ? textOf(node) : null;
    if (isSeq(node)) value = this.listOf(node);
    if (isMap(node)) value = this.recordOf(node);
    if (isNode(node) && node.anchor)
      this.anchors.set(node.anchor, { node, value, size: this.valueCount - before });
    return value;
  }

  /** An anchor counts only after its value, so that no value contains itself. */
  private aliased(alias: Alias): unknown {
    const { node, value, size } =
      this.anchors.get(alias.source) ??
      this.fail(
        startOf(alias),
        `There is no anchor &${alias.source} before this. If this is a value, put it in quotes.`,
      );
    this.count(alias, size);
    this.targets.set(alias, node);
    return value;
  }

  private listOf({ items, flow }: YAMLSeq): unknown[] {
    for (const item of flow ? items : [])
      if (isScalar(item) && item.type === 'PLAIN' && otherSeparator.test(String(item.value)))
        this.problems.report(this.lineAt(startOf(item)), separatorAdvice(String(item.value), true));
    return items.map((item) => this.expanded(item));
  }

  private recordOf(map: YAMLMap): Record<string, unknown> {
    const own = new Map<string, unknown>();
    for (const { key, value } of map.items) {
      const name = isScalar(key)
        ? String(key.value)
        : this.fail(startOf(key), 'A key must be a single word.');
      if (own.has(name)) this.problems.report(this.lineAt(startOf(key)), `"${name}" appears twice.`);
      own.set(name, this.expanded(value));
    }
    const merged = own.has('<<') ? [own.get('<<')].flat() : [];
    own.delete('<<');
    for (const other of merged) {
      if (!isRecord(other)) this.fail(startOf(map), '"<<" needs an alias of a set of "key: value" lines.');
      for (const [name, value] of Object.entries(other)) if (!own.has(name)) own.set(name, value);
    }
    return Object.fromEntries(own);
  }

  private count(node: unknown, size: number): void {
    if ((this.valueCount += size) > yamlLimits.maxValues)
      this.fail(
        startOf(node),
        `With its aliases expanded, the file has more than ${amount(yamlLimits.maxValues, 'value')}.`,
      );
  }
}

/** For an item that looks like several. `isFlow`: the list is in brackets. */
export function separatorAdvice(item: string, isFlow: boolean): string {
  const advice = isFlow
    ? 'Separate the items of a list with commas.'
    : 'Write a list as [a, b], or with one item on each line.';
  return `${advice} If ${JSON.stringify(item.slice(0, 100))} is one item, put it in quotes.`;
}

/** Some editors save an accent apart from its letter, or put a no-break space after a comma. */
function textOf({ value, type }: Scalar): unknown {
  return typeof value === 'string' ? normalized(type === 'PLAIN' ? value.trim() : value) : value;
}

function startOf(node: unknown): number | undefined {
  return isNode(node) ? node.range?.[0] : undefined;
}

export function isRecord(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}
