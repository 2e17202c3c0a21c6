import { minute } from '../../platform/time/durations.js';

/** Totals since the start of the server. */
export type Counts = Readonly<
  Record<
    | 'calls'
    | 'unavailable'
    | 'internal'
    | 'refusedFiles'
    | 'guesses'
    | 'limited'
    | 'overloaded'
    | 'slowReaders'
    | 'sends'
    | 'slowSends'
    | 'batches'
    | 'slowBatches'
    | 'unknownCommits'
    | 'leaderChanges',
    number
  >
>;

/** Present values. `connectionShare`: of the limit. */
export type Levels = Readonly<
  Record<'commitsWaiting' | 'feedLagSeconds' | 'loopDelaySeconds' | 'memoryBytes' | 'connectionShare', number>
>;

export type RateRule = {
  readonly id: string;
  /** All nodes count the same events. */
  readonly isClusterWide?: boolean;
  /** Milliseconds over which `rise` counts, and for which the rule has to hold. Default: 0. */
  readonly window?: number;
  readonly lasting?: number;
  readonly holds: (rise: (name: keyof Counts) => number, levels: Levels) => boolean;
  readonly message: (node: string) => string;
  readonly remedy: string;
};

/** Longer than a window of five minutes, so that the one burst of a restart or an election never counts. */
const pastOneBurst = 6 * minute;

/** The thresholds of ops/alerts.yaml, all as warnings. A share also needs a few cases, because one request of ten means nothing. */
export const rateRules: readonly RateRule[] = [
  {
    id: 'INTERNAL_ERRORS',
    window: 5 * minute,
    holds: (rise) => rise('internal') > 0,
    message: (node) => `Requests to ${node} are failing with internal errors.`,
    remedy: 'Search its log for "a call failed", and report the errors.',
  },
  {
    id: 'REQUESTS_FAILING',
    window: 5 * minute,
    lasting: pastOneBurst,
    holds: (rise) => rise('unavailable') > Math.max(5, 0.05 * rise('calls')),
    message: (node) => `More than 5% of the requests to ${node} are failing as unavailable.`,
    remedy: 'Check its network, disk and log.',
  },
  {
    id: 'OUTCOMES_UNKNOWN',
    window: 5 * minute,
    lasting: pastOneBurst,
    holds: (rise) => rise('unknownCommits') > 10,
    message: (node) => `Writes on ${node} keep timing out. Clients retry them safely.`,
    remedy: 'Look for a slow disk or packet loss.',
  },
  {
    id: 'FILES_REFUSED',
    window: 10 * minute,
    holds: (rise) => rise('refusedFiles') > 0,
    message: (node) =>
      `Uploads or downloads are failing on ${node}, because file storage is full or unavailable.`,
    remedy: 'See its log for the cause.',
  },
  {
    id: 'SLOW_SENDS',
    window: 5 * minute,
    lasting: 10 * minute,
    holds: (rise) => rise('slowSends') > Math.max(2, 0.01 * rise('sends')),
    message: (node) => `More than 1% of the messages sent through ${node} take over a second.`,
    remedy: 'Check the disks, CPUs and network of the nodes.',
  },
  {
    id: 'SLOW_STORE',
    window: 5 * minute,
    lasting: 10 * minute,
    holds: (rise) => rise('slowBatches') > Math.max(2, 0.01 * rise('batches')),
    message: (node) => `More than 1% of the database writes on ${node} take over half a second.`,
    remedy: 'Check for a slow disk or network. Give the data its own disk.',
  },
  {
    id: 'COMMITS_WAITING',
    lasting: minute,
    holds: (_, { commitsWaiting }) => commitsWaiting > 2_000,
    message: (node) => `Writes are queuing up on ${node}, because the database cannot keep up.`,
    remedy: 'Find out who is sending so much, lower limits.sends, or use faster disks.',
  },
  {
    id: 'FEED_LAGGING',
    lasting: minute,
    holds: (_, { feedLagSeconds }) => feedLagSeconds > 5,
    message: (node) => `Messages reach the clients of ${node} more than 5 seconds late.`,
    remedy: 'Check its log and load. Restart it if you find no cause.',
  },
  {
    // A rolling restart of five nodes can change the leader five times.
    id: 'LEADER_CHANGING',
    isClusterWide: true,
    window: 15 * minute,
    holds: (rise) => rise('leaderChanges') > 6,
    message: () => 'The cluster keeps holding elections, and each one pauses writes.',
    remedy: 'Check the disks, CPUs and network of the nodes.',
  },
  {
    id: 'OVERLOADED',
    window: 2 * minute,
    lasting: 5 * minute,
    holds: (rise) => rise('overloaded') > 0,
    message: (node) => `Requests are being rejected because ${node} is overloaded.`,
    remedy: 'Check its CPU and disk, and spread clients over more nodes (docs/admin/sizing.md).',
  },
  {
    id: 'CPU_BUSY',
    lasting: 5 * minute,
    holds: (_, { loopDelaySeconds }) => loopDelaySeconds > 0.25,
    message: (node) => `There is more work on ${node} than one CPU core can handle.`,
    remedy: 'Spread clients over more nodes, or use faster machines (docs/admin/sizing.md).',
  },
  {
    id: 'MEMORY_HIGH',
    lasting: 10 * minute,
    holds: (_, { memoryBytes }) => memoryBytes > 1.5e9,
    message: (node) => `Holdfast is using more than 1.5 GB of memory on ${node}, not counting the database.`,
    remedy: 'Unless many connected clients explain it (docs/admin/sizing.md), restart it and report a bug.',
  },
  {
    id: 'PASSWORDS_GUESSED',
    window: 10 * minute,
    holds: (rise) => rise('guesses') > 50,
    message: (node) => `Someone may be guessing passwords on ${node}, and is being slowed down.`,
    remedy: 'Run "holdfast admin log-level debug" to see their IP addresses in the log, and block them.',
  },
  {
    id: 'LIMITS_REACHED',
    window: 10 * minute,
    holds: (rise) => rise('limited') > 100,
    message: (node) => `Many requests to ${node} are being rejected because they exceed a limit.`,
    remedy:
      'The metric holdfast_refusals_total shows which limit. Look for a runaway script, or raise the limit (docs/admin/configuration.md#limits).',
  },
  {
    id: 'SLOW_READERS',
    window: 10 * minute,
    holds: (rise) => rise('slowReaders') > 20,
    message: (node) => `Many clients of ${node} are being disconnected because they read too slowly.`,
    remedy: 'If all clients are affected, turn off buffering in your proxy.',
  },
  {
    id: 'CONNECTIONS_HIGH',
    lasting: 5 * minute,
    holds: (_, { connectionShare }) => connectionShare > 0.8,
    message: (node) => `More than 80% of the connections that ${node} allows are in use.`,
    remedy: 'Add nodes, or raise limits.connections.',
  },
];
