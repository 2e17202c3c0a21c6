// Reads an on-call file. Every scalar is read as text, and becomes a number or a flag only where the schema has one. So
// `no`, `09:00` and `1e3` stay what the person typed.
import { createReadStream } from 'node:fs';
import { LineCounter, isAlias, isMap, isNode, isScalar, isSeq, parseDocument, visit } from 'yaml';
import type { Document } from 'yaml';
import { z } from 'zod';
import { amount } from '../../../platform/text/amount.js';
import { EncodingError, decodeText } from '../../../platform/text/decode-text.js';
import { errorMessage } from '../../../platform/text/error-message.js';
import { nearest } from '../../../platform/text/nearest.js';
import { whyUnreadable } from '../../../platform/text/why-unreadable.js';
import { CliError, exitStatus } from '../../errors/cli-error.js';
import { fileSchema, fileVersion } from './file-schema.js';
import type { OnCallFile } from './file-schema.js';

/** `maxValues`: after aliases are expanded. */
export const fileLimits = { maxBytes: 4 * 1_024 * 1_024, maxAliases: 1_000, maxValues: 500_000 };

export type Path = readonly PropertyKey[];
export type Problem = { readonly file: string; readonly line: number; readonly message: string };

const flags = new Map([
  ...['true', 'yes', 'on'].map((word) => [word, true] as const),
  ...['false', 'no', 'off'].map((word) => [word, false] as const),
]);

const expectedTexts: Readonly<Record<string, string>> = {
  array: 'a list, such as [a, b]',
  object: 'a set of "key: value" lines',
  string: 'a single value',
  boolean: 'true or false',
  number: 'a whole number',
  int: 'a whole number',
};

export class InvalidFile extends CliError {
  constructor(readonly problems: readonly Problem[]) {
    super(exitStatus.usage, `The file has ${amount(problems.length, 'problem')}. Nothing was changed.`, {
      reason: 'FILE_INVALID',
      details: { problems },
    });
  }
}

/** A file of the right shape, and the problems that have been found in its values. */
export class SourceFile {
  readonly data: OnCallFile;
  private readonly problems: Problem[] = [];
  private readonly lines = new LineCounter();
  private readonly document: Document;
  private valueCount = 0;

  /** `-`: standard input. Throws CliError. */
  static async read(path: string): Promise<SourceFile> {
    const name = path === '-' ? 'stdin' : path;
    const chunks: Buffer[] = [];
    let size = 0;
    try {
      for await (const chunk of path === '-' ? process.stdin : createReadStream(path)) {
        chunks.push(chunk as Buffer);
        size += (chunk as Buffer).length;
        if (size > fileLimits.maxBytes)
          throw new Error(`it is larger than ${fileLimits.maxBytes / 2 ** 20} MiB`);
      }
      return new SourceFile(name, decodeText(Buffer.concat(chunks)));
    } catch (cause) {
      if (cause instanceof CliError) throw cause;
      const why = cause instanceof EncodingError ? cause.message : whyUnreadable(cause);
      throw new CliError(exitStatus.usage, `Can't read ${name}: ${why}`, { cause });
    }
  }

  /** Throws InvalidFile. */
  constructor(
    readonly name: string,
    text: string,
  ) {
    // The library's check for duplicate keys takes quadratic time.
    this.document = parseDocument(text.replace(/\r\n?/g, '\n'), {
      schema: 'failsafe',
      merge: true,
      uniqueKeys: false,
      prettyErrors: false,
      logLevel: 'error',
      lineCounter: this.lines,
    });
    this.checkSyntax();
    this.requireValid();
    const value = this.expanded();
    const version = isRecord(value) ? Number(value.version) : NaN;
    if (version > fileVersion)
      this.fail(['version'], `This file has version ${version}, which needs a newer Holdfast.`);
    const given = this.typed(fileSchema, value, []);
    const { data, error } = fileSchema.safeParse(given, { reportInput: true });
    for (const issue of error?.issues ?? []) this.reportIssue(issue, []);
    if (!data) throw this.invalid();
    this.requireValid();
    this.data = data;
  }

  get problemCount(): number {
    return this.problems.length;
  }

  /** The line of a value, or of its closest parent if the value is left out. */
  lineOf(path: Path): number {
    let node: unknown = this.document.contents;
    let start = isNode(node) ? node.range?.[0] : 0;
    for (const part of path) {
      if (isAlias(node)) node = node.resolve(this.document);
      const pair = isMap(node)
        ? node.items.find(({ key }) => isScalar(key) && key.value === part)
        : undefined;
      node = isSeq(node) && typeof part === 'number' ? node.items[part] : pair?.value;
      const marker = pair?.key ?? node;
      if (isNode(marker)) start = marker.range?.[0];
    }
    return this.lineAt(start);
  }

  report(path: Path, message: string): void {
    this.problems.push({ file: this.name, line: this.lineOf(path), message });
  }

  /** Throws InvalidFile. */
  requireValid(): void {
    if (this.problems.length > 0) throw this.invalid();
  }

  private invalid(): InvalidFile {
    const distinct = new Map(this.problems.map((one) => [`${one.line} ${one.message}`, one]));
    return new InvalidFile([...distinct.values()].sort((a, b) => a.line - b.line));
  }

  private fail(path: Path, message: string): never {
    this.report(path, message);
    throw this.invalid();
  }

