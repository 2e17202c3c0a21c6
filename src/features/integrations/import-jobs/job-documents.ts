// The choices and the report of a job, each of which can be larger than a row.
import { promisify } from 'node:util';
import { deflateRaw, inflateRaw } from 'node:zlib';
import type { Transaction } from '../../../chat/store-access/transaction.js';
import type { RowOf } from '../../../chat/tables/table.js';
import type { ImportChoices, ImportJobReport } from '../../../model/importing/import-job.js';
import { importJobTables, type DocumentName } from './tables.js';

const { jobDocument } = importJobTables;

const pieceBytes = 60_000;
/** They fit into one commit. */
const maxPieces = 15;

type Documents = { readonly choices: ImportChoices; readonly report: ImportJobReport };

/** Undefined if the document is too large. */
export async function pack(document: Documents[DocumentName]): Promise<Buffer | undefined> {
  const bytes = await promisify(deflateRaw)(JSON.stringify(document));
  return bytes.length <= maxPieces * pieceBytes ? bytes : undefined;
}

/** Lists fewer conversations until the report fits. Undefined if the people alone are too many. */
export async function packReport(report: ImportJobReport): Promise<Buffer | undefined> {
  const { conversations, unlistedConversations } = report;
  const bytes = await pack(report);
  if (bytes || conversations.length === 0) return bytes;
  const listed = Math.floor(conversations.length / 2);
  return packReport({
    ...report,
    conversations: conversations.slice(0, listed),
    unlistedConversations: unlistedConversations + conversations.length - listed,
  });
}

/** Replaces a document. Without `bytes`, it deletes it. */
export function writeDocument(tx: Transaction, name: DocumentName, bytes?: Buffer): void {
  if (!bytes) return tx.delete(jobDocument.range(name));
  for (let piece = 0; piece < maxPieces; piece += 1) {
    const some = bytes.subarray(piece * pieceBytes, (piece + 1) * pieceBytes);
    if (some.length > 0) tx.put(jobDocument.at(name, piece), { bytes: some }, { erase: true });
    else tx.delete(jobDocument.at(name, piece));
  }
}

/** `rows`: of any documents, from one snapshot. */
export async function unpack<Name extends DocumentName>(
  rows: readonly RowOf<typeof jobDocument>[],
  name: Name,
): Promise<Documents[Name] | undefined> {
  const pieces = rows.filter(({ parts }) => parts[0] === name).map(({ record }) => record.bytes);
  if (pieces.length === 0) return undefined;
  return JSON.parse((await promisify(inflateRaw)(Buffer.concat(pieces))).toString()) as Documents[Name];
}
