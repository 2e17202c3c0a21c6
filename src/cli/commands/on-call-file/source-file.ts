// Reads an on-call file. Every scalar is read as text, and becomes a number or a flag only where the schema has one. So
// `no`, `09:00` and `1e3` stay what the person typed.
import { createReadStream } from 'node:fs';
import { z } from 'zod';
import { amount } from '../../../platform/text/amount.js';
import { EncodingError, decodeText } from '../../../platform/text/decode-text.js';
import { nearest } from '../../../platform/text/nearest.js';
import { whyUnreadable } from '../../../platform/text/why-unreadable.js';
import { CliError, exitStatus } from '../../errors/cli-error.js';
import { fileSchema, fileVersion, needsQuotes, type OnCallFile } from './file-schema.js';
import { YamlText, isRecord, separatorAdvice, type Path } from './yaml-text.js';

export const fileLimits = { maxBytes: 4 * 1_024 * 1_024, maxProblems: 1_000 };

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
  private readonly yaml: YamlText;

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
    this.yaml = new YamlText(text, {
      report: (line, message) => this.reportLine(line, message),
      fail: (line, message) => this.fail(line, message),
    });
    this.requireValid();
    const { value } = this.yaml;
    if (value === null || value === '')
      this.fail(1, `The file is empty. It must start with "version: ${fileVersion}".`);
    const version = isRecord(value) ? Number(value.version) : NaN;
    if (version > fileVersion)
      this.fail(this.lineOf(['version']), `This file has version ${version}, which needs a newer Holdfast.`);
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
    return this.yaml.lineOf(path);
  }

  /** Throws InvalidFile once there are too many problems to list. */
  report(path: Path, message: string): void {
    this.reportLine(this.lineOf(path), message);
  }

  /** Throws InvalidFile. */
  requireValid(): void {
    if (this.problems.length > 0) throw this.invalid();
  }

  private invalid(): InvalidFile {
    const distinct = new Map(this.problems.map((one) => [`${one.line} ${one.message}`, one]));
    return new InvalidFile([...distinct.values()].sort((a, b) => a.line - b.line));
  }

  private reportLine(line: number, message: string): void {
    if (this.problems.length >= fileLimits.maxProblems)
      this.fail(line, 'There are too many problems to check the rest of the file.');
    this.problems.push({ file: this.name, line, message });
  }

  private fail(line: number, message: string): never {
    this.problems.push({ file: this.name, line, message });
    throw this.invalid();
  }

  /** Converts texts to the schema's types, and reports and removes unknown keys. */
  private typed(schema: z.core.$ZodType, value: unknown, path: Path): unknown {
    if (schema instanceof z.ZodOptional) return this.typed(schema.unwrap(), value, path);
    if (schema instanceof z.ZodUnion) return this.typed(schema.options.at(-1) ?? z.never(), value, path);
    if (schema instanceof z.ZodArray && Array.isArray(value))
      return value.map((item, i) => this.typed(schema.element, item, [...path, i]));
    if (schema instanceof z.ZodObject && isRecord(value)) {
      const fields = new Map<string, z.core.$ZodType>(Object.entries(schema.shape));
      const entries = Object.entries(value).flatMap(([key, item]) => {
        const field = fields.get(key);
        if (field) return [[key, this.typed(field, item, [...path, key])] as const];
        const [meant] = nearest(key.slice(0, 100).toLowerCase(), [...fields.keys()]);
        const advice = meant ? `Did you mean "${meant}"?` : `Use ${[...fields.keys()].join(', ')}.`;
        this.report([...path, key], `"${key.slice(0, 100)}" isn't a known key here. ${advice}`);
        return [];
      });
      return Object.fromEntries(entries);
    }
    if (typeof value !== 'string') return value;
    if (needsQuotes(path.at(-2), value) && this.yaml.isPlain(path))
      this.report(path, separatorAdvice(value, false));
    if (schema instanceof z.ZodBoolean) return flags.get(value.toLowerCase()) ?? value;
    if (schema instanceof z.ZodEnum && value !== '') return value.toLowerCase();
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
