import { z } from 'zod';
import { spansConflict } from '../../storage/etcd-files/term-spans.js';

export const spanSchema = z.object({
  term: z.number(),
  first: z.number(),
  last: z.number(),
  sample: z.object({ index: z.number(), crc: z.number() }).optional(),
});

export const progressSchema = z.object({
  memberId: z.string(),
  /** How often the node has started on its folder, and a random id of the last start. */
  starts: z.number(),
  startId: z.string(),
  /** The last entry of the Raft log that the member has applied. Every new term moves it, too. */
  index: z.number(),
});

/** How far a node has got. */
export type Progress = z.infer<typeof progressSchema>;

/** In the order in which nodes prevail in a conflict. `joined`: the member has had a leader since the node's start. */
export const standings = { starting: 0, joined: 1, follows: 2, leads: 3 } as const;

const testimonySchema = z.object({
  progress: progressSchema,
  /** The index and the term at the end of the node's log when it started. */
  startIndex: z.number(),
  startTerm: z.number().optional(),
  /** The node has not decided yet to start its member. */
  isWaiting: z.boolean().optional(),
  standing: z.number(),
  /** Of its committed entries. */
  spans: z.array(spanSchema).max(1_000),
  /** How far it has seen the recipient get. */
  seen: progressSchema.optional(),
});

/** What one node tells another about both of them. */
export type Testimony = z.infer<typeof testimonySchema>;

/** `preparing`: the node is still checking its files. */
export type Reply = Testimony | 'preparing' | 'late' | undefined;

export function parseTestimony(text: string): Testimony | undefined {
  try {
    return testimonySchema.parse(JSON.parse(text));
  } catch {
    return undefined;
  }
}

/** Whether the node has started with less than a witness has seen it have. */
export function isRolledBack({ progress, startIndex }: Testimony, seen: Progress | undefined): boolean {
  if (seen?.memberId !== progress.memberId || seen.startId === progress.startId) return false;
  return seen.starts >= progress.starts || seen.index > startIndex;
}

/** Whether the running node has gone back in time, as after a snapshot that includes its memory. */
export function isRewound({ progress }: Testimony, seen: Progress | undefined): boolean {
  return seen?.startId === progress.startId && seen.index > progress.index;
}

/** `outranked`: the two nodes have committed different histories, and the other one prevails. */
export function compareHistories(own: Testimony, other: Testimony): 'same' | 'prevails' | 'outranked' {
  if (!spansConflict(own.spans, other.spans)) return 'same';
  if (own.standing !== other.standing) return own.standing < other.standing ? 'outranked' : 'prevails';
  // Members that have found a leader leave the decision to the leader's node.
  if (own.standing !== standings.starting) return 'prevails';
  const [ours, theirs] = [own.spans.at(-1), other.spans.at(-1)];
  const order =
    (ours?.term ?? 0) - (theirs?.term ?? 0) ||
    (ours?.last ?? 0) - (theirs?.last ?? 0) ||
    (ours?.sample?.crc ?? 0) - (theirs?.sample?.crc ?? 0);
  return order < 0 ? 'outranked' : 'prevails';
}
