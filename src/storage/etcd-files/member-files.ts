import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { fromBinary, type DescMessage, type MessageShape } from '@bufbuild/protobuf';
import { AlarmMemberSchema, type AlarmMember } from '../../cluster/etcd-client/api/etcdserverpb/rpc_pb.js';
import { KeyValueSchema, type KeyValue } from '../../cluster/etcd-client/api/mvccpb/kv_pb.js';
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

/** `term`: of the last applied entry; 0 before etcd 3.5. */
export type DatabaseFile = Omit<MemberFiles, 'log'> & { readonly term: number; readonly isWhole: boolean };

type Change = { readonly revision: number; readonly entry: KeyValue; readonly isDeletion: boolean };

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
  return {
    log,
    ...(await readDatabase(databasePath(dataFolder, isPending ? received : 'db'), sink, { signal })),
  };
}

/**
 * `upToDamage`: passes on the revisions before a damaged page, if these are a state that the database has had. Throws like
 * `readMemberFiles`.
 */
export async function readDatabase(
  path: string,
  sink: KeySink,
  { signal, upToDamage = false }: { readonly signal: AbortSignal | undefined; readonly upToDamage?: boolean },
): Promise<DatabaseFile> {
  return withDatabase(path, async (database) => {
    const compacted = await readNumber(database, 'scheduledCompactRev');
    // A compaction can remove the last revision, if that is a deletion.
    let revision = Math.max(1, compacted);
    let passed = 0;
    let isWhole = true;
    try {
      for await (const changes of revisionsOf(database, signal)) {
        for (const { entry, isDeletion } of changes) {
          if (isDeletion) sink.delete(entry.key);
          else sink.put(entry);
        }
        passed = changes[0]?.revision ?? passed;
        revision = Math.max(revision, passed);
      }
    } catch (error) {
      const isDamage =
        error instanceof RangeError ||
        ['CORRUPT', 'EIO'].includes((error as NodeJS.ErrnoException).code ?? '');
      if (!upToDamage || !isDamage || passed < compacted) throw error;
      isWhole = false;
    }
    const members = await database.entries('members');
    return {
      revision,
      isWhole,
      sizeBytes: database.sizeBytes,
      appliedIndex: await readNumber(database, 'consistent_index'),
      term: await readNumber(database, 'term'),
      alarms: (await database.entries('alarm')).map(({ key }) => decode(AlarmMemberSchema, key)),
      members: new Map(members.map(({ key, value }) => [key.toString(), value.toString()])),
    };
  });
}

/** The changes of each revision together, so that damage never leaves half of a commit. */
async function* revisionsOf(database: BoltFile, signal: AbortSignal | undefined): AsyncGenerator<Change[]> {
  let changes: Change[] = [];
  let previous: Buffer = Buffer.of();
  for await (const entries of database.scan('key')) {
    signal?.throwIfAborted();
    for (const { key, value } of entries) {
      const [revision, entry] = [Number(key.readBigUInt64BE()), decode(KeyValueSchema, value)];
      const isDeletion = key.length > revisionBytes;
      if (key.compare(previous) <= 0 || (!isDeletion && Number(entry.modRevision) !== revision))
        throw damaged();
      previous = key;
      if (changes[0] && changes[0].revision !== revision) {
        yield changes;
        changes = [];
      }
      changes.push({ revision, entry, isDeletion });
    }
  }
  yield changes;
}

/** The log alone, which takes the same time for every size of the database. Throws like `readMemberFiles`. */
export async function readMemberLog(dataFolder: string): Promise<RaftLog> {
  return RaftLog.read(dataFolder, await readAppliedIndex(dataFolder));
}

/** The revision of the last compaction that the database file has completed. Throws like `readMemberFiles`. */
export async function readCompactedRevision(dataFolder: string): Promise<number> {
  return withDatabase(databasePath(dataFolder, 'db'), async (database) =>
    readNumber(database, 'finishedCompactRev'),
  );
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

export function databasePath(dataFolder: string, name: string): string {
  return join(dataFolder, 'member', 'snap', name);
}

async function withDatabase<T>(path: string, read: (database: BoltFile) => Promise<T>): Promise<T> {
  const database = await BoltFile.open(path);
  try {
    const [outcome] = await Promise.allSettled([read(database)]);
    if (await database.hasChanged()) throw new StoreError('UNAVAILABLE', 'etcd is writing to its database');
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
