// Without a `backup` setting, a server backs up into its own data folder.
import { join } from 'node:path';
import { hasLocalSnapshots, removeLocalSnapshots } from '../../data/repository/local-folder.js';
import type { Time } from '../../model/types.js';
import { snapshotsFolder, type BackupConfig } from '../../config/backup-config.js';
import type { Config } from '../../config/config.js';
import { ownFolder } from '../../config/own-folder.js';
import { hour } from '../../platform/time/durations.js';

type Place = Pick<Config, 'serverData' | 'cluster'>;

export function snapshotsPath(config: Place): string {
  return join(ownFolder(config), snapshotsFolder);
}

export function hasSnapshots(config: Place): boolean {
  return hasLocalSnapshots(snapshotsPath(config));
}

/** Removes all of this server's daily snapshots, and their key. Throws errors of the file system. */
export async function removeSnapshots(config: Place): Promise<void> {
  await removeLocalSnapshots(snapshotsPath(config));
}

/** What this server schedules: the configured backups, the daily snapshots, or nothing. */
export function backupPlan(config: Config, startTime: Time): BackupConfig | undefined {
  if (config.backup) return config.backup;
  if (config.backupOff) return undefined;
  return {
    target: { folder: snapshotsPath(config) },
    recipients: [],
    interval: 24 * hour,
    timeOfDay: 3 * hour,
    keep: { last: 1, daily: 3, weekly: 0, monthly: 0 },
    // Whoever only tries Holdfast out gets no second process, and no copy of the data.
    local: { firstTime: startTime + hour },
  };
}
