import type { RandomBytes } from '../../../chat/context/ids.js';
import { allowPacking } from '../../../chat/packs/packable-import.js';
import { readRow } from '../../../chat/store-access/read-rows.js';
import { tables } from '../../../chat/tables/tables.js';
import type { BlobStore } from '../../../storage/blobs/blob-store.js';
import type { Store } from '../../../storage/kv/store.js';
import { fillStore, type FillOutcome, type Filling } from '../../store-io/fill-store.js';
import { IdempotentWriter } from '../../store-io/idempotent-writer.js';
import { inOrder } from '../../store-io/in-order.js';
import { withRetries, type Wait } from '../../store-io/retry.js';
import { TransferError } from '../../store-io/transfer-error.js';
import { hasType } from '../../../export-format/export-line.js';
import { deletionTask } from './import-account.js';
import { ImportPlan, type Operation } from './import-plan.js';
import { readExport, type CheckedExport } from './read-export.js';

export type ImportOptions = {
  /** Opens the file at its start. */
  readonly open: () => AsyncIterable<Uint8Array>;
  /** The result of `checkExport` for the same file. */
  readonly checked: CheckedExport;
  /** Takes the content of files. Default: it is left out. */
  readonly contents?: Pick<BlobStore, 'put'> | undefined;
  readonly random: RandomBytes;
  readonly wait: Wait;
  /** See `Filling`. */
  readonly prepare?: Filling['prepare'];
  /** Stops the import between two commits. Another run can resume it. */
  readonly signal?: AbortSignal;
  /** Maximum number of concurrent commits. Default: 64. */
  readonly width?: number;
  /** Number of lines from which a cluster packs old messages during the import. Default: 100,000. */
  readonly large?: number;
};

export type ImportOutcome = FillOutcome;

/**
 * Imports an export into an empty store, or resumes an interrupted import of the same file. Until it is
 * complete, a marker in the store keeps servers from using it. If it throws NOT_EMPTY or OTHER_IMPORT,
 * nothing was changed. After CONFLICT, DAMAGED or StoreError, the import is unfinished.
 */
export async function importStore(store: Store, options: ImportOptions): Promise<ImportOutcome> {
  const { checked, random, wait, prepare } = options;
  const { sha256, lines } = checked.trailer;
  const filling = { noun: 'import' as const, sha256, lines, random, wait, prepare };
  return fillStore(store, filling, async (done, note) => {
    // Only version 1 deletes texts of messages that it has already stored.
    if (checked.version > 1 && lines >= (options.large ?? 100_000))
      await withRetries(wait, async () => allowPacking(store, sha256));
    await writeLines(store, done, note, options);
  });
}

async function writeLines(
  store: Store,
  done: number,
  note: (line: number) => Promise<void>,
  { open, checked, wait, contents, signal, width = 64 }: ImportOptions,
): Promise<void> {
  const plan = new ImportPlan(done, width);
  const writer = new IdempotentWriter(store, wait);
  const flush = async () => {
    signal?.throwIfAborted();
    const { operations, line } = plan.take();
    if (operations.length === 0) return;
    const outcomes = await Promise.allSettled(
      operations.map((operation) => carryOut(operation, store, writer, wait, contents)),
    );
    for (const outcome of outcomes) if (outcome.status === 'rejected') throw outcome.reason;
    await note(line);
  };
  let end: unknown;
  for await (const { line, number } of readExport(open())) {
    if (plan.needsAllBefore(line)) await flush();
    plan.add(line, number);
    if (plan.full) await flush();
    if (hasType(line, 'trailer')) end = line.sha256;
  }
  await flush();
  if (end !== checked.trailer.sha256) {
    throw new TransferError('DAMAGED', 'changed during the import. Start over with an empty server.');
  }
}

async function carryOut(
  operation: Operation,
  store: Store,
  writer: IdempotentWriter,
  wait: Wait,
  contents: ImportOptions['contents'],
): Promise<void> {
  if (operation.type === 'storePiece') {
    await contents?.put(operation.name, inOrder(operation.bytes));
    return;
  }
  if (operation.type === 'create') return writer.create(operation.entries);
  if (operation.type === 'deleteTexts') {
    return writer.deleteTexts(operation.conversationId, operation.seqs);
  }
  // The server completes the deletion at its next start.
  const { accountId } = operation;
  const profile = await withRetries(wait, () => readRow(store, tables.profile.at(accountId)));
  if (!profile) return;
  await writer.create([deletionTask(accountId, profile.record.username)]);
}
