import type { MemberStatus } from './member-status.js';

/**
 * `warn`: an operator should act. `full`: only writes that free space or page are accepted. The rest of the quota is
 * reserved for them. When the quota is reached, etcd itself refuses every write.
 */
export type SpaceLevel = 'ok' | 'warn' | 'full';

export type SpaceStatus = {
  /** Size of the member's database file, which etcd compares with the quota. */
  readonly sizeBytes: number;
  /** Bytes of the file that contain data. */
  readonly inUseBytes: number;
  readonly quotaBytes: number;
  readonly level: SpaceLevel;
};

/** Levels begin at these parts of the quota. */
const warnAt = 0.7;
const fullAt = 0.9;
/** Below this part of the quota, deletions still fit. */
const roomToDeleteBelow = 0.98;
/** Minimum number of bytes reserved for deletions, but no more than a sixth of a small quota. */
const reserve = 4 * 1_024 * 1_024;
/** A level ends this far below the point where it begins, so that it does not flap. */
const hysteresis = 0.03;

/** `before`: the previous level. */
export function spaceStatus(status: MemberStatus, quotaBytes: number, before: SpaceLevel): SpaceStatus {
  const { sizeBytes, inUseBytes } = status;
  const used = sizeBytes / quotaBytes;
  const alarmed = status.alarms.some(({ type }) => type === 'NOSPACE');
  const isFull = alarmed || used >= fullPart(quotaBytes) - (before === 'full' ? hysteresis : 0);
  const level = isFull ? 'full' : used >= warnAt - (before === 'ok' ? 0 : hysteresis) ? 'warn' : 'ok';
  return { sizeBytes, inUseBytes, quotaBytes, level };
}

/**
 * Whether to clear the member's alarm. Deleting a message writes, so the alarm prevents it. A file that is
 * full of data is therefore relieved as well, once a defragmentation has nothing more to give back.
 */
export function isRelieved(space: SpaceStatus): boolean {
  const used = space.sizeBytes / space.quotaBytes;
  return used < fullPart(space.quotaBytes) || (hasRoomToDelete(space) && !hasFreePages(space));
}

/** The share that is used of the space between the level `full` and the quota. */
export function reserveUsed({ sizeBytes, quotaBytes }: SpaceStatus): number {
  const full = fullPart(quotaBytes);
  return Math.max(0, (sizeBytes / quotaBytes - full) / (1 - full));
}

export function hasRoomToDelete({ sizeBytes, quotaBytes }: SpaceStatus): boolean {
  return sizeBytes / quotaBytes < roomToDeleteBelow;
}

/** Whether a defragmentation would give a full member some room. */
function hasFreePages({ sizeBytes, inUseBytes, quotaBytes }: SpaceStatus): boolean {
  return sizeBytes - inUseBytes >= quotaBytes * 0.02;
}

/** The part of the quota at which the level is `full`. */
function fullPart(quotaBytes: number): number {
  return Math.min(fullAt, 1 - Math.min(reserve / quotaBytes, 1 / 6));
}

/** Whether to compact history early, to avoid reaching the level `warn`. */
export function isTight({ sizeBytes, quotaBytes }: SpaceStatus): boolean {
  return sizeBytes / quotaBytes >= warnAt - 0.1;
}

/**
 * Whether a defragmentation is worthwhile. It rewrites the database and returns its free pages to the disk.
 * Since the member does not answer during it, it must free a lot of space, unless space is short. After a
 * long time, less is enough.
 */
export function defragmentationPays(space: SpaceStatus, sinceLast: number, longTime: number): boolean {
  const { sizeBytes, inUseBytes, quotaBytes, level } = space;
  const free = sizeBytes - inUseBytes;
  if (level === 'full') return hasFreePages(space);
  if (isTight(space)) return free >= quotaBytes * 0.1;
  if (sizeBytes >= quotaBytes * 0.1 && free >= sizeBytes * 0.5) return true;
  return sinceLast >= longTime && free >= Math.max(1_048_576, sizeBytes * 0.05);
}
