import { isoTime } from '../../../chat/context/iso-time.js';
import type { Time } from '../../../chat/context/types.js';
import { PackFiles } from '../../../chat/packs/pack-files.js';
import { packTables } from '../../../chat/packs/pack-tables.js';
import { partitions } from '../../../chat/tables/partitions.js';
import { tables } from '../../../chat/tables/tables.js';
import { LegalHoldList } from '../../../chat/service/legal-hold-list.js';
import { importUnfinished } from '../../../chat/store-access/import-state.js';
import { readRow } from '../../../chat/store-access/read-rows.js';
import { readSchema } from '../../../chat/store-access/schema.js';
import type { BlobStore } from '../../../storage/blobs/blob-store.js';
import { noBlobs } from '../../../storage/blobs/no-blobs.js';
import type { Moment } from '../../../storage/kv/moment.js';
import { orHistoryLost } from '../../store-io/history-lost.js';
import { MomentReader } from '../../store-io/moment-reader.js';
import { orPackMissing } from '../../store-io/pack-content.js';
import type { Wait } from '../../store-io/retry.js';
import { TransferError } from '../../store-io/transfer-error.js';
import {
  formatName,
  formatVersion,
  previousFormatVersion,
  type Line,
} from '../../../export-format/export-line.js';
import { sections } from '../parts/all-parts.js';
import { exportAccounts } from './export-accounts.js';
import { exportConversations } from './export-conversations.js';
import { exportFiles } from './export-files.js';

/** Number of entries per read. 500 messages have at most 8 MB. */
const pageSize = 500;

export type ExportOptions = {
  readonly now: () => Time;
  readonly wait: Wait;
  /** Where the content of files is. Default: it is left out. */
  readonly contents?: Pick<BlobStore, 'read'> | undefined;
  /** Number of entries per read. Default and maximum: 500. */
  readonly pageSize?: number;
};

/**
 * Exports everything that a store contained at one moment, except sessions. Returns all lines but the last
 * one. Throws UNFINISHED, HISTORY_LOST, PACK_MISSING, FILES_UNREACHABLE, or StoreError.
 */
export async function* exportStore(
  moment: Pick<Moment, 'read'>,
  options: ExportOptions,
): AsyncGenerator<Line> {
  const packs = new PackFiles(options.contents ?? noBlobs);
  const reader = new MomentReader(moment, options.wait, options.pageSize ?? pageSize, packs);
  if (await importUnfinished(moment)) {
    throw new TransferError(
      'UNFINISHED',
      'an earlier import or restore was interrupted. Finish it first by running it again with the same file.',
    );
  }
  try {
    const ending = await endingGroups(reader);
    // During a hold, the previous release must be able to import the file.
    const version = (await readSchema(reader)) < formatVersion ? previousFormatVersion : formatVersion;
    yield { type: 'header', format: formatName, version, export_time: isoTime(options.now()) };
    yield* exportAccounts(reader);
    yield* exportConversations(reader, ending, await LegalHoldList.read(reader));
    yield* exportFiles(reader, options.contents);
    for (const section of sections) yield* section.read(reader);
  } catch (cause) {
    throw orPackMissing(orHistoryLost(cause));
  }
}

/**
 * Groups that are being deleted. A deletion is not counted if the person who requested it no longer owns the
 * group.
 */
async function endingGroups(reader: MomentReader): Promise<ReadonlySet<string>> {
  const ending = new Set<string>();
  for await (const { parts, record } of reader.rows(tables.task.range())) {
    const [id] = parts;
    const { kind, accountId, folded } = record;
    if (kind !== 'deleteGroup') continue;
    const member = (await readRow(reader, tables.member.at(id, folded)))?.record;
    const owns = member?.accountId === accountId && member.state === 'in' && member.role === 'owner';
    if (owns) ending.add(id);
  }
  return ending;
}

/** Approximate number of packed messages, which `estimateLines` does not count. */
export async function estimatePacked(moment: Pick<Moment, 'read'>): Promise<number> {
  return (await readRow(moment, packTables.totals.at()))?.record.messages ?? 0;
}

/** Approximate number of lines of an export, for showing progress. */
export async function estimateLines(moment: Pick<Moment, 'count'>): Promise<number> {
  const ranges = [tables.account.range(), partitions.user.all(), partitions.conversation.all()];
  const counts = await Promise.all(ranges.map((range) => moment.count(range)));
  return counts.reduce((sum, count) => sum + count, 0);
}
