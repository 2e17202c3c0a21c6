// Removes manifests first, and then the objects that no manifest names. run-marker.ts explains why the order of the steps
// makes this safe beside writers.
import { day } from '../../platform/time/durations.js';
import { manifestPath, parseManifestPath, parseObjectPath, seriesOf, timeOfName } from './layout.js';
import { manifestNames } from './list-snapshots.js';
import { readManifest, type Manifest, type SnapshotInfo } from './manifest.js';
import { RefusedDelete, RepositoryError, isUnreadable } from './repository-error.js';
import { retained, spanOf, type Retention } from './retention.js';
import { isFinal, listMarkers, liveRuns, putMarker, type RunMarker } from './run-marker.js';
import { furthest, inSeries, newestOfEachSeries, outlasts, replaces } from './series.js';
import type { Target } from './target.js';
import { TaskPool } from './task-pool.js';

export type RotateOptions = {
  /** Of the store whose snapshots are rotated. */
  readonly incarnation: string;
  readonly retention: Retention;
  readonly now: () => number;
  readonly signal?: AbortSignal | undefined;
};

export type Rotation = {
  readonly removedSnapshots: readonly string[];
  readonly removedObjects: number;
  readonly freedBytes: number;
  /** Series that have long been silent, but that only the operator may remove. */
  readonly abandonedSeries: readonly string[];
};

/** After this time, a run counts as killed even if no later one has succeeded. */
const maxRunAge = 3 * day;
/** Number of runs before a series can end another one. */
const minRuns = 3;

/** Deletes nothing if a manifest cannot be read. Throws RepositoryError. */
export async function rotate(target: Target, options: RotateOptions): Promise<Rotation> {
  const { incarnation, retention, now, signal } = options;
  const series = seriesOf(incarnation);
  const names = await manifestNames(target);
  const markers = await listMarkers(target);
  const sizes = new Map<string, number>();
  for await (const { name, size } of target.list('objects')) if (parseObjectPath(name)) sizes.set(name, size);

  const good: SnapshotInfo[] = [];
  const snapshots: SnapshotInfo[] = [];
  for (const listed of names) {
    signal?.throwIfAborted();
    const manifest = await manifestUnlessGone(target, listed);
    if (!manifest) continue;
    const { snapshot, objects } = manifest;
    snapshots.push(snapshot);
    if (isFinal(markers, snapshot.name) && objects.every(({ path, size }) => sizes.get(path) === size))
      good.push(snapshot);
  }
  const own = inSeries(good, series);
  const { dropped, abandonedSeries } = chooseDropped(snapshots, own, retention);
  let refusal: RefusedDelete | undefined;
  // Oldest first: if a retention period protects one snapshot, it protects the later ones too.
  for (const { name } of dropped) refusal ??= await tryRemove(target, manifestPath(name));
  await revokeRuns(target, markers, good, now());
  const freed = await sweep(target, sizes, signal);
  if (refusal) throw refusal;
  return { removedSnapshots: dropped.map(({ name }) => name), abandonedSeries, ...freed };
}

/** `good`: the complete snapshots of the rotating series, newest first. */
function chooseDropped(
  all: readonly SnapshotInfo[],
  good: readonly SnapshotInfo[],
  retention: Retention,
): Pick<Rotation, 'abandonedSeries'> & { readonly dropped: readonly SnapshotInfo[] } {
  const [newest] = good;
  if (!newest) return { dropped: [], abandonedSeries: [] };
  const own = inSeries(all, newest.series);
  const kept = new Set([
    ...retained(good, retention),
    // An incomplete snapshot displaces no complete one, but stays for its time: the missing object may be put back.
    ...retained(own, retention),
    ...furthest(good),
    // Objects of another series, or for other recipients, cannot be reused, and may be the last copy of a lost file.
    ...(newest.counts.unreadable ? newestOfEachScope(all) : []),
    ...(newest.lostPacks ? beforeLosses(own, newest.lostPacks) : []),
  ]);
  // The number of runs keeps a jump of the clock from ending another series.
  const isEstablished = newest.sequence >= Math.max(retention.last ?? 0, minRuns);
  const silent = newestOfEachSeries(all).filter(
    (other) => isEstablished && other.series !== newest.series && outlasts(newest, other, spanOf(retention)),
  );
  const removable = [
    ...own.filter(({ sequence }) => sequence <= newest.sequence),
    ...silent.filter((other) => replaces(newest, other)).flatMap(({ series }) => inSeries(all, series)),
  ];
  return {
    dropped: removable.filter((one) => !kept.has(one)).reverse(),
    abandonedSeries: silent.filter((other) => !replaces(newest, other)).map(({ series }) => series),
  };
}

