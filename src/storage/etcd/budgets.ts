/** How long things may take, in milliseconds, and how much goes into a batch. docs/development/design/storage.md#etcd-in-a-cluster. */
export const budgets = {
  /** Total time of a commit. */
  commit: 3_000,
  /** Minimum time left to send a commit. A commit with less time is refused. */
  commitLeft: 500,
  /** Total time of a read with all its attempts. */
  read: 3_000,
  /** Time for this node's member to apply a revision that a read needs, before the others are asked. */
  apply: 200,
  /** Pause between two attempts to read. */
  readPause: 50,
  /** Time for opening the store, until the feed has started. */
  open: 5_000,
  /** After this time without a leader, running calls end and new ones are refused. */
  leaderless: 2_000,
  /**
   * After this time without an answer to any call, the same happens. It is shorter than a call may take, so
   * that later calls are refused at once.
   */
  unanswered: 2_800,
  /** A call that takes longer than this makes the store check its member's state, again after each `poll`. */
  slow: 200,
  poll: 100,
  /** Time for the answer about the member's state. */
  status: 1_500,
  /** After a change of leader, time for the answers to commits that were sent before it. */
  grace: 150,
  /** After this time without an answer, the store sends a read of its own. */
  silence: 1_500,
  /** A quorum read that takes less than `prompt` stands in for the health checks' reads, until `promptFor` after its start. */
  prompt: 100,
  promptFor: 500,
  /** Pause before a broken feed is resumed. */
  feedPause: 100,
  /** Interval of checks whether a full cluster has space again. */
  spaceCheck: 500,
} as const;

export const batchLimits = {
  commits: 1_000,
  /** Bytes of keys and values. */
  bytes: 1_000_000,
  inFlight: 2,
  /** Number of waiting commits from which a second batch is sent in parallel. */
  worthwhile: 256,
  /**
   * Maximum size of a commit that is forwarded to the leader's node, in bytes. Larger ones gain little from
   * sharing a batch.
   */
  forwarded: 65_536,
} as const;
