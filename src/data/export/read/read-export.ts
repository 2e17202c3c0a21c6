import { readLines, truncated } from '../../store-io/line-reader.js';
import { TransferError, damaged } from '../../store-io/transfer-error.js';
import {
  formatName,
  formatVersion,
  hasType,
  lineBytes,
  type FormatVersion,
  type Line,
  type Trailer,
} from '../../../export-format/export-line.js';
import { Tally } from '../../../export-format/tally.js';
import { exportLine } from '../parts/all-parts.js';
import { LineOrder } from './line-order.js';

/** A line and its number, counted from 1. */
export type NumberedLine = { readonly line: Line; readonly number: number };

/** The version and the last line of a complete file. */
export type CheckedExport = { readonly version: FormatVersion; readonly trailer: Trailer };

const utf8 = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true });

/**
 * Yields the lines of an export. Checks each one and its order. The last one is the trailer, which is checked
 * against all others. The file is only proven to be complete once it has come. Throws TransferError.
 */
export async function* readExport(chunks: AsyncIterable<Uint8Array>): AsyncGenerator<NumberedLine> {
  const order = new LineOrder();
  const tally = new Tally();
  let number = 0;
  let ended = false;
  for await (const bytes of readLines(chunks, { lineBytes, foreign })) {
    number += 1;
    if (ended) throw damaged(number, 'comes after the end marker');
    const line = parse(bytes, number);
    const wrong = order.accept(line);
    if (wrong !== undefined) throw damaged(number, wrong);
    if (hasType(line, 'trailer')) {
      checkTrailer(line, tally.trailer());
      ended = true;
    } else {
      tally.add(line, bytes);
    }
    yield { line, number };
  }
  if (!ended) throw truncated();
}

/** Reads an export to its end. Throws TransferError if it is damaged or incomplete. */
export async function checkExport(chunks: AsyncIterable<Uint8Array>): Promise<CheckedExport> {
  let version: FormatVersion = 1;
  let last: Line | undefined;
  for await (const { line } of readExport(chunks)) {
    if (hasType(line, 'header')) ({ version } = line);
    last = line;
  }
  if (!last || !hasType(last, 'trailer')) throw truncated();
  return { version, trailer: last };
}

function parse(bytes: Uint8Array, number: number): Line {
  let value: unknown;
  try {
    value = JSON.parse(utf8.decode(bytes));
  } catch {
    throw number === 1 ? foreign() : damaged(number, 'is not valid JSON');
  }
  if (number === 1) requireFormat(value);
  const parsed = exportLine.safeParse(value);
  if (parsed.success) return parsed.data;
  const [issue] = parsed.error.issues;
  const field = issue?.path.join('.');
  throw damaged(number, field ? `has a malformed ${field}` : 'has an invalid format');
}

function requireFormat(value: unknown): void {
  if (typeof value !== 'object' || value === null) throw foreign();
  const { format, version } = value as { format?: unknown; version?: unknown };
  if (format !== formatName) throw foreign();
  if (typeof version === 'number' && version > formatVersion) {
    throw new TransferError(
      'NEWER',
      `was created by a newer version of Holdfast (export format ${version}). Use that version or a later one.`,
    );
  }
}

function checkTrailer(found: Trailer, actual: Trailer): void {
  if (found.sha256 !== actual.sha256) {
    throw new TransferError('DAMAGED', 'is damaged: its checksum does not match its content');
  }
  if (JSON.stringify(found) !== JSON.stringify(actual)) {
    throw new TransferError('DAMAGED', 'is damaged: its content does not match the totals in its last line');
  }
}

function foreign(): TransferError {
  return new TransferError('FOREIGN', 'is not a Holdfast export');
}
