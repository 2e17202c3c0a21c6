import type { Core } from '../../../chat/chat-host.js';
import { read, readRow } from '../../../chat/store-access/read-rows.js';
import { tryTransact } from '../../../chat/store-access/transaction.js';
import type { RowOf } from '../../../chat/tables/table.js';
import type { Background } from '../../../chat/tasks/background.js';
import { noImportChoices } from '../../../model/importing/import-job.js';
import type { Importer, ImporterOutcome } from '../../../model/importing/importer.js';
import { Job } from '../../../platform/jobs/job.js';
import { errorMessage } from '../../../platform/text/error-message.js';
import type { ChangeBatch } from '../../../storage/kv/store.js';
import type { ImportStore } from '../imports/import-store.js';
import type { ExportFolder } from './export-folder.js';
import { packReport, unpack, writeDocument } from './job-documents.js';
import { actorOf, failed, inState, isWorking, jobTimes, viewOf } from './job-state.js';
import { importJobTables, type JobRecord } from './tables.js';

const { job, jobDocument } = importJobTables;

/** Milliseconds between two looks at the job: while the importer runs here, and on a node without an export. */
const progressInterval = 1_000;
const idleInterval = 3_600_000;

type JobRow = RowOf<typeof job>;

/** The importer's work on one request. */
type Run = Pick<JobRecord, 'file' | 'run'> & {
  readonly stop: AbortController;
  progress: Pick<JobRecord, 'step' | 'percent'>;
  /** Kept until it is stored. */
  outcome?: ImporterOutcome;
};

/**
 * Does what the job's row asks of the node that has the export: runs the importer, records its progress, and deletes the
 * export when it is no longer needed. It keeps nothing else, so it goes on after a restart.
 */
export class JobRunner implements Background {
  readonly ignoresMessages = true;
  private readonly loop: Job;
  private current: Run | undefined;
  private ended: Promise<unknown> = Promise.resolve();
  private hasExport = false;
  /** As last read. */
  private record: JobRecord | undefined;

  constructor(
    private readonly parts: Pick<Core, 'context' | 'service'> & { readonly imports: ImportStore },
    private readonly folder: ExportFolder,
    private readonly importer: Importer,
  ) {
    const { jobObserver, logger } = parts.context;
    this.loop = new Job({
      name: 'import_job',
      observer: jobObserver,
      run: async () => this.follow(),
      firstDelay: 0,
      interval: (failures) =>
        this.current ? progressInterval : this.hasExport || failures > 0 ? jobTimes.heartbeat : idleInterval,
      onError: (err, failures) => {
        if (failures === 1 && this.hasExport) logger.warn({ err }, 'the import job could not be updated');
      },
    });
  }

  /** Whether an import on any node has stopped halfway, and waits for an owner. */
  get isUnfinished(): boolean {
    const view = this.record && viewOf(this.record, this.parts.context.now());
    return view?.started === true && (view.state === 'failed' || view.state === 'interrupted');
  }

  start(): void {
    this.loop.start();
  }

  take(batch: ChangeBatch | undefined): void {
    if (!batch || batch.changes.some(({ key }) => job.has(key))) this.loop.wake();
  }

  async close(): Promise<void> {
    await this.loop.close();
    this.stop();
    await this.ended;
  }

  private async follow(): Promise<void> {
    const { store, now } = this.parts.context;
    // Listed first: a file is created only after the row names it.
    const names = await this.folder.names();
    const row = await readRow(store, job.at(), { signal: this.loop.signal });
    const record = row?.record;
    this.record = record;
    const isHere = record !== undefined && names.includes(record.file);
    const { current } = this;
    if (
      current &&
      !(isHere && isWorking(record) && record.file === current.file && record.run === current.run)
    )
      this.stop();
    this.hasExport = isHere;
    for (const name of names) if (name !== record?.file) await this.folder.remove(name);
    if (!row) return;
    if (isHere) await (isWorking(row.record) ? this.work(row) : this.wait(row));
    else if (now() - Math.max(row.record.changeTime, row.record.seenTime) > jobTimes.report)
      await tryTransact(store, (tx) => {
        tx.check(row, row);
        tx.delete(row);
        tx.delete(jobDocument.range());
        tx.useReserve();
      });
  }

