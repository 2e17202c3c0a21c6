import { setImmediate } from 'node:timers/promises';
import { isoTime } from '../../chat/context/iso-time.js';
import { tables } from '../../chat/tables/tables.js';
import { importUnfinished } from '../../chat/store-access/import-state.js';
import { readRow } from '../../chat/store-access/read-rows.js';
import { readRewind } from '../../chat/store-access/rewind.js';
import { readSchema } from '../../chat/store-access/schema.js';
import type { BlobStore } from '../../storage/blobs/blob-store.js';
import { noBlobs } from '../../storage/blobs/no-blobs.js';
import type { Moment } from '../../storage/kv/moment.js';
import { backupFormat, backupVersion, type BackupHeader } from '../backup/backup-line.js';
import { orHistoryLost } from '../store-io/history-lost.js';
import { MissingContent } from '../store-io/missing-content.js';
import { MomentReader } from '../store-io/moment-reader.js';
import { withRetries, type Wait } from '../store-io/retry.js';
import { TransferError } from '../store-io/transfer-error.js';
import { recipientProblem } from './age-keys.js';
import { readFingerprinter } from './backup-secret.js';
import { manifestPath, newSnapshotName, objectPath, parseObjectPath, seriesOf } from './layout.js';
import { listSnapshots } from './list-snapshots.js';
import { encodeManifest, hashOfObjects, type Manifest, type SnapshotInfo } from './manifest.js';
import { ObjectWriter, putVerified, type WriteTotals } from './object-writer.js';
import { RepositoryError } from './repository-error.js';
import { findReusable } from './reusable-objects.js';
import {
  finishRun,
  isLive,
  listMarkers,
  liveRuns,
  markerPath,
  putMarker,
  superseded,
  type Run,
} from './run-marker.js';
import { inSeries } from './series.js';
import type { Target } from './target.js';
import { TaskPool } from './task-pool.js';
import { Watermark } from './watermark.js';
import { writeRows } from './write-rows.js';

export type SnapshotOptions = {
  readonly target: Target;
  /** Public keys of age. Each of them can read the whole snapshot. */
  readonly recipients: readonly string[];
  /** Where files and packs are. */
  readonly contents: Pick<BlobStore, 'read'> | undefined;
  /** Version of this program. */
  readonly program: string;
  readonly now: () => number;
  readonly wait: Wait;
  readonly signal?: AbortSignal | undefined;
  /** Called with the number of entries read since the last call. */
  readonly onEntries?: ((count: number) => void) | undefined;
  /** Awaited for each page of rows and each 256 KiB, by several transfers at once. Default: yields to the event loop. */
  readonly pace?: (() => Promise<void>) | undefined;
  /** See `ReuseOptions`. */
  readonly reverifyBytes?: number;
};

export type WrittenSnapshot = Readonly<WriteTotals> & {
  readonly snapshot: SnapshotInfo;
  /** What is lost, and in no earlier snapshot whose objects can be reused. */
  readonly missing: MissingContent;
};

/** `earlier`: the snapshots of the series, newest first. */
type Plan = {
  readonly run: Run;
  readonly time: number;
  readonly revision: number;
  readonly earlier: readonly SnapshotInfo[];
};

const pageSize = 500;
/** Characters of a recipient in a manifest. */
const hintLength = 14;

/**
 * Adds a snapshot with the data that `writeBackup` writes. After a failure, `rotate` frees what was written. Throws
 * RepositoryError, or the errors of `writeBackup`.
 */
export async function writeSnapshot(moment: Moment, options: SnapshotOptions): Promise<WrittenSnapshot> {
  const { target, recipients } = options;
  const problem = recipients.map(recipientProblem).find((found) => found !== undefined);
  if (problem !== undefined) throw new RepositoryError('BAD_KEY', `a recipient ${problem}`);
  try {
    const plan = await planRun(moment, options);
    const { run } = plan;
    await putMarker(target, run, 'started');
    const { manifest, totals, missing } = await writeObjects(moment, plan, options).catch(
      async (error: unknown) => {
        throw await abandon(target, run, error).catch(() => error);
      },
    );
    const bytes = encodeManifest(manifest);
    await publish(target, run, bytes);
    await finishRun(target, run);
    return {
      ...totals,
      writtenBytes: totals.writtenBytes + bytes.length,
      snapshot: manifest.snapshot,
      missing,
    };
  } catch (cause) {
    throw orHistoryLost(cause);
  }
}

