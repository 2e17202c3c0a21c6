import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { fromBinary } from '@bufbuild/protobuf';
import type { DescMessage, MessageShape } from '@bufbuild/protobuf';
import { AlarmMemberSchema } from '../../cluster/etcd-client/api/etcdserverpb/rpc_pb.js';
import type { AlarmMember } from '../../cluster/etcd-client/api/etcdserverpb/rpc_pb.js';
import { KeyValueSchema } from '../../cluster/etcd-client/api/mvccpb/kv_pb.js';
import type { KeyValue } from '../../cluster/etcd-client/api/mvccpb/kv_pb.js';
import { StoreError } from '../kv/store-error.js';
import { BoltFile, damaged } from './bolt-file.js';
import { RaftLog } from './raft-log.js';

/** etcd's database is ordered by revision. The key of a deletion has one byte more. */
const revisionBytes = 17;

/** Receives the history of etcd's keys in order. */
export interface KeySink {
  put(entry: KeyValue): void;
  delete(key: Uint8Array): void;
}

export type MemberFiles = {
  readonly log: RaftLog;
  /** The last entry of the log that the database contains. The other fields describe the database. */
  readonly appliedIndex: number;
  readonly revision: number;
  readonly sizeBytes: number;
  readonly alarms: readonly AlarmMember[];
  /** etcd's JSON for each member, by its hexadecimal id. */
  readonly members: ReadonlyMap<string, string>;
};

/**
 * Reads etcd's data folder, whether or not etcd runs, and passes the keys of the database to `sink`. Throws StoreError
 * UNAVAILABLE if etcd has written meanwhile, CORRUPT, and errors of the file system.
 */
export async function readMemberFiles(
  dataFolder: string,
  sink: KeySink,
  signal?: AbortSignal,
): Promise<MemberFiles> {
  const log = await readMemberLog(dataFolder);
  // A crash can come between the receipt of the leader's snapshot and its renaming.
  const received = `${log.snapshot.index.toString(16).padStart(16, '0')}.snap.db`;
  const isPending =
    existsSync(databasePath(dataFolder, received)) &&
    (await readAppliedIndex(dataFolder)) < log.snapshot.index;
  return withDatabase(databasePath(dataFolder, isPending ? received : 'db'), async (database) => {
    // A compaction can remove the last revision, if that is a deletion.
    let revision = Math.max(1, await readNumber(database, 'scheduledCompactRev'));
    for await (const entries of database.scan('key')) {
      signal?.throwIfAborted();
      for (const { key, value } of entries) {
        revision = Math.max(revision, Number(key.readBigUInt64BE()));
        const entry = decode(KeyValueSchema, value);
        if (key.length > revisionBytes) sink.delete(entry.key);
        else sink.put(entry);
      }
    }
    const members = await database.entries('members');
    return {
      log,
      appliedIndex: await readNumber(database, 'consistent_index'),
      revision,
      sizeBytes: database.sizeBytes,
      alarms: (await database.entries('alarm')).map(({ key }) => decode(AlarmMemberSchema, key)),
      members: new Map(members.map(({ key, value }) => [key.toString(), value.toString()])),
    };
  });
}

/** The log alone, which takes the same time for every size of the database. Throws like `readMemberFiles`. */
export async function readMemberLog(dataFolder: string): Promise<RaftLog> {
  return RaftLog.read(dataFolder, await readAppliedIndex(dataFolder));
}

async function readAppliedIndex(dataFolder: string): Promise<number> {
  return withDatabase(databasePath(dataFolder, 'db'), async (database) =>
    readNumber(database, 'consistent_index'),
  );
}

function decode<D extends DescMessage>(type: D, bytes: Uint8Array): MessageShape<D> {
  try {
    return fromBinary(type, bytes);
  } catch (cause) {
    throw damaged(cause);
  }
}

function databasePath(dataFolder: string, name: string): string {
  return join(dataFolder, 'member', 'snap', name);
}

async function withDatabase<T>(path: string, read: (database: BoltFile) => Promise<T>): Promise<T> {
  const database = await BoltFile.open(path);
  try {
    const [outcome] = await Promise.allSettled([read(database)]);
    if (await database.hasChanged()) throw new StoreError('UNAVAILABLE', 'etcd writes to its database');
    if (outcome.status === 'fulfilled') return outcome.value;
    // Pages have no checksums, so a damaged offset shows as a read past the end.
    throw outcome.reason instanceof RangeError ? damaged(outcome.reason) : outcome.reason;
  } finally {
    await database.close();
  }
}

async function readNumber(database: BoltFile, name: string): Promise<number> {
  const found = (await database.entries('meta')).find(({ key }) => key.toString() === name);
  return Number(found?.value.readBigUInt64BE() ?? 0);
}
