// Without a `backup` setting, a new installation backs up into its own data folder.
import { join } from 'node:path';
import { optimistically } from '../../chat/store-access/optimistic.js';
import { read } from '../../chat/store-access/read-rows.js';
import { tryTransact } from '../../chat/store-access/transaction.js';
import { tables } from '../../chat/tables/tables.js';
import { hasLocalSnapshots, removeLocalSnapshots } from '../../data/repository/local-folder.js';
import type { Time } from '../../model/types.js';
import type { Store } from '../../storage/kv/store.js';
import { snapshotsFolder } from '../../config/backup-config.js';
import type { BackupConfig } from '../../config/backup-config.js';
import type { Config } from '../../config/config.js';
import { ownFolder } from '../../config/own-folder.js';
import { hour } from '../../platform/time/durations.js';

type Place = Pick<Config, 'serverData' | 'cluster'>;
export type SnapshotDefault = { readonly enabled: boolean; readonly since: Time };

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

/**
 * Decides once whether an installation is new: no server has served its store yet, as after a restore or an import, or it
 * has no accounts. A conversion and a recovery bring the decision along. Call this before the store gets its incarnation.
 * Throws StoreError, and can be repeated.
 */
export async function settleSnapshotDefault(store: Store, now: Time): Promise<SnapshotDefault> {
  const place = tables.dailySnapshots.at();
  return optimistically(async () => {
    const queries = [place, tables.incarnation.at(), tables.account.range().first(1)] as const;
    const [stored, incarnation, accounts] = await read(store, queries);
    if (stored) return stored.record;
    if (incarnation && accounts.length > 0) return { enabled: false, since: 0 };
    const record = { enabled: true, since: Math.round(now) };
    const { ok } = await tryTransact(store, (tx) => {
      tx.check(place, undefined);
      tx.put(place, record);
      tx.useReserve();
    });
    return ok ? record : undefined;
  });
}

/** What this server schedules: the configured backups, the daily snapshots, or nothing. */
export function backupPlan(config: Config, stored: SnapshotDefault | undefined): BackupConfig | undefined {
  if (config.backup) return config.backup;
  if (config.backupOff || !stored?.enabled) return undefined;
  return {
    target: { folder: snapshotsPath(config) },
    ...{ recipients: [], interval: 24 * hour, timeOfDay: 3 * hour },
    keep: { last: 1, daily: 3, weekly: 0, monthly: 0 },
    // Whoever only tries Holdfast out gets no second process, and no copy of the data.
    local: { firstTime: stored.since + hour },
  };
}