async function planRun(moment: Moment, { target, now, wait }: SnapshotOptions): Promise<Plan> {
  const time = Math.floor(now());
  const reader = new MomentReader(moment, wait, pageSize);
  if (await importUnfinished(reader))
    throw new TransferError('UNFINISHED', 'an earlier import or restore has not finished. Finish it first.');
  const { revision } = await reader.read([]);
  const incarnation = await readRow(reader, tables.incarnation.at());
  const series = seriesOf(incarnation?.record.id ?? '');
  const markers = (await listMarkers(target)).filter((marker) => marker.series === series);
  const earlier = inSeries((await listSnapshots(target)).snapshots, series);
  // The revision alone does not tell: it falls when a data folder is put back from a copy.
  if (earlier.some((one) => one.revision > revision && one.time > time && one.time <= now()))
    throw superseded();
  const sequence = [...markers, ...earlier].reduce((max, one) => Math.max(max, one.sequence), 0) + 1;
  return { run: { series, sequence, name: newSnapshotName(time) }, time, revision, earlier };
}

async function writeObjects(
  moment: Moment,
  { run, time, revision, earlier }: Plan,
  options: SnapshotOptions,
): Promise<{ readonly manifest: Manifest; readonly totals: WriteTotals; readonly missing: MissingContent }> {
  const { target, recipients, contents = noBlobs, program, wait, signal, onEntries, reverifyBytes } = options;
  const pace = async (): Promise<void> => {
    await (options.pace?.() ?? setImmediate());
    signal?.throwIfAborted();
  };
  const reader = new MomentReader(moment, wait, pageSize);
  const header: BackupHeader = {
    format: backupFormat,
    version: backupVersion,
    schema: await readSchema(reader),
    program,
    backup_time: isoTime(time),
    revision,
  };
  const { generation = 0, keptUntil = 0 } = (await readRewind(reader)) ?? {};
  const fingerprint = await readFingerprinter(reader, recipients);
  const scope = fingerprint('scope', new Uint8Array());
  const candidates = earlier.filter(({ next }) => next.scope === scope);
  const watermark = await withRetries(wait, () =>
    Watermark.at(moment, revision, candidates[0]?.next.watermark),
  );
  const reusable = await findReusable(target, candidates, { pace, reverifyBytes });
  const writer = new ObjectWriter({ target, run, recipients, reusable, pace });
  const missing = new MissingContent();
  const counts = await writeRows({
    reader,
    contents,
    watermark,
    fingerprint,
    writer,
    missing,
    wait,
    pace,
    onEntries,
  });

  const root = Buffer.from(
    `${JSON.stringify({ name: run.name, header, sha256: hashOfObjects(writer.objects()) })}\n`,
  );
  const load = (): Promise<Buffer[]> => Promise.resolve([root]);
  await TaskPool.run((pool) =>
    writer.add(pool, { kind: 'root', fingerprint: fingerprint('root', root), size: root.length, load }),
  );
  const objects = writer.objects();
  const snapshot: SnapshotInfo = {
    ...run,
    time,
    since: earlier[0]?.since ?? time,
    origin: earlier[0]?.origin ?? { accounts: counts.accounts, messages: counts.messages, keptUntil },
    generation,
    revision,
    program,
    recipients: recipients.map((recipient) => recipient.slice(0, hintLength)),
    counts,
    ...(missing.packs.length > 0 && { lostPacks: missing.packs.length }),
    objects: objects.length,
    bytes: objects.reduce((sum, { size }) => sum + size, 0),
    next: { scope, verified: reusable.verified, watermark: watermark.next() },
  };
  return { manifest: { snapshot, objects }, totals: writer.totals, missing };
}

/** Cleans up after a run that failed before its manifest. Returns the error to report. */
async function abandon(target: Target, run: Run, error: unknown): Promise<unknown> {
  const live = liveRuns(await listMarkers(target));
  await target.remove(markerPath(run, 'started'));
  if (!live.some(({ name }) => name === run.name)) return superseded();
  if (!(error instanceof RepositoryError) || error.code !== 'TARGET') return error;
  // What killed runs have left may fill the target. A rotation can free it once they are cancelled, which needs space.
  for await (const { name } of target.list(`objects/${run.series}`)) {
    const found = parseObjectPath(name);
    if (found && name === objectPath(run.series, run.name, found.fingerprint)) await target.remove(name);
  }
  for (const other of live)
    if (other.series === run.series && other.sequence < run.sequence)
      await putMarker(target, other, 'cancelled');
  return error;
}

/** After a failure the marker stays: a write of unknown outcome can still arrive, and then needs its objects. */
async function publish(target: Target, run: Run, manifest: Buffer): Promise<void> {
  const path = manifestPath(run.name);
  if (!(await isLive(target, run))) throw superseded();
  try {
    await putVerified(target, path, manifest);
    if (!(await isLive(target, run))) throw superseded();
  } catch (error) {
    await target.remove(path).catch(() => undefined);
    throw (await isLive(target, run).catch(() => true)) ? error : superseded();
  }
}