  private lineAt(offset = 0): number {
    return Math.max(1, this.lines.linePos(offset).line);
  }

  private checkSyntax(): void {
    const { errors, warnings } = this.document;
    const report = (offset: number | undefined, message: string): void => {
      this.problems.push({ file: this.name, line: this.lineAt(offset), message });
    };
    const ownTexts: Readonly<Record<string, string>> = {
      MULTIPLE_DOCS: 'The file has several YAML documents. Remove this "---".',
      TAB_AS_INDENT: "YAML can't be indented with tabs. Use spaces.",
      BAD_SCALAR_START: 'A value that starts with this character needs quotes. Names need no @.',
    };
    // Further errors usually follow from the first.
    const [first] = [...errors, ...warnings];
    if (first) {
      report(first.pos[0], ownTexts[first.code] ?? `This isn't valid YAML: ${first.message}.`);
      return;
    }
    const anchors = new Set<string | undefined>();
    let aliases = 0;
    visit(this.document, {
      Node(_key, node) {
        if (!isAlias(node)) anchors.add(node.anchor);
        else if (!anchors.has(node.source))
          report(
            node.range?.[0],
            `There is no anchor &${node.source}. If this is a value, put it in quotes.`,
          );
        else if ((aliases += 1) === fileLimits.maxAliases + 1)
          report(
            node.range?.[0],
            `A file can have up to ${amount(fileLimits.maxAliases, 'alias', 'aliases')}.`,
          );
        const keys = new Set<unknown>();
        for (const { key } of isMap(node) ? node.items : []) {
          if (!isScalar(key)) report(node.range?.[0], 'A key must be a single word.');
          else if (keys.has(key.value)) report(key.range?.[0], `"${String(key.value)}" appears twice.`);
          else keys.add(key.value);
        }
      },
    });
  }

  private expanded(): unknown {
    let value: unknown;
    try {
      value = this.document.toJS({ maxAliasCount: 10 * fileLimits.maxAliases });
    } catch (error) {
      this.fail([], `The aliases can't be expanded: ${errorMessage(error)}.`);
    }
    if (value === null || value === '')
      this.fail([], `The file is empty. It must start with "version: ${fileVersion}".`);
    return value;
  }

  /** Converts texts to the schema's types, and reports and removes unknown keys. */
  private typed(schema: z.core.$ZodType, value: unknown, path: Path): unknown {
    if ((this.valueCount += 1) > fileLimits.maxValues)
      this.fail(path, `The file has more than ${amount(fileLimits.maxValues, 'value')}.`);
    if (schema instanceof z.ZodOptional) return this.typed(schema.unwrap(), value, path);
    if (schema instanceof z.ZodUnion) return this.typed(schema.options.at(-1) ?? z.never(), value, path);
    if (schema instanceof z.ZodArray && Array.isArray(value))
      return value.map((item, i) => this.typed(schema.element, item, [...path, i]));
    if (schema instanceof z.ZodObject && isRecord(value)) {
      const fields = new Map(Object.entries(schema.shape as z.ZodRawShape));
      const entries = Object.entries(value).flatMap(([key, item]) => {
        const field = fields.get(key);
        if (field) return [[key, this.typed(field, item, [...path, key])] as const];
        const [meant] = nearest(key.slice(0, 100), [...fields.keys()]);
        const advice = meant ? `Did you mean "${meant}"?` : `Use ${[...fields.keys()].join(', ')}.`;
        this.report([...path, key], `"${key.slice(0, 100)}" isn't a known key here. ${advice}`);
        return [];
      });
      return Object.fromEntries(entries);
    }
    if (typeof value !== 'string') return value;
    if (schema instanceof z.ZodBoolean) return flags.get(value.toLowerCase()) ?? value;
    const isNumber = schema instanceof z.ZodNumber || schema instanceof z.ZodLiteral;
    if (isNumber && /^\d{1,9}$/.test(value)) return Number(value);
    // `title: #ops` would otherwise be an empty text.
    return value === '' ? null : value;
  }

  private reportIssue(issue: z.core.$ZodIssue, parent: Path): void {
    const path = [...parent, ...issue.path];
    if (issue.code === 'invalid_union') {
      for (const inner of issue.errors.at(-1) ?? []) this.reportIssue(inner, path);
      return;
    }
    const key = path.findLast((part) => typeof part === 'string');
    const subject = key === undefined ? 'The file' : key === path.at(-1) ? `"${key}"` : `An item of "${key}"`;
    this.report(path, `${subject} ${complaintOf(issue)}`);
  }
}

function complaintOf(issue: z.core.$ZodIssue): string {
  if (issue.input === undefined) return 'is missing.';
  if (issue.input === null)
    return issue.code === 'invalid_type' && issue.expected === 'array'
      ? 'is empty. For an empty list, write [].'
      : 'is empty. Note that # starts a comment.';
  if (issue.code === 'invalid_type') return `must be ${expectedTexts[issue.expected] ?? issue.expected}.`;
  if (issue.code === 'invalid_value') return `must be ${issue.values.join(' or ')}.`;
  if (issue.code === 'too_small') return "can't be empty.";
  if (issue.code !== 'too_big') return `isn't valid. ${issue.message}`;
  if (issue.origin === 'array') return `can have up to ${issue.maximum} items.`;
  return issue.origin === 'string'
    ? `can have up to ${issue.maximum} characters.`
    : `can be at most ${issue.maximum}.`;
}

function isRecord(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}
