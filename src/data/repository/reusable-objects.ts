import { blockBytes } from '../../storage/blobs/blob-store.js';
import { readManifest, type Manifest, type SnapshotInfo, type StoredObject } from './manifest.js';
import { RepositoryError, isUnreadable } from './repository-error.js';
import type { Target } from './target.js';
import { TaskPool } from './task-pool.js';
import { readObject } from './verify-snapshot.js';

/** What a run can take over from an earlier snapshot. */
export type ReusableObjects = {
  /** By fingerprint. */
  readonly intact: ReadonlyMap<string, StoredObject>;
  /** Fingerprints of missing and damaged objects. */
  readonly broken: ReadonlySet<string>;
  /** The last fingerprint that was verified. The next run continues after it. */
  readonly verified: string;
};

export type ReuseOptions = {
  readonly pace: () => Promise<void>;
  /** A run verifies at least this many bytes again. Default: 64 MiB. */
  readonly reverifyBytes?: number | undefined;
};

/** Number of runs in which all objects are read once. */
const cycle = 30;
/** A small object costs a request, which counts as this many bytes. */
const minCost = 65_536;

/** Takes the first candidate whose manifest can be read. Checks the size of all its objects, and the hash of some. */
export async function findReusable(
  target: Target,
  candidates: readonly SnapshotInfo[],
  options: ReuseOptions,
): Promise<ReusableObjects> {
  for (const { name } of candidates) {
    const manifest = await readManifest(target, name).catch((error: unknown) => {
      if (!isUnreadable(error)) throw error;
    });
    if (manifest) return check(target, manifest, options);
  }
  return { intact: new Map(), broken: new Set(), verified: '' };
}

/** Those that the target does not list with their size. */
async function findAbsent(target: Target, { snapshot, objects }: Manifest): Promise<StoredObject[]> {
  const absent = new Map(objects.map((object) => [object.path, object]));
  for await (const { name, size } of target.list(`objects/${snapshot.series}`))
    if (absent.get(name)?.size === size) absent.delete(name);
  return [...absent.values()];
}

async function check(target: Target, manifest: Manifest, options: ReuseOptions): Promise<ReusableObjects> {
  const { pace, reverifyBytes = 64 * 1_024 * 1_024 } = options;
  const broken = new Set((await findAbsent(target, manifest)).map(({ fingerprint }) => fingerprint));
  const sorted = manifest.objects
    .filter(({ kind, fingerprint }) => kind !== 'root' && !broken.has(fingerprint))
    .sort((a, b) => (a.fingerprint < b.fingerprint ? -1 : 1));
  const intact = new Map(sorted.map((object) => [object.fingerprint, object]));
  const { verified } = manifest.snapshot.next;
  const first = Math.max(
    sorted.findIndex(({ fingerprint }) => fingerprint > verified),
    0,
  );
  let budget = Math.max(reverifyBytes, sorted.reduce((sum, object) => sum + costOf(object), 0) / cycle);
  const queue = [...sorted.slice(first), ...sorted.slice(0, first)];
  const end = queue.findIndex((object) => (budget -= costOf(object)) <= 0);
  const sample = queue.splice(0, end < 0 ? queue.length : end + 1);
  const verify = (objects: readonly StoredObject[]): Promise<void> =>
    TaskPool.run(async (pool) => {
      for (const object of objects) {
        for (let at = 0; at < object.size; at += blockBytes) await pace();
        await pool.add(object.size, async () => {
          try {
            await readObject(target, manifest, object);
          } catch (error) {
            if (!isUnreadable(error) && !isBadSector(error)) throw error;
            intact.delete(object.fingerprint);
            broken.add(object.fingerprint);
          }
        });
      }
    });
  await verify(sample);
  // Damage seldom hits one object alone, and a single bad one prevents a restore.
  if (broken.size > 0) await verify(queue);
  return { intact, broken, verified: sample.at(-1)?.fingerprint ?? verified };
}

function costOf({ size }: StoredObject): number {
  return Math.max(size, minCost);
}

/** Disks, and file systems with checksums, report rot as an error of the read. */
function isBadSector(error: unknown): boolean {
  return (
    error instanceof RepositoryError && (error.cause as NodeJS.ErrnoException | undefined)?.code === 'EIO'
  );
}
