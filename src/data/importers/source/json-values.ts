// Reads values of JSON that other programs have written. Missing and null mean the same. A value of the wrong kind throws
// SourceError, to which `at` adds the place.
import { parse as parseLeniently, type ParseError } from 'jsonc-parser';
import { EncodingError, decodeText } from '../../../platform/text/decode-text.js';
import { SourceError } from './source-error.js';

export type Fields = Readonly<Record<string, unknown>>;

/** Above this, looking for the line of a mistake would take too long. */
const mostSearched = 20_000_000;

export function isFields(value: unknown): value is Fields {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

/** Never throws: anything else is no text. */
export function word(value: unknown): string {
  return typeof value === 'string' ? value : typeof value === 'number' ? String(value) : '';
}

/** Never throws: leaves out anything else. */
export function objects(value: unknown): readonly Fields[] {
  return Array.isArray(value) ? value.filter(isFields) : [];
}

export function fieldsOf(value: unknown): Fields {
  if (isFields(value)) return value;
  throw new SourceError('is not a JSON object');
}

export function objectIn(fields: Fields, name: string): Fields {
  const value = fields[name] ?? {};
  return isFields(value) ? value : wrong(name, 'an object');
}

export function listIn(fields: Fields, name: string): readonly unknown[] {
  const value = fields[name] ?? [];
  return Array.isArray(value) ? value : wrong(name, 'a list');
}

export function objectsIn(fields: Fields, name: string): readonly Fields[] {
  const list = listIn(fields, name);
  return list.every(isFields) ? list : wrong(name, 'a list of objects');
}

export function textIn(fields: Fields, name: string): string {
  const value = fields[name] ?? '';
  if (typeof value === 'string') return value;
  return typeof value === 'number' ? String(value) : wrong(name, 'a text');
}

/** An id or a name by which other things refer to this one. */
export function keyIn(fields: Fields, name: string): string {
  const key = textIn(fields, name).trim();
  if (key === '' || key.length > 200)
    throw new SourceError(`"${name}" is ${key === '' ? 'missing' : 'too long'}`);
  return key;
}

export function keysIn(fields: Fields, name: string): readonly string[] {
  return listIn(fields, name).map((one) => keyIn({ [name]: one }, name));
}

/** 0 if it is missing. */
export function numberIn(fields: Fields, name: string): number {
  const value = fields[name] ?? 0;
  const number = typeof value === 'string' && /^\s*(\d+(\.\d+)?)?\s*$/.test(value) ? Number(value) : value;
  return typeof number === 'number' && Number.isFinite(number) ? number : wrong(name, 'a number');
}

export function flagIn(fields: Fields, name: string): boolean {
  const value = fields[name] ?? false;
  if (typeof value === 'boolean') return value;
  return (
    value === 'true' ||
    value === 1 ||
    (value === 'false' || value === 0 ? false : wrong(name, 'true or false'))
  );
}

function wrong(name: string, kind: string): never {
  throw new SourceError(`"${name}" is not ${kind}`);
}

/** Adds the place to the message of a SourceError. */
export function at<T>(place: string, read: () => T): T {
  try {
    return read();
  } catch (cause) {
    if (!(cause instanceof SourceError || cause instanceof EncodingError)) throw cause;
    throw new SourceError(`${place}: ${cause.message}`, { cause });
  }
}

/** The list that a file consists of. */
export function parseList(bytes: Buffer): readonly unknown[] {
  const text = decodeText(bytes);
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch (cause) {
    throw new SourceError(`${lineOfMistake(text)}is not valid JSON, or is truncated`, { cause });
  }
  if (!Array.isArray(value)) throw new SourceError('is not a JSON list');
  return value;
}

function lineOfMistake(text: string): string {
  const errors: ParseError[] = [];
  try {
    if (text.length <= mostSearched) parseLeniently(text, errors, { disallowComments: true });
  } catch {
    // It is nested too deeply for this parser.
  }
  const [first] = errors;
  return first ? `line ${text.slice(0, first.offset).split('\n').length} ` : '';
}
