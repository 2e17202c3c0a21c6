import { createHash } from 'node:crypto';
import type { Core } from '../../../chat/chat-host.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import type { ServiceTransaction } from '../../../chat/service/service-transaction.js';
import { Staff, type Actor } from '../../../chat/service/staff.js';
import { read } from '../../../chat/store-access/read-rows.js';
import { tables } from '../../../chat/tables/tables.js';
import {
  noImportChoices,
  type ImportChoices,
  type ImportJob,
  type ImportJobReport,
} from '../../../model/importing/import-job.js';
import { pack, unpack, writeDocument } from './job-documents.js';
import { actorFields, inState, toRun, viewOf } from './job-state.js';
import { importJobReasons as reasons } from './reasons.js';
import { importJobTables, type JobRecord } from './tables.js';

const { job, jobDocument } = importJobTables;

/** Mattermost's exports contain every attached file. */
export const maxExportBytes = 50 * 1_024 ** 3;
const maxFileName = 200;

/**
 * The owners' requests about the import that the server runs. They only change the job's rows, so any node can take them
 * (docs/development/design/backups.md#importing-in-the-browser). All throw ADMINISTRATORS_ONLY or SERVICE_OWNERS_ONLY.
 */
export class ImportJobs {
  constructor(private readonly core: Pick<Core, 'context' | 'service'>) {}

  async get(actor: Actor): Promise<ImportJob | undefined> {
    const { store, now } = this.core.context;
    const [staff, row] = await read(store, [tables.staff.at(), job.at()]);
    new Staff(staff?.record).requireOwner(actor);
    return row && viewOf(row.record, now());
  }

  async report(
    actor: Actor,
    id: string,
  ): Promise<{ readonly report: ImportJobReport | undefined; readonly choices: ImportChoices }> {
    const queries = [tables.staff.at(), job.at(), jobDocument.range()] as const;
    const [staff, row, pieces] = await read(this.core.context.store, queries);
    new Staff(staff?.record).requireOwner(actor);
    requireJob(row?.record, id);
    return {
      report: await unpack(pieces, 'report'),
      choices: (await unpack(pieces, 'choices')) ?? noImportChoices,
    };
  }

  async create(actor: Actor, request: Pick<ImportJob, 'id' | 'fileName' | 'size'>): Promise<ImportJob> {
    const { id, size } = request;
    const fileName = request.fileName
      .replace(/[\p{Cc}\p{Bidi_C}]/gu, '')
      .slice(0, maxFileName)
      .toWellFormed();
    return this.change(actor, (tx, old) => {
      if (!/^[\w-]{1,64}$/.test(id)) throw new ChatError('REQUEST_MALFORMED');
      if (size === 0) throw new ChatError(reasons.IMPORT_FILE_EMPTY);
      if (size > maxExportBytes) throw new ChatError(reasons.IMPORT_FILE_TOO_LARGE);
      if (old?.id === id) return old;
      requireIdle(old, tx.now);
      const same = old?.size === size && old.state !== 'done' ? old : undefined;
      if (old) writeDocument(tx, 'report');
      if (old && !same) writeDocument(tx, 'choices');
      tx.log(actor, { action: 'import.upload', before: fileName });
      return {
        id,
        fileName,
        size,
        ...actorFields(actor),
        state: 'uploading',
        receivedBytes: 0,
        file: '',
        node: '',
        run: 0,
        reportVersion: 0,
        step: '',
        percent: 0,
        failure: '',
        failureDetail: '',
        createTime: tx.now,
        changeTime: tx.now,
        seenTime: tx.now,
        fingerprint: same?.fingerprint ?? '',
        choicesMark: same?.choicesMark ?? '',
        started: same ? viewOf(same, tx.now).started : false,
        continues: same?.state === 'importing' || (same?.state === 'uploading' && same.continues),
      };
    });
  }

  /** Starts the import, or a new preview. */
  async run(actor: Actor, id: string, choices: ImportChoices, dryRun: boolean): Promise<ImportJob> {
    const bytes = await pack({ ...choices, source: choices.source.toLowerCase() });
    return this.change(actor, (tx, old) => {
      requireJob(old, id);
      if (!bytes) throw new ChatError('REQUEST_TOO_LARGE');
      if (!/^[\w.-]{0,32}$/.test(choices.source)) throw new ChatError(reasons.IMPORT_SOURCE_INVALID);
      const choicesMark = createHash('sha256').update(bytes).digest('base64url');
      const isRepeat = !dryRun && choicesMark === old.choicesMark;
      if (isRepeat && (old.state === 'importing' || old.state === 'done')) return old;
      requireIdle(old, tx.now);
      if (!viewOf(old, tx.now).hasFile) throw new ChatError(reasons.IMPORT_UPLOAD_LOST);
      writeDocument(tx, 'choices', bytes);
      if (!dryRun) tx.log(actor, { action: 'import.start', before: old.fileName });
      return { ...toRun(old, actor, dryRun, tx.now), choicesMark };
    });
  }

  async cancel(actor: Actor, id: string): Promise<ImportJob> {
    return this.change(actor, (tx, old) => {
      requireJob(old, id);
      if (old.state === 'done' || old.state === 'canceled') return old;
      tx.log(actor, { action: 'import.cancel', before: old.fileName });
      return inState(old, 'canceled', tx.now);
    });
  }

  async delete(actor: Actor, id: string): Promise<void> {
    await this.core.service.change({
      reads: [job.at()],
      apply: (tx, [row]) => {
        tx.staff.requireOwner(actor);
        if (row?.record.id !== id) return;
        requireIdle(row.record, tx.now);
        tx.delete(row);
        tx.delete(jobDocument.range());
      },
    });
  }

  private async change(
    actor: Actor,
    next: (tx: ServiceTransaction, old: JobRecord | undefined) => JobRecord,
  ): Promise<ImportJob> {
    return this.core.service.change({
      reads: [job.at()],
      apply: (tx, [row]) => {
        tx.staff.requireOwner(actor);
        const old = row?.record;
        const record = next(tx, old);
        if (record !== old) tx.put(job.at(), record);
        return viewOf(record, tx.now);
      },
    });
  }
}

export function requireJob(record: JobRecord | undefined, id: string): asserts record is JobRecord {
  if (record?.id !== id) throw new ChatError(reasons.IMPORT_JOB_NOT_FOUND);
}

function requireIdle(record: JobRecord | undefined, now: number): void {
  if (record && viewOf(record, now).state === 'importing') throw new ChatError(reasons.IMPORT_JOB_BUSY);
}