function newestOfEachScope(all: readonly SnapshotInfo[]): Iterable<SnapshotInfo> {
  return new Map(
    all.toSorted((a, b) => a.sequence - b.sequence).map((one) => [one.next.scope, one]),
  ).values();
}

/**
 * The last snapshot before each of the losses that the newest one suffers from. It may have the lost messages in an
 * earlier version of their pack. `series`: newest first.
 */
function beforeLosses(series: readonly SnapshotInfo[], lost: number): SnapshotInfo[] {
  const found: SnapshotInfo[] = [];
  let fewest = lost;
  for (const snapshot of series) {
    const { lostPacks = 0 } = snapshot;
    if (lostPacks < fewest) found.push(snapshot);
    fewest = Math.min(fewest, lostPacks);
  }
  return found;
}

async function tryRemove(target: Target, path: string): Promise<RefusedDelete | undefined> {
  try {
    await target.remove(path);
    return undefined;
  } catch (error) {
    if (error instanceof RefusedDelete) return error;
    throw error;
  }
}

async function revokeRuns(
  target: Target,
  markers: readonly RunMarker[],
  good: readonly SnapshotInfo[],
  now: number,
): Promise<void> {
  const live = liveRuns(markers);
  let refusal: RefusedDelete | undefined;
  // A marker that ends a run must outlast the one that started it, or the run would be live again.
  const oldestFirst = markers.toSorted(
    (a, b) => a.sequence - b.sequence || Number(b.state === 'started') - Number(a.state === 'started'),
  );
  for (const marker of oldestFirst) {
    const isOvertaken = good.some(
      ({ series, sequence }) => series === marker.series && sequence > marker.sequence,
    );
    if (isOvertaken) refusal ??= await tryRemove(target, marker.path);
    const isLeftOver = isOvertaken ? refusal !== undefined : now - timeOfName(marker.name) > maxRunAge;
    if (isLeftOver && live.includes(marker))
      // This marker stays, so that a manifest that the run still puts cannot displace the last good one.
      await putMarker(target, marker, 'cancelled');
  }
}

/** `unused`: the sizes of all objects, listed before this call. */
async function sweep(
  target: Target,
  unused: Map<string, number>,
  signal: AbortSignal | undefined,
): Promise<Pick<Rotation, 'removedObjects' | 'freedBytes'>> {
  const partial: string[] = [];
  for await (const { name } of target.list('snapshots'))
    if (parseManifestPath(name)?.isPartial) partial.push(name);
  const live = liveRuns(await listMarkers(target));
  const freed = { removedObjects: 0, freedBytes: 0 };
  const names = await manifestNames(target);
  for (const name of names) {
    signal?.throwIfAborted();
    const manifest = await manifestUnlessGone(target, name);
    // Another rotation is at work, and a successor of this snapshot may have taken over its objects.
    if (!manifest) return freed;
    for (const { path } of manifest.objects) unused.delete(path);
  }
  // A writer that began during the steps above can use a manifest that another rotation removed before it was listed.
  live.push(...liveRuns(await listMarkers(target)));
  if ((await manifestNames(target)).some((name) => !names.includes(name))) return freed;
  await TaskPool.run(async (pool) => {
    for (const [path, size] of unused) {
      signal?.throwIfAborted();
      if (live.some(({ series }) => series === parseObjectPath(path)?.series)) continue;
      await pool.add(0, () => target.remove(path));
      freed.removedObjects += 1;
      freed.freedBytes += size;
    }
  });
  for (const path of partial)
    if (!live.some(({ name }) => name === parseManifestPath(path)?.name)) await target.remove(path);
  return freed;
}

async function manifestUnlessGone(target: Target, name: string): Promise<Manifest | undefined> {
  try {
    return await readManifest(target, name);
  } catch (cause) {
    if (!isUnreadable(cause)) throw cause;
    if (cause.code === 'NO_SNAPSHOT') return undefined;
    const advice = cause.code === 'NEWER' ? '' : '. Restore that file from a copy, or delete it.';
    throw new RepositoryError(cause.code, `old backups were not removed because ${cause.message}${advice}`, {
      cause,
    });
  }
}
