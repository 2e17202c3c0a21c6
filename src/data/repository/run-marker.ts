// Writers and rotations need no lock. A writer puts its marker before it reads the manifest whose objects it reuses, and
// checks the marker again after it has put its own manifest. A rotation revokes markers before it reads the manifests, and
// deletes no object of a series with a valid marker. So the rotation sees the new manifest, or the writer withdraws it.
import { snapshotPattern } from './layout.js';
import { RefusedDelete, RepositoryError } from './repository-error.js';
import type { Target } from './target.js';

/** An attempt to write the snapshot with this name. */
export type Run = { readonly series: string; readonly sequence: number; readonly name: string };
export type RunMarker = Run & {
  readonly path: string;
  /** `finished` stands in for the removal of `started`, in a target that refuses it. */
  readonly state: 'started' | 'cancelled' | 'finished';
  readonly isPartial: boolean;
};

const markerFile = new RegExp(
  String.raw`^runs/([0-9a-f]{16})-(\d{1,15})-(${snapshotPattern})\.(started|cancelled|finished)(\.part)?$`,
);

export function markerPath({ series, sequence, name }: Run, state: RunMarker['state']): string {
  return `runs/${series}-${sequence}-${name}.${state}`;
}

export async function putMarker(target: Target, run: Run, state: RunMarker['state']): Promise<void> {
  await target.put(markerPath(run, state), Buffer.from(`${state}\n`));
}

export async function listMarkers(target: Target): Promise<RunMarker[]> {
  const markers: RunMarker[] = [];
  for await (const { name: path } of target.list('runs')) {
    const [, series, sequence, name, ending, part] = markerFile.exec(path) ?? [];
    if (series === undefined || name === undefined) continue;
    const state = ending === 'started' || ending === 'finished' ? ending : 'cancelled';
    markers.push({ series, sequence: Number(sequence), name, path, state, isPartial: part !== undefined });
  }
  return markers;
}

/** The runs that can still complete their snapshot. */
export function liveRuns(markers: readonly RunMarker[]): Run[] {
  const whole = markers.filter(({ isPartial }) => !isPartial);
  const ended = new Set(whole.filter(({ state }) => state !== 'started').map(({ name }) => name));
  return whole.filter(({ name }) => !ended.has(name));
}

/** Makes a run's snapshot final. Never throws: a marker that stays only delays the rotation. */
export async function finishRun(target: Target, run: Run): Promise<void> {
  try {
    await target.remove(markerPath(run, 'started'));
  } catch (error) {
    if (error instanceof RefusedDelete) await putMarker(target, run, 'finished').catch(() => undefined);
  }
}

/** As long as a snapshot's run has not finished, its writer may withdraw it. */
export function isFinal(markers: readonly RunMarker[], snapshot: string): boolean {
  const own = markers.filter(({ name }) => name === snapshot);
  return own.length === 0 || own.some(({ state, isPartial }) => state === 'finished' && !isPartial);
}

export async function isLive(target: Target, run: Run): Promise<boolean> {
  return liveRuns(await listMarkers(target)).some(({ name }) => name === run.name);
}

export function superseded(): RepositoryError {
  return new RepositoryError('SUPERSEDED', 'this backup was canceled because a newer one took over');
}
