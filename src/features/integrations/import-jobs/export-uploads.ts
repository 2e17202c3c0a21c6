import type { FileHandle } from 'node:fs/promises';
import type { Core } from '../../../chat/chat-host.js';
import { ChatError, isRefusal } from '../../../chat/errors/chat-error.js';
import type { ServiceTransaction } from '../../../chat/service/service-transaction.js';
import { Staff, type Actor } from '../../../chat/service/staff.js';
import { read } from '../../../chat/store-access/read-rows.js';
import { tables } from '../../../chat/tables/tables.js';
import { StoreError } from '../../../storage/kv/store-error.js';
import { fingerprintOf, type ExportFolder } from './export-folder.js';
import { requireJob } from './import-jobs.js';
import { toRun } from './job-state.js';
import { importJobReasons as reasons } from './reasons.js';
import { importJobTables, type JobRecord } from './tables.js';

const { job } = importJobTables;

/** Milliseconds between two records of an upload's progress. */
const progressInterval = 1_000;

export type ExportUpload = { readonly id: string; readonly offset: number };

/** Receives a job's export, and makes this node the one that has it. */
export class ExportUploads {
  constructor(
    private readonly core: Pick<Core, 'context' | 'service'>,
    /** Undefined: this chat has no disk. */
    private readonly folder: ExportFolder | undefined,
    private readonly node: string,
  ) {}

  /** Writes the chunks from `offset` on. With the last byte, the preview begins, or an interrupted import goes on. */
  async receive(
    actor: Actor,
    { id, offset }: ExportUpload,
    chunks: AsyncIterable<Uint8Array>,
  ): Promise<void> {
    const { folder } = this;
    if (!folder) throw new ChatError('METHOD_UNKNOWN');
    const { store, elapsed } = this.core.context;
    const [staff, row] = await read(store, [tables.staff.at(), job.at()]);
    new Staff(staff?.record).requireOwner(actor);
    const record = row?.record;
    requireJob(record, id);
    if (record.state === 'canceled') throw new ChatError(reasons.IMPORT_JOB_NOT_FOUND);
    // The response to an earlier attempt was lost.
    if (record.state !== 'uploading') return;
    const { name, file } = await this.open(folder, actor, record, offset);
    const update = async (next: (old: JobRecord, tx: ServiceTransaction) => JobRecord) =>
      this.update(actor, id, (old, tx) => {
        if (old.file !== name) throw new ChatError(reasons.IMPORT_UPLOAD_LOST);
        return next(old, tx);
      });
    try {
      let [receivedBytes, recorded] = [offset, elapsed()];
      const report = async () => update((old) => ({ ...old, receivedBytes }));
      for await (const chunk of chunks) {
        if (receivedBytes + chunk.length > record.size) throw new ChatError('REQUEST_MALFORMED');
        await writeAll(file, chunk, receivedBytes).catch(explainFullDisk);
        receivedBytes += chunk.length;
        if (elapsed() - recorded < progressInterval) continue;
        if (!(await folder.hasRoom(record.size - receivedBytes)))
          throw new ChatError(reasons.IMPORT_NO_SPACE);
        // This also ends the upload of a job that was canceled. An election doesn't end it.
        await report().catch((error: unknown) => {
          if (!(error instanceof StoreError)) throw error;
        });
        recorded = elapsed();
      }
      if (receivedBytes < record.size) return await report();
      await file.sync().catch(explainFullDisk);
      const fingerprint = await fingerprintOf(file, record.size);
      await update((old, tx) => {
        const goesOn = old.continues && old.fingerprint === fingerprint;
        if (goesOn) tx.log(actor, { action: 'import.start', before: old.fileName });
        return { ...toRun(old, actor, !goesOn, tx.now), receivedBytes, fingerprint, continues: false };
      });
    } catch (error) {
      if (isRefusal(error, reasons.IMPORT_NO_SPACE)) await folder.remove(name);
      throw error;
    } finally {
      await file.close();
    }
  }

  private async open(
    folder: ExportFolder,
    actor: Actor,
    { id, size, file: earlier }: JobRecord,
    offset: number,
  ): Promise<{ readonly name: string; readonly file: FileHandle }> {
    if (offset > 0) {
      const file = earlier === '' ? undefined : await folder.reopen(earlier, offset);
      if (!file) throw new ChatError(reasons.IMPORT_UPLOAD_LOST);
      return { name: earlier, file };
    }
    const name = Buffer.from(this.core.context.random(16)).toString('hex');
    // The record comes first, because a file that it doesn't name is deleted.
    await this.update(actor, id, (old) => ({ ...old, file: name, node: this.node, receivedBytes: 0 }));
    for (const other of await folder.names()) if (other !== name) await folder.remove(other);
    if (!(await folder.hasRoom(size))) throw new ChatError(reasons.IMPORT_NO_SPACE);
    return { name, file: await folder.create(name).catch(explainFullDisk) };
  }

  private async update(
    actor: Actor,
    id: string,
    next: (old: JobRecord, tx: ServiceTransaction) => JobRecord,
  ): Promise<void> {
    await this.core.service.change({
      reads: [job.at()],
      apply: (tx, [row]) => {
        tx.staff.requireOwner(actor);
        const old = row?.record;
        requireJob(old, id);
        if (old.state !== 'uploading') throw new ChatError(reasons.IMPORT_JOB_NOT_FOUND);
        tx.put(job.at(), { ...next(old, tx), seenTime: tx.now, changeTime: tx.now });
      },
    });
  }
}

async function writeAll(file: FileHandle, chunk: Uint8Array, position: number): Promise<void> {
  for (let done = 0; done < chunk.length;)
    done += (await file.write(chunk, done, chunk.length - done, position + done)).bytesWritten;
}

function explainFullDisk(cause: unknown): never {
  const { code } = cause as NodeJS.ErrnoException;
  throw code === 'ENOSPC' || code === 'EDQUOT' ? new ChatError(reasons.IMPORT_NO_SPACE, { cause }) : cause;
}
