import type { BackupCounts } from '../../../data/backup/backup-line.js';
import { checkBackup } from '../../../data/backup/read-backup.js';
import { listSnapshots } from '../../../data/repository/list-snapshots.js';
import { verifyDeep } from '../../../data/repository/verify-deep.js';
import { verifySnapshot } from '../../../data/repository/verify-snapshot.js';
import { CliError, exitStatus } from '../../errors/cli-error.js';
import { findRepository } from '../../files/backup-location.js';
import { withBackupSource, type SourceOptions } from '../../files/backup-source.js';
import { runOnFile } from '../../files/data-file-task.js';
import { scratchFolder } from '../../files/spool.js';
import type { CliSession } from '../../session/session.js';
import { describe, lacks, loadBackup, missingJson, noteMissing, sourceName, warn } from './backup-report.js';

type Verified = {
  readonly snapshot: string | undefined;
  readonly backup_time: string;
  readonly program: string;
  readonly counts: BackupCounts;
  /** Of the plain text, so unknown without the key. */
  readonly sha256?: string;
  readonly missing?: readonly string[];
};

export async function listBackups(
  session: CliSession,
  source: string,
  options: SourceOptions,
): Promise<void> {
  const { snapshots, unreadable } = await runOnFile(session, source, loadBackup, async (_, signal) => {
    const target = await findRepository(source, options, signal);
    if (!target)
      throw new CliError(
        exitStatus.usage,
        '--list needs a folder or a bucket. To check a file, use --verify.',
      );
    return listSnapshots(target);
  });
  const isShared = new Set(snapshots.map(({ series }) => series)).size > 1;
  for (const { name, series, time, program, counts, bytes } of snapshots) {
    const json = { snapshot: name, backup_time: new Date(time).toISOString(), program, ...counts, bytes };
    session.output.print(
      `${name}  ${isShared ? `series ${series}  ` : ''}${describe(counts)}.${lacks(counts)}`,
      json,
    );
  }
  for (const { error } of unreadable) warn(session, error.message);
  if (snapshots.length + unreadable.length === 0) session.output.note(`${source} has no snapshots.`);
}

export async function verifyBackup(
  session: CliSession,
  source: string,
  options: SourceOptions,
  deep: boolean,
): Promise<void> {
  const {
    counts,
    missing = [],
    ...found
  } = await runOnFile(session, source, loadBackup, async (_, signal, progress) => {
    const onProgress = (part: number): void => progress.update('checking', part);
    const onWarning = (warning: string): void => warn(session, warning);
    const reading = { ...options, signal, onProgress, onWarning, readsOnce: !deep };
    return withBackupSource(source, reading, async ({ open, repository, hasKey }): Promise<Verified> => {
      if (repository && !deep && !hasKey) {
        const {
          name,
          time,
          program,
          counts: listed,
        } = await verifySnapshot(repository.target, repository.snapshot.name, { signal, onProgress });
        return { snapshot: name, backup_time: new Date(time).toISOString(), program, counts: listed };
      }
      const checked = await checkBackup(open());
      if (deep) await verifyDeep({ open, checked, signal, scratch: scratchFolder() });
      const { backup_time, program } = checked.header;
      const { counts: read, sha256 } = checked.trailer;
      return {
        snapshot: repository?.snapshot.name,
        backup_time,
        program,
        counts: read,
        sha256,
        missing: checked.missing.lines,
      };
    });
  });
  const state = counts.unreadable ? 'undamaged' : 'complete';
  const lines = [
    `${sourceName(source, found.snapshot)} is ${state}: ${describe(counts)}, as of ${found.backup_time}.${lacks(counts)}`,
  ];
  if (deep) lines.push('A test restore produced the same data.');
  if (found.sha256 === undefined)
    lines.push('Only checksums were compared. To test your key too, add --deep --identity FILE.');
  session.output.print(lines.join('\n'), {
    verified: source,
    ...found,
    ...counts,
    ...missingJson(missing),
    ...(deep && { deep }),
  });
  noteMissing(session, missing);
}
