import { join } from 'node:path';
import { fromBinary } from '@bufbuild/protobuf';
import { KeyValueSchema } from '../../cluster/etcd-client/api/mvccpb/kv_pb.js';
import { BoltFile, damaged } from './bolt-file.js';
import { checkLog, type CheckDepth, type LogSummary } from './log-check.js';

/** etcd's database is ordered by revision. The key of a deletion has one byte more. */
const revisionBytes = 17;

export type FileDamage = {
  readonly kind: 'log' | 'database' | 'missing';
  /** A clause that says what was found. */
  readonly detail: string;
};

export type FileCheck =
  | { readonly damage: FileDamage }
  | { readonly damage?: undefined; readonly log: LogSummary; readonly appliedIndex: number };

/**
 * Checks the files of a member that does not run. A torn last write is no damage. The database has no checksums, so a
 * changed value is not found here.
 *
 * `quick` looks only for the damage that etcd would overlook, and takes the same time for every size of the database. On
 * the rest, etcd crashes before it can vote. Throws errors of the file system, other than those of a failing disk.
 */
export async function checkMemberFiles(
  dataFolder: string,
  depth: CheckDepth = 'thorough',
  logDepth = depth,
): Promise<FileCheck> {
  const applied = await checkDatabase(dataFolder, depth).catch((error: unknown) =>
    damageOf('database', error),
  );
  const from = depth === 'quick' && typeof applied === 'number' ? applied : 0;
  const log = await checkLog(dataFolder, from, logDepth).catch((error: unknown) => damageOf('log', error));
  if (!log) return { damage: { kind: 'missing', detail: 'the Raft log is missing' } };
  if ('kind' in log) return { damage: log };
  if (log.problem !== undefined) return { damage: { kind: 'log', detail: log.problem } };
  if (typeof applied !== 'number') return { damage: applied };
  if (applied <= log.endIndex) return { log, appliedIndex: applied };
  const detail = `the log ends at entry ${log.endIndex}, but the database has applied entry ${applied}`;
  return { damage: { kind: 'log', detail } };
}

/** Returns the last entry of the log that the database contains. */
async function checkDatabase(dataFolder: string, depth: CheckDepth): Promise<number> {
  const database = await BoltFile.open(join(dataFolder, 'member', 'snap', 'db'));
  try {
    if (depth === 'thorough') await checkKeys(database);
    const found = (await database.entries('meta')).find(({ key }) => key.toString() === 'consistent_index');
    return Number(found?.value.readBigUInt64BE() ?? 0);
  } finally {
    await database.close();
  }
}

async function checkKeys(database: BoltFile): Promise<void> {
  let previous: Buffer = Buffer.alloc(0);
  for await (const entries of database.scan('key')) {
    for (const { key, value } of entries) {
      const { modRevision } = fromBinary(KeyValueSchema, value);
      const isDeletion = key.length > revisionBytes;
      if (key.compare(previous) <= 0 || (!isDeletion && modRevision !== key.readBigUInt64BE()))
        throw damaged();
      previous = key;
    }
  }
}

function damageOf(kind: 'log' | 'database', error: unknown): FileDamage {
  const { code, syscall } = error as NodeJS.ErrnoException;
  const name = kind === 'log' ? 'a log file' : 'the database file';
  if (code === 'ENOENT') return { kind: 'missing', detail: `${name} is missing` };
  if (code === 'EIO') return { kind, detail: `the disk cannot read ${name}` };
  if (syscall !== undefined) throw error;
  return { kind, detail: `${name} has an invalid page` };
}