  private async wait(row: JobRow): Promise<void> {
    const { record } = row;
    const now = this.parts.context.now();
    if (now - record.changeTime > jobTimes.file) await this.write(row, failed(record, 'expired', '', now));
    // An upload shows its own signs of life.
    else if (record.state !== 'uploading' && Math.abs(now - record.seenTime) >= jobTimes.heartbeat)
      await this.write(row, record);
  }

  private async work(row: JobRow): Promise<void> {
    const run = this.current ?? (await this.begin(row));
    if (!run) return;
    // The sorted messages of a small archive can be very large.
    if (!run.outcome && !(await this.folder.hasRoom(0))) {
      run.outcome = { failure: 'disk', detail: "The server's disk is almost full." };
      run.stop.abort();
    }
    if (run.outcome) return this.finish(run, run.outcome);
    const { step, percent, seenTime } = row.record;
    const hasMoved = run.progress.step !== step || run.progress.percent !== percent;
    const age = Math.abs(this.parts.context.now() - seenTime);
    if (age >= (hasMoved ? progressInterval : jobTimes.heartbeat))
      await this.write(row, { ...row.record, ...run.progress });
  }

  /** Undefined if the job has changed meanwhile. */
  private async begin({ record }: JobRow): Promise<Run | undefined> {
    const { context, imports } = this.parts;
    const [again, pieces] = await read(context.store, [job.at(), jobDocument.range('choices')]);
    if (again?.record.file !== record.file || again.record.run !== record.run) return undefined;
    const task = {
      path: this.folder.pathOf(record.file),
      choices: (await unpack(pieces, 'choices')) ?? noImportChoices,
      dryRun: record.state === 'previewing',
    };
    const stop = new AbortController();
    const run: Run = { file: record.file, run: record.run, stop, progress: { step: 'reading', percent: 0 } };
    this.current = run;
    const outcome = this.importer(task, {
      target: imports.as(actorOf(record)),
      signal: stop.signal,
      onProgress: (step, part) => {
        run.progress = { step, percent: Math.min(100, Math.floor(part * 100)) || 0 };
      },
    }).catch((error: unknown) => ({ failure: 'internal' as const, detail: errorMessage(error) }));
    const noted = outcome.then((result) => {
      run.outcome ??= result;
      this.loop.wake();
    });
    this.ended = Promise.all([this.ended, noted]);
    return run;
  }

  private async finish(run: Run, outcome: ImporterOutcome): Promise<void> {
    const bytes = 'report' in outcome ? await packReport(outcome.report) : undefined;
    const record = await this.parts.service.change({
      reads: [job.at()],
      apply: (tx, [row]) => {
        const old = row?.record;
        if (old?.file !== run.file || old.run !== run.run || !isWorking(old)) return undefined;
        let next: JobRecord;
        if ('failure' in outcome) next = failed(old, outcome.failure, outcome.detail, tx.now);
        else if (!bytes) next = failed(old, 'memory', 'The export has too many people.', tx.now);
        else {
          writeDocument(tx, 'report', bytes);
          const state = outcome.report.dryRun ? 'ready' : 'done';
          next = { ...inState(old, state, tx.now), reportVersion: old.reportVersion + 1 };
        }
        if (old.state === 'importing' && next.state !== 'ready') {
          const action = next.state === 'done' ? 'import.finish' : 'import.fail';
          tx.log(actorOf(old), { action, before: old.fileName });
        }
        tx.put(job.at(), { ...next, seenTime: tx.now });
        return next;
      },
    });
    if (record?.state === 'failed')
      this.parts.context.logger.warn(
        { failure: record.failure, detail: record.failureDetail },
        'an import failed',
      );
    this.stop();
  }

  /** A sign of life. If the row has changed, the next look decides again. */
  private async write(row: JobRow, record: JobRecord): Promise<void> {
    const { store, now } = this.parts.context;
    await tryTransact(
      store,
      (tx) => {
        tx.replace(row, { ...record, seenTime: now() });
        tx.useReserve();
      },
      { signal: this.loop.signal },
    );
  }

  private stop(): void {
    this.current?.stop.abort();
    this.current = undefined;
  }
}
