import { FolderTarget } from '../../data/repository/folder-target.js';
import { chooseSnapshot, listSnapshots } from '../../data/repository/list-snapshots.js';
import { readLocalKey } from '../../data/repository/local-key.js';
import type { SnapshotInfo } from '../../data/repository/manifest.js';
import { readSnapshot } from '../../data/repository/read-snapshot.js';
import { RepositoryError } from '../../data/repository/repository-error.js';
import { snapshotBefore } from '../../data/repository/series.js';
import type { Target } from '../../data/repository/target.js';
import { TransferError } from '../../data/store-io/transfer-error.js';
import { withPeriod } from '../../platform/text/with-period.js';
import type { EarlierBackup } from '../../operations/backup/restore-data.js';
import { CliError, exitStatus } from '../errors/cli-error.js';
import { openBackupFile, readIdentities, requireKey, type BackupFileOptions } from './backup-file.js';
import { findRepository, type LocationOptions } from './backup-location.js';

export type SourceOptions = LocationOptions & {
  readonly identity?: readonly string[];
  readonly snapshot?: string;
};

type Reading = Omit<BackupFileOptions, 'identities'> & { readonly onWarning: (warning: string) => void };

export type BackupSource = {
  /** Reads the plain text from its start. */
  readonly open: () => AsyncIterable<Uint8Array>;
  /** Whether the snapshots of a repository can be decrypted. */
  readonly hasKey?: boolean;
  /** Undefined for a file. */
  readonly repository?: { readonly target: Target; readonly snapshot: SnapshotInfo };
  /** What the same command may have chosen before, newest first. */
  readonly listEarlier?: (() => Promise<readonly EarlierBackup[]>) | undefined;
};

/** Opens a file, a pipe, or a snapshot in a folder or bucket for `use`. Throws CliError or RepositoryError. */
export async function withBackupSource<T>(
  source: string,
  options: SourceOptions & Reading,
  use: (opened: BackupSource) => Promise<T>,
): Promise<T> {
  const { identity = [], signal } = options;
  if (source === '-' && identity.includes('-'))
    throw new CliError(
      exitStatus.usage,
      'standard input can be used for the backup or the key, but not both',
    );
  const target = await findRepository(source, options, signal);
  if (!target && options.snapshot !== undefined)
    throw new CliError(
      exitStatus.usage,
      '--snapshot only works with a folder or bucket that contains scheduled backups',
    );
  const identities = await readIdentities(identity, signal);
  if (target instanceof FolderTarget) identities.push(...(await readLocalKey(target)));
  if (target) return withSnapshot(target, identities, options, use);
  const file = await openBackupFile(source, { ...options, identities });
  try {
    return await use(file);
  } finally {
    await file.close();
  }
}

async function withSnapshot<T>(
  target: Target,
  identities: readonly string[],
  { snapshot: wanted, signal, onWarning, onProgress }: SourceOptions & Reading,
  use: (opened: BackupSource) => Promise<T>,
): Promise<T> {
  const { snapshot, warning } = await chooseSnapshot(target, wanted);
  if (warning !== undefined) onWarning(warning);
  async function* read({ name, bytes }: SnapshotInfo): AsyncGenerator<Uint8Array> {
    requireKey(identities);
    let done = 0;
    for await (const chunk of readSnapshot(target, name, identities)) {
      signal.throwIfAborted();
      done += chunk.length;
      // An estimate: the stream is in base64, and stored rows are compressed.
      onProgress(Math.min((done * 0.75) / bytes, 0.99));
      yield chunk;
    }
  }
  const listOthers = async (): Promise<EarlierBackup[]> =>
    (await listSnapshots(target)).snapshots
      .filter(({ name }) => name !== snapshot.name)
      .map((one) => ({ name: one.name, time: one.time, open: () => read(one) }))
      .reverse();
  try {
    const listEarlier = wanted === undefined ? listOthers : undefined;
    return await use({
      open: () => read(snapshot),
      repository: { target, snapshot },
      hasKey: identities.length > 0,
      listEarlier,
    });
  } catch (cause) {
    if (!isDamage(cause)) throw cause;
    const { snapshots } = await listSnapshots(target).catch(() => ({ snapshots: [] }));
    const older = snapshotBefore(snapshots, snapshot);
    const subject = cause instanceof TransferError ? `snapshot ${snapshot.name} ` : '';
    const advice = older ? ` Try an older snapshot with --snapshot ${older.name}` : '';
    throw new CliError(exitStatus.refused, `${subject}${withPeriod(cause.message)}${advice}`, { cause });
  }
}

function isDamage(error: unknown): error is RepositoryError | TransferError {
  const isKnown = error instanceof RepositoryError || error instanceof TransferError;
  return isKnown && ['DAMAGED', 'SWAPPED', 'TRUNCATED', 'MISSING', 'MISMATCH'].includes(error.code);
}
