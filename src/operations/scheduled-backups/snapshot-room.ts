// Daily snapshots share the disk with the data, and must never be what fills it.
import { stat, statfs } from 'node:fs/promises';
import { join } from 'node:path';
import { packTables } from '../../chat/packs/pack-tables.js';
import { readRow } from '../../chat/store-access/read-rows.js';
import { partitions } from '../../chat/tables/partitions.js';
import { tables } from '../../chat/tables/tables.js';
import { etcdFolder } from '../../cluster/etcd-supervisor/member-flags.js';
import { RepositoryError } from '../../data/repository/repository-error.js';
import type { Target } from '../../data/repository/target.js';
import { MomentReader } from '../../data/store-io/moment-reader.js';
import type { Moment } from '../../storage/kv/moment.js';
import { wait } from '../backup/export-import.js';
import type { Config } from '../../config/config.js';
import { ownFolder } from '../../config/own-folder.js';

type Place = Pick<Config, 'serverData' | 'cluster'>;

const mebibyte = 2 ** 20;
/** Bytes that the server needs to erase deleted data, besides a second copy of the database. */
const serverReserve = 512 * mebibyte;
/** Bytes that a snapshot leaves free on top of that, so that the data can grow without costing the snapshot. */
const headroom = 1_024 * mebibyte;

export class NoRoom extends RepositoryError {
  constructor(lacking: number) {
    const amount = Math.ceil(lacking / mebibyte).toLocaleString('en');
    super('TARGET', `the disk needs at least ${amount} MiB more free space for a daily snapshot`);
  }
}

/** Free bytes that the server itself doesn't need. If they are negative, snapshots have to go. */
export async function spareBytes(config: Place): Promise<number> {
  const folder = ownFolder(config);
  const database = join(folder, config.cluster ? join(etcdFolder, 'member', 'snap', 'db') : 'data.mdb');
  const [disk, { size }] = await Promise.all([statfs(folder), stat(database).catch(() => ({ size: 0 }))]);
  return disk.bavail * disk.bsize - size - serverReserve;
}

/** Throws NoRoom unless a snapshot may write this many bytes. */
export async function requireRoom(config: Place, bytes: number): Promise<void> {
  const lacking = bytes + headroom - (await spareBytes(config));
  if (lacking > 0) throw new NoRoom(lacking);
}

/** Keeps a snapshot from copying files for hours when they clearly don't fit, as those of a bucket may not. */
export async function requireRoomForContent(config: Place, moment: Moment, target: Target): Promise<void> {
  let bytes = (await readRow(moment, packTables.totals.at()))?.record.bytes ?? 0;
  for await (const { key, value } of new MomentReader(moment, wait, 500).entries(partitions.file.all()))
    if (tables.piece.has(key)) bytes += tables.piece.decode(value).size;
  for await (const { size } of target.list('objects')) bytes -= size;
  await requireRoom(config, Math.max(bytes, 0));
}

/** The target, but it refuses an object that doesn't fit. The failed run then removes what it has written. */
export function withinRoom(config: Place, target: Target): Target {
  return {
    location: target.location,
    get: async (...args) => target.get(...args),
    list: (...args) => target.list(...args),
    remove: async (...args) => target.remove(...args),
    put: async (name, bytes) => {
      if (name.startsWith('objects/')) await requireRoom(config, bytes.length);
      await target.put(name, bytes);
    },
  };
}
