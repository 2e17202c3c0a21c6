import { withPeriod } from '../../platform/text/with-period.js';
import { parseManifestPath, timeOfName } from './layout.js';
import { readSummary, type SnapshotInfo } from './manifest.js';
import { RepositoryError, isUnreadable } from './repository-error.js';
import { currentSnapshots } from './series.js';
import type { Target } from './target.js';
import { TaskPool } from './task-pool.js';

export type UnreadableSnapshot = { readonly name: string; readonly error: RepositoryError };

export type SnapshotList = {
  /** Oldest first. */
  readonly snapshots: readonly SnapshotInfo[];
  readonly unreadable: readonly UnreadableSnapshot[];
};

/** `warning`: a sentence, if a later snapshot of another incarnation was passed over. */
export type ChosenSnapshot = { readonly snapshot: SnapshotInfo; readonly warning: string | undefined };

export async function manifestNames(target: Target): Promise<string[]> {
  const names: string[] = [];
  for await (const file of target.list('snapshots')) {
    const found = parseManifestPath(file.name);
    if (found && !found.isPartial) names.push(found.name);
  }
  return names.sort();
}

/** Needs no key, and checks no objects. Throws TARGET. */
export async function listSnapshots(target: Target): Promise<SnapshotList> {
  const snapshots: SnapshotInfo[] = [];
  const unreadable: UnreadableSnapshot[] = [];
  await TaskPool.run(async (pool) => {
    for (const name of await manifestNames(target)) {
      await pool.add(0, async () => {
        try {
          snapshots.push(await readSummary(target, name));
        } catch (error) {
          if (!isUnreadable(error)) throw error;
          // Otherwise a rotation has just removed it.
          if (error.code !== 'NO_SNAPSHOT') unreadable.push({ name, error });
        }
      });
    }
  });
  snapshots.sort((a, b) => a.time - b.time || a.sequence - b.sequence);
  unreadable.sort((a, b) => a.name.localeCompare(b.name));
  return { snapshots, unreadable };
}

/** The named snapshot, or the newest of the only current service. Never falls back from one that cannot be read. */
export async function chooseSnapshot(target: Target, name?: string): Promise<ChosenSnapshot> {
  if (name !== undefined) return { snapshot: await readSummary(target, name), warning: undefined };
  const { snapshots, unreadable } = await listSnapshots(target);
  const current = currentSnapshots(snapshots);
  if (current.length > 1) {
    const choices = current.map(describeChoice).join(' or ');
    throw new RepositoryError(
      'AMBIGUOUS',
      `${target.location} contains backups from more than one workspace. Choose ${choices}.`,
    );
  }
  const [snapshot] = current;
  const broken = unreadable.at(-1);
  if (!snapshot)
    throw broken?.error ?? new RepositoryError('NO_SNAPSHOT', `${target.location} has no snapshots`);
  if (broken && timeOfName(broken.name) >= timeOfName(snapshot.name)) {
    const { code, message } = broken.error;
    throw new RepositoryError(
      code,
      `${withPeriod(message)} To use an earlier snapshot, add --snapshot ${snapshot.name}`,
    );
  }
  const later = snapshots.findLast(({ series, time }) => series !== snapshot.series && time > snapshot.time);
  const warning =
    later &&
    `snapshot ${later.name} is newer than ${snapshot.name}, but comes from a workspace with no messages. To use it anyway, add --snapshot ${later.name}`;
  return { snapshot, warning };
}

function describeChoice({ name, counts, since, generation }: SnapshotInfo): string {
  const service = generation > 0 ? 'a restored or recovered workspace' : 'a service';
  const start = new Date(since).toISOString().slice(0, 16).replace('T', ' ');
  return `--snapshot ${name} (from ${service}, backed up here since ${start} UTC; messages: ${counts.messages.toLocaleString('en')})`;
}
