import type { LogPosition } from '../../storage/etcd-files/raft-log.js';

/** How far a member's copy of the data goes. */
export type CopyPosition = {
  readonly revision: number;
  /** The end of its Raft log. Nodes that have a leader and some damaged folders do not tell it. */
  readonly log?: LogPosition;
  /** Milliseconds since 1970. */
  readonly lastWriteTime?: number;
};

/** Positive if `a` is newer. By Raft's rule for elections, the newer log has all acknowledged writes of the other. */
export function compareCopies(a: CopyPosition, b: CopyPosition): number {
  if (!a.log || !b.log) return a.revision - b.revision;
  return a.log.term - b.log.term || a.log.index - b.log.index;
}
