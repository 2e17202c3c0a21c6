import { stat } from 'node:fs/promises';
import type { BackupSchedule } from '../../../model/types.js';
import { withPeriod } from '../../../platform/text/with-period.js';
import { describeSchedule, emptyRecord } from '../../scheduled-backups/schedule-record.js';
import type { CheckContext } from '../check-context.js';
import { ok, skipped, warning } from '../finding.js';
import type { Finding } from '../finding.js';
import { Unavailable } from '../probes/attempt.js';

const day = 86_400_000;
/** As on the page for administrators. */
const maxAge = 7 * day;
const advice = 'Run "holdfast backup", and schedule backups (docs/admin/scheduled-backups.md).';
const retryAdvice = 'Run "holdfast backup --now", and fix any problems it reports.';

export async function checkBackup({ config, stored, now }: CheckContext): Promise<Finding[]> {
  const facts = await stored;
  if (facts instanceof Unavailable) return [skipped('Not checked', facts.reason)];
  const { lastBackup, backupSchedule = emptyRecord } = facts;
  if (config.backup) {
    const schedule = describeSchedule(config.backup, backupSchedule, now);
    const { target } = config.backup;
    // A failing mount may hang.
    const isProbed = 'folder' in target && schedule.failures === 0;
    return [
      ...judgeSchedule(schedule),
      ...(isProbed ? await judgeFolder(target.folder, config.serverData) : []),
    ];
  }
  if (lastBackup === undefined) return [warning('BACKUP_NONE', 'No backup has been recorded.', advice)];
  return now - lastBackup > maxAge
    ? [warning('BACKUP_OLD', `The last backup is ${Math.floor((now - lastBackup) / day)} days old.`, advice)]
    : [ok(`The last backup was taken at ${utc(lastBackup)}.`)];
}

function judgeSchedule({ target, overdue, failures, lastSuccess, lastFailure }: BackupSchedule): Finding[] {
  const findings: Finding[] = [];
  if (lastSuccess) {
    const message = `The last successful backup was taken at ${whenAndWhere(lastSuccess)}.`;
    findings.push(
      overdue ? warning('BACKUP_OLD', `${message} The next one is overdue.`, retryAdvice) : ok(message),
    );
  } else findings.push(warning('BACKUP_NONE', `No backup to ${target} has succeeded yet.`, retryAdvice));
  if (lastFailure) {
    const message = `attempt failed at ${whenAndWhere(lastFailure)}: ${withPeriod(lastFailure.error)}`;
    findings.push(
      failures > 0
        ? warning('BACKUP_FAILED', `The last ${message}`, retryAdvice)
        : ok(`An earlier ${message}`),
    );
  }
  return findings;
}

/** Backups into a mount point succeed even while nothing is mounted there. */
async function judgeFolder(folder: string, serverData: string): Promise<Finding[]> {
  const found = await Promise.all([stat(folder), stat(serverData)]).catch(() => undefined);
  if (!found || found[0].dev !== found[1].dev) return [];
  const message = `${folder} is on the same disk as the data, so a disk failure would destroy both.`;
  return [
    warning('BACKUP_LOCAL', message, 'Mount storage from another machine at that path, or use a bucket.'),
  ];
}

function whenAndWhere({ time, nodeId }: { readonly time: number; readonly nodeId: string }): string {
  return nodeId === 'standalone' ? utc(time) : `${utc(time)} on ${nodeId}`;
}

function utc(time: number): string {
  return `${new Date(time).toISOString().slice(0, 16).replace('T', ' ')} UTC`;
}
