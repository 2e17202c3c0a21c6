import { Gauge, type Registry } from 'prom-client';
import type { BackupConfig } from '../../config/backup-config.js';
import type { BackupScheduler } from '../../node/status/backup-scheduler.js';

/** The backups of the whole service, whichever node has taken them. */
export function addBackupMetrics(
  registry: Registry,
  backups: BackupScheduler,
  config: BackupConfig | undefined,
): void {
  const gauges = [
    {
      name: 'holdfast_backup_last_success_timestamp_seconds',
      help: 'Unix time of the last successful backup, or 0 if there is none. If backups are scheduled, only backups to the scheduled target count',
      read: async () => ((await backups.lastSuccessTime()) ?? 0) / 1_000,
    },
    {
      name: 'holdfast_backup_interval_seconds',
      help: 'Configured time between backups, or 0 if none are scheduled',
      read: () => (config?.interval ?? 0) / 1_000,
    },
    {
      name: 'holdfast_backup_failures',
      help: 'Consecutive failed scheduled backups, across all nodes',
      read: () => backups.schedule?.failures ?? 0,
    },
  ];
  for (const { read, ...declaration } of gauges) {
    const gauge: Gauge = new Gauge({
      ...declaration,
      registers: [registry],
      collect: async () => gauge.set(await read()),
    });
  }
}
