import type { LastBackup, Time } from '../types.js';

/** Age in days from which a backup counts as old. */
export const oldBackupDays = 7;

/** Whether it is time for another backup: the last one is old, or none is known. Local snapshots don't count. */
export function isBackupDue({ time, schedule }: LastBackup, now: Time): boolean {
  if (schedule && !schedule.local) return schedule.overdue || !schedule.lastSuccess;
  return time === undefined || now - time > oldBackupDays * 86_400_000;
}
