// Reads the files of a damaged member. Every result is a state that the member has had, or would have reached:
// - the database, and the part of the log that continues it
// - the log alone, if it begins with the cluster's first entry
// - the database up to its first damaged page. It is ordered by revision, so this is an earlier state, unless a compaction
//   has removed revisions after that page.
import { StoreError } from '../kv/store-error.js';
import { MemberCopy } from './member-copy.js';
import { databasePath, readDatabase } from './member-files.js';
import { RaftLog, type LogParts } from './raft-log.js';

export type Salvage = {
  /** Has no members if it comes from the log alone. */
  readonly copy: MemberCopy;
  readonly basis: 'database-and-log' | 'database' | 'log' | 'part-of-database';
};

const emptyDatabase = { appliedIndex: 0, revision: 1, alarms: [], members: new Map<string, string>() };

/**
 * `suspectsValues`: the database may be wrong although it can be read. Returns undefined if nothing consistent is left.
 * Throws StoreError UNAVAILABLE if etcd writes, and errors of the file system and of `ScratchTable`.
 */
export async function salvageMember(
  dataFolder: string,
  { suspectsValues, signal }: { readonly suspectsValues: boolean; readonly signal?: AbortSignal | undefined },
): Promise<Salvage | undefined> {
  const logs = await RaftLog.readParts(dataFolder);
  const stored = await fromDatabase(dataFolder, logs, signal).catch(unlessDamage);
  if (stored && stored.basis !== 'part-of-database' && !suspectsValues) return stored;
  if (!logs.first.continues(0)) return stored;
  const copy = await MemberCopy.of(async () => Promise.resolve({ ...emptyDatabase, log: logs.first }));
  const reachesDatabase = stored?.basis === 'database-and-log' && logs.first === logs.last;
  const isBetter = !stored || reachesDatabase || copy.revision >= stored.copy.revision;
  await (isBetter ? stored?.copy : copy)?.close();
  return isBetter ? { copy, basis: 'log' } : stored;
}

async function fromDatabase(
  dataFolder: string,
  { first, last }: LogParts,
  signal: AbortSignal | undefined,
): Promise<Salvage> {
  let basis: Salvage['basis'] = 'part-of-database';
  const copy = await MemberCopy.of(async (table) => {
    const database = await readDatabase(databasePath(dataFolder, 'db'), table, { signal, upToDamage: true });
    // Nothing says which entry of the log an earlier revision belongs to.
    if (!database.isWhole) return { ...database, appliedIndex: 0, log: new RaftLog() };
    const { appliedIndex: index, term } = database;
    const log = [last, first].find((part) => part.continues(index));
    basis = log ? 'database-and-log' : 'database';
    return { ...database, log: log ?? RaftLog.endingAt({ term, index }) };
  });
  return { copy, basis };
}

function unlessDamage(error: unknown): undefined {
  if (!isDamage(error)) throw error;
  return undefined;
}

/** Whether reading a member's files has failed because of their content, their absence or their disk. */
export function isDamage(error: unknown): boolean {
  if (error instanceof StoreError) return error.code === 'CORRUPT';
  const { code } = error as NodeJS.ErrnoException;
  return code === 'ENOENT' || code === 'EIO';
}
