import { adminTables } from '../../../features/workspace/admin/tables.js';
import { pushTables } from '../../../features/messaging/notifications/push/push-tables.js';
import { dataPrefix } from '../../../storage/etcd/etcd-store.js';
import { Keyspace } from '../../../storage/etcd/keyspace.js';
import { limits } from '../../../storage/kv/limits.js';
import { fromStored } from '../../../storage/kv/value-checksum.js';
import { readBackupNote } from '../../backup/backup-note.js';
import type { Config } from '../../../config/config.js';
import { openLocalEtcd } from '../../operator/local-etcd.js';
import { NodeDirectory, type NodeRecord } from '../../../node/peers/node-directory.js';
import { scheduleTable, type ScheduleRecord } from '../../scheduled-backups/schedule-record.js';
import { Unavailable, attempt } from './attempt.js';

export type StoredFacts = {
  readonly lastBackup: number | undefined;
  readonly backupSchedule?: ScheduleRecord | undefined;
  /** Of the first 1,000 subscriptions, the most used first. The rest of an endpoint is a secret. */
  readonly pushOrigins: readonly string[];
  readonly nodes: ReadonlyMap<string, NodeRecord>;
};

type Values = readonly { readonly value: Uint8Array }[];

/** Works for a single server that is stopped, and for a node without a majority. */
export async function readStoredFacts(
  { serverData, cluster }: Config,
  timeout: number,
): Promise<StoredFacts | Unavailable> {
  if (!cluster) return attempt(timeout, async () => readSingle(serverData));
  const facts = await attempt(timeout, async () => readNode(serverData, cluster.nodeId, timeout));
  return facts instanceof Unavailable ? new Unavailable("this node's etcd database cannot be read") : facts;
}

async function readSingle(folder: string): Promise<StoredFacts> {
  const { LmdbMoment } = await import('../../../storage/lmdb/lmdb-moment.js');
  const moment = await LmdbMoment.open(folder);
  try {
    const { results } = await moment.read([
      { key: adminTables.lastBackup.key() },
      pushTables.subscription.range(),
      { key: scheduleTable.key() },
    ]);
    const facts = decode(results[0] ?? [], results[1] ?? [], results[2] ?? []);
    return {
      ...facts,
      lastBackup: (await readBackupNote(folder))?.time ?? facts.lastBackup,
      nodes: new Map(),
    };
  } finally {
    await moment.close();
  }
}

async function readNode(serverData: string, nodeId: string, deadline: number): Promise<StoredFacts> {
  const { client, close } = await openLocalEtcd(serverData, nodeId);
  try {
    const keyspace = new Keyspace(dataPrefix);
    const directory = new NodeDirectory(client);
    const local = { serializable: true, limit: BigInt(limits.readEntries) };
    const [backup, subscriptions, schedule] = await Promise.all([
      client.range({ key: keyspace.toEtcd(adminTables.lastBackup.key()), ...local }, { deadline }),
      client.range({ ...keyspace.rangeToEtcd(pushTables.subscription.range()), ...local }, { deadline }),
      client.range({ key: keyspace.toEtcd(scheduleTable.key()), ...local }, { deadline }),
      directory.refresh(),
    ]);
    const values = ({ kvs }: typeof backup): Values =>
      kvs.map(({ key, value }) => ({ value: fromStored(keyspace.fromEtcd(key), value) }));
    return {
      ...decode(values(backup), values(subscriptions), values(schedule)),
      nodes: directory.all,
    };
  } finally {
    await close();
  }
}

function decode([backup]: Values, subscriptions: Values, [schedule]: Values): Omit<StoredFacts, 'nodes'> {
  const counts = new Map<string, number>();
  for (const { value } of subscriptions) {
    const { origin } = new URL(pushTables.subscription.decode(value).endpoint);
    counts.set(origin, (counts.get(origin) ?? 0) + 1);
  }
  return {
    lastBackup: backup && adminTables.lastBackup.decode(backup.value).time,
    backupSchedule: schedule && scheduleTable.decode(schedule.value),
    pushOrigins: [...counts].sort(([, a], [, b]) => b - a).map(([origin]) => origin),
  };
}
