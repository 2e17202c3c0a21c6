import { FolderError } from '../../../platform/folder/folder-error.js';
import { programName } from '../../../platform/text/program-name.js';
import { withPeriod } from '../../../platform/text/with-period.js';
import { ClientError } from '../../../client/client-error.js';
import { AdminClient } from '../../../client/rpc/admin-client.js';
import { serverClock } from '../../../client/transport/server-clock.js';
import { recipientProblem } from '../../../data/repository/age-keys.js';
import type { TransferOptions } from '../../../operations/backup/export-import.js';
import type { Behind } from '../../../operations/operator/data-source.js';
import { amount } from '../../../platform/text/amount.js';
import { CliError, exitStatus } from '../../errors/cli-error.js';
import { BackupWriter } from '../../files/backup-writer.js';
import { behindJson, behindWarning } from '../../files/behind.js';
import { incomplete, runOnFile } from '../../files/data-file-task.js';
import { openTarget } from '../../files/export-target.js';
import { localSnapshotsNote } from '../../output/backup-lines.js';
import { openSocket, operatorName } from '../../session/admin-session.js';
import type { CliSession } from '../../session/session.js';
import { chunks, describe, loadBackup, missingJson, noteMissing } from './backup-report.js';

/** The server whose data it is. */
type Server = Pick<TransferOptions, 'configPath' | 'nodeId'>;

export async function createBackup(
  session: CliSession,
  path: string,
  server: Server,
  recipients: readonly string[],
  salvage: boolean,
): Promise<void> {
  const problem = recipients.map((one) => recipientProblem(one)).find(Boolean);
  if (problem !== undefined) throw new CliError(exitStatus.usage, `The recipient ${problem}`);
  if (path === '-' && process.stdout.isTTY)
    throw new CliError(
      exitStatus.usage,
      "A backup can't be written to a terminal. Redirect the output, or specify a file.",
    );
  if (path.startsWith('s3://'))
    throw new CliError(
      exitStatus.usage,
      'To back up to a bucket, set "backup" in the configuration and use --now.',
    );
  const { output } = session;
  if (salvage) output.note('Warning: --salvage ignores checksums, so the backup may contain wrong values.');
  const target = await openTarget(path, { replacesPart: true });
  let behind: Behind | undefined;
  const { header, trailer, missing } = await runOnFile(
    session,
    path,
    loadBackup,
    async ({ backUpData }, signal, progress) => {
      const writer = new BackupWriter(target, recipients, signal);
      await backUpData({
        ...server,
        env: process.env,
        signal,
        salvage,
        write: (text) => writer.write(text),
        onWarning: (warning) => output.note(`Warning: ${withPeriod(warning)}`),
        onBehind: (found) => {
          behind = found;
          output.note(behindWarning(found));
        },
        onProgress: (part) => progress.update('copying', part),
      });
      return writer.finish((part) => progress.update('checking', part));
    },
  ).catch(async (error: unknown) => {
    await target.discard();
    throw server.configPath === undefined ? withConfigHint(error) : error;
  });
  const { counts, sha256 } = trailer;
  const json = { backed_up: path, ...counts, ...behindJson(behind), ...missingJson(missing.lines), sha256 };
  if (path === '-') output.incomplete(`Backed up ${describe(counts)}.`, json);
  else output.print(`Backed up ${describe(counts)} to ${path}.`, json);
  if (!behind) await tellServer(session, server, Date.parse(header.backup_time));
  noteMissing(session, missing.lines);
  if (counts.unreadable) throw incomplete(chunks(counts.unreadable));
}

/** The default settings are those of a single server, so they don't fit a node's folder. */
function withConfigHint(error: unknown): unknown {
  if (!(error instanceof CliError) || !(error.cause instanceof Error)) return error;
  const { cause } = error.cause;
  if (!(cause instanceof FolderError) || cause.code !== 'FOREIGN') return error;
  const hint = `If the server has a configuration file, add it: ${programName()} backup FILE CONFIG.json`;
  return new CliError(error.status, error.message, { cause: error, hint });
}

export async function createSnapshot(session: CliSession, server: Server): Promise<void> {
  const { backUpNow } = await import('../../../operations/scheduled-backups/back-up-now.js');
  const { snapshot, time, target, writtenBytes, unreadable, missing, isLocal } = await runOnFile(
    session,
    'the snapshot',
    loadBackup,
    async (_, signal) => backUpNow({ ...server, env: process.env, signal }),
  );
  session.output.print(
    `Backed up to ${target} as snapshot ${snapshot}, with ${amount(writtenBytes, 'new byte')}.`,
    {
      backed_up: target,
      snapshot,
      backup_time: new Date(time).toISOString(),
      written_bytes: writtenBytes,
      ...(unreadable > 0 && { unreadable }),
      ...missingJson(missing),
    },
  );
  if (isLocal) session.output.note(localSnapshotsNote);
  noteMissing(session, missing);
  if (unreadable > 0) throw incomplete(chunks(unreadable));
}

/** Administrators see when the last backup was made: a server that is stopped learns it at its next start. */
async function tellServer(session: CliSession, server: Server, time: number): Promise<void> {
  const opened = await openSocket({ config: server.configPath, nodeId: server.nodeId }).catch(
    (error: unknown) => {
      if (error instanceof CliError) return undefined;
      throw error;
    },
  );
  if (!opened) {
    const { leaveBackupNote } = await import('../../../operations/backup/backup-note.js');
    const { configPath, nodeId } = server;
    await leaveBackupNote({ configPath, nodeId, env: process.env }, { time, by: operatorName() }).catch(
      (error: unknown) => {
        if (!(error instanceof Error && 'code' in error)) throw error;
        session.output.note(
          `The backup succeeded, but the time of the last backup could not be updated: ${error.message}`,
        );
      },
    );
    return;
  }
  try {
    const admin = AdminClient.of(opened.client);
    // `time` is by this machine's clock. Any response tells how wrong that is.
    await admin.lastBackup();
    await admin.noteBackup(time - serverClock.getError());
  } catch (error) {
    if (!(error instanceof ClientError)) throw error;
    session.output.note(
      `The backup succeeded, but the time of the last backup could not be updated: ${error.message}`,
    );
  } finally {
    await opened.close();
  }
}
