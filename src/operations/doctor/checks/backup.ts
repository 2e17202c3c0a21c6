import { withPeriod } from '../../../platform/text/with-period.js';
import { snapshotsFolder, targetName, type BackupConfig } from '../../../config/backup-config.js';
import type { Config } from '../../../config/config.js';
import { adviceConditions, scheduleConditions, utc } from '../../scheduled-backups/backup-conditions.js';
import { backupPlan, hasSnapshots, snapshotsPath } from '../../scheduled-backups/daily-snapshots.js';
import { isOnDataDisk } from '../../scheduled-backups/data-disk.js';
import {
  describeSchedule,
  emptyRecord,
  type ScheduleRecord,
} from '../../scheduled-backups/schedule-record.js';
import type { CheckContext } from '../check-context.js';
import { findingOf } from '../condition-findings.js';
import { ok, orOk, skipped, warning, type Finding } from '../finding.js';
import { Unavailable } from '../probes/attempt.js';

const retryAdvice = 'Run "holdfast backup --now", and fix any problems it reports.';

export async function checkBackup({ config, stored, now }: CheckContext): Promise<Finding[]> {
  const facts = await stored;
  if (facts instanceof Unavailable) return [skipped('Not checked', facts.reason)];
  const { lastBackup, backupSchedule: record = emptyRecord } = facts;
  const plan = backupPlan(config, now);
  const findings = plan ? judgeSchedule(plan, record, now) : [];
  const snapshots = snapshotsPath(config);
  if (plan?.local)
    findings.push(
      ok(`Daily snapshots are kept ${snapshotPlace(config, record)}. They don't replace an off-site backup.`),
    );
  else if (hasSnapshots(config)) {
    const when = config.backup ? 'once a scheduled backup has succeeded' : 'when it next starts';
    findings.push(ok(`${snapshots} still has daily snapshots. The server removes them ${when}.`));
  }
  if (!config.backup) {
    const advice = adviceConditions(lastBackup, now).map(findingOf);
    return [...findings, ...orOk(advice, `The last backup was taken at ${utc(lastBackup ?? 0)}.`)];
  }
  // A failing mount may hang.
  if (record.failures === 0 && (await isOnDataDisk(config))) {
    const message = `${targetName(config.backup)} is on the same disk as the data, so a disk failure would destroy both.`;
    findings.push(
      warning('BACKUP_LOCAL', message, 'Mount storage from another machine at that path, or use a bucket.'),
    );
  }
  return findings;
}

/** In a cluster, only one node takes the snapshots, and its `server_data` may differ from this node's. */
function snapshotPlace(config: Config, { node }: ScheduleRecord): string {
  if (!config.cluster || node === config.cluster.nodeId) return `in ${snapshotsPath(config)}`;
  return node === ''
    ? 'in the data folder of the node that takes them'
    : `on ${node}, in ${node}/${snapshotsFolder} in its data folder`;
}

/** The server's conditions. Whoever asks also gets the error, and is told of trouble that has not lasted yet. */
function judgeSchedule(plan: BackupConfig, record: ScheduleRecord, now: number): Finding[] {
  const schedule = describeSchedule(plan, record, now);
  const { target, local, failures, nextTime, lastSuccess, lastFailure } = schedule;
  const conditions = scheduleConditions(
    { interval: plan.interval, record, schedule, dueFor: now - nextTime },
    now,
  );
  const findings: Finding[] = [];
  if (lastFailure) {
    const message = `attempt failed at ${whenAndWhere(lastFailure)}: ${withPeriod(lastFailure.error)}`;
    const cause = conditions.find(({ id }) => id !== 'BACKUP_OLD' && id !== 'BACKUP_FAILED');
    if (failures === 0) findings.push(ok(`An earlier ${message}`));
    else if (cause) findings.push(warning(cause.id, `${cause.message} The last ${message}`, cause.remedy));
    else findings.push(warning('BACKUP_FAILED', `The last ${message}`, retryAdvice));
  }
  const old = conditions.find(({ id }) => id === 'BACKUP_OLD');
  if (old) findings.push(findingOf(old));
  else if (lastSuccess)
    findings.push(
      ok(`The last successful ${local ? 'snapshot' : 'backup'} was taken at ${whenAndWhere(lastSuccess)}.`),
    );
  else if (!local)
    findings.push(warning('BACKUP_NONE', `No backup to ${target} has succeeded yet.`, retryAdvice));
  return findings;
}

function whenAndWhere({ time, nodeId }: { readonly time: number; readonly nodeId: string }): string {
  return nodeId === 'standalone' ? utc(time) : `${utc(time)} on ${nodeId}`;
}
