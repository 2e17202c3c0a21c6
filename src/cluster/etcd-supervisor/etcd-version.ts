/**
 * The first patch release with a fix, for each minor version of etcd 3 that got it. Older minor versions
 * don't have the fix, newer ones have had it since their first release.
 */
export type Since = Readonly<Record<number, number>>;

/** Fixes stale reads after a change of leader or a paused process. */
export const freshReads: Since = { 4: 42, 5: 28, 6: 9 };
/** Fixes watches that lose events when history is compacted. */
export const wholeWatches: Since = { 4: 34, 5: 15 };
/** Syncs the folder of a received snapshot, without which a power cut can leave a member unable to start. */
export const durableSnapshots: Since = { 5: 35, 6: 15, 7: 2 };
/** Syncs the folder after a defragmentation. For older versions the node does that, a moment later. */
export const durableDefragmentation: Since = { 5: 37, 6: 18, 7: 5 };
/** Gives up a Raft stream after 5 s of silence. For older versions the node restarts the member instead. */
export const streamTimeouts: Since = { 4: 0, 5: 37, 6: 18, 7: 5 };
/** Fixes stale reads from a leader that has been removed. Whether early 3.6 and 3.7 have the fault is unknown. */
export const safeLeaderRemoval: Since = { 5: 36 };
/** The minor versions that the etcd project still maintains. 3.4 ended with 3.4.45. */
export const maintained: Since = { 5: 0 };
/** Lets a member be added while another one is down. */
export const addsBesideDead: Since = { 5: 30, 6: 11 };
/** The next minor version can take over, according to etcd's upgrade guides for 3.6 and 3.7. */
export const handsOver: Since = { 4: 0, 5: 26, 6: 11 };

/** Fixes hashes that differ between members with the same data. */
export const comparableHashes: Since = { 4: 34, 5: 16 };

/** NaN if this is no version of etcd 3. */
export function parseVersion(version: string): { readonly minor: number; readonly patch: number } {
  const [, minor, patch] = /^3\.(\d+)\.(\d+)/.exec(version) ?? [];
  return { minor: Number(minor), patch: Number(patch) };
}

export function has(version: string, since: Since): boolean {
  const { minor, patch } = parseVersion(version);
  const first = since[minor];
  return first === undefined ? minor > Math.max(...Object.keys(since).map(Number)) : patch >= first;
}

/** Negative if `a` is older than `b`. */
export function compareVersions(a: string, b: string): number {
  const [left, right] = [parseVersion(a), parseVersion(b)];
  return left.minor - right.minor || left.patch - right.patch;
}
