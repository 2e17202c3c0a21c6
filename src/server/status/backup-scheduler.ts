import type { BackupSchedule, Time } from '../../model/types.js';

export type TakenSnapshot = {
  readonly snapshot: string;
  readonly target: string;
  readonly time: Time;
  readonly writtenBytes: number;
  /** Chunks of uploaded files that it lacks. */
  readonly unreadable: number;
};

/** Has both if the snapshot is usable, but lacks files or was not followed by a rotation. */
export type BackupOutcome = {
  readonly taken?: TakenSnapshot | undefined;
  readonly error?: string | undefined;
};

/** Scheduled backups, as routes and metrics see them. No method throws. */
export interface BackupScheduler {
  /** As this node has last read it. Undefined without `backup` in the configuration, and until the store was read. */
  readonly schedule: BackupSchedule | undefined;
  /** Of the last scheduled backup, or without a schedule of the last `holdfast backup`. Needs no majority. */
  lastSuccessTime(): Promise<Time | undefined>;
  /** Takes a backup on this node, after any that is running. Concurrent callers share one. */
  takeNow(): Promise<BackupOutcome>;
}
