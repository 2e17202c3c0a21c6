// A node times a few kinds of work once a second, and compares its times with those of the other nodes
// (docs/development/design/cluster.md#a-node-that-only-partly-works). Only a node that is much slower than a majority is to blame.

/** Causes first: slow work of one kind can slow down all later kinds. */
export const checks = ['sync', 'files', 'process', 'member', 'read', 'commit'] as const;
export type Check = (typeof checks)[number];

/** Milliseconds for each kind of work that was measured. Infinity: the work fails. */
export type Vitals = Readonly<Partial<Record<Check, number>>>;

/** `floor`: shorter times do no harm. `factor`: times the others' time. `rounds`: two thirds of these must be slow. */
type Rule = { readonly floor: number; readonly factor: number; readonly rounds: number };

const rules: Readonly<Record<Check, Rule>> = {
  sync: { floor: 50, factor: 5, rounds: 12 },
  files: { floor: 200, factor: 5, rounds: 6 },
  process: { floor: 50, factor: 5, rounds: 6 },
  member: { floor: 40, factor: 5, rounds: 6 },
  read: { floor: 500, factor: 5, rounds: 12 },
  // A commit waits for several syncs and round trips.
  commit: { floor: 700, factor: 10, rounds: 6 },
};
/** Work that takes this many milliseconds has stalled, and fewer rounds prove it. */
const stall = { time: 900, rounds: 3 };
const keptRounds = 12;
const reportedRounds = 5;
/** Milliseconds. Shorter peaks are ordinary, and no sign of a common slowdown. */
const jitter = 50;
/** Rounds for which a node relies on the other nodes' sync time. */
const trustedRounds = 20;
/** Milliseconds that a leader assumes for the other nodes if too few respond. */
const assumedTime = 150;

/** `time`: this node's. `others`: theirs, or undefined if too few respond. Both in milliseconds. */
export type Finding = { readonly check: Check; readonly time: number; readonly others: number | undefined };

/** Whether a bad leader can make this work slow on a healthy node. */
export function needsLeader(check: Check): boolean {
  return check === 'read' || check === 'commit';
}

type Round = { readonly measured: Vitals; readonly unexplained: Vitals; readonly leaderId: string };

/** A node's last measurements. */
export class VitalsWindow {
  private rounds: readonly Round[] = [];
  private othersSync = { time: 0, age: 0 };

  /** `unexplained`: the part of each time that is not due to the node's own load. `leaderId`: when the work began. */
  add(measured: Vitals, unexplained: Vitals, leaderId = ''): void {
    this.rounds = [...this.rounds, { measured, unexplained, leaderId }].slice(-keptRounds);
    this.othersSync.age += 1;
  }

  /** Doubts cause trial commits, so nodes with equally slow disks would otherwise keep each other busy forever. */
  learn(comparison: Comparison): void {
    const time = timeOfOthers('sync', comparison) ?? Infinity;
    this.othersSync = { time: time === Infinity ? 0 : time, age: 0 };
  }

  get isInDoubt(): boolean {
    const { time, age } = this.othersSync;
    const commonSync = age < trustedRounds ? Math.min(time, this.rounds.at(-1)?.measured.sync ?? 0) : 0;
    return checks.some((check) => {
      const { floor, factor } = rules[check];
      return (this.sorted('unexplained', check, 2).at(-1) ?? 0) >= Math.max(floor, factor * commonSync);
    });
  }

  /** What counts against this node: the times that have lasted, without any waits for a former leader. */
  lasting(leads: boolean, leaderId = ''): Vitals {
    return mapChecks((check) => {
      const counted = this.rounds.filter((one) => !needsLeader(check) || one.leaderId === leaderId);
      const [shortest = 0] = this.sorted('unexplained', check, stall.rounds, counted);
      const { rounds } = rules[check];
      const usual = this.sorted('unexplained', check, rounds, counted)[rounds / 3] ?? 0;
      // A follower's stall may be the leader's fault, and ends its service anyway.
      const hasStalled = shortest >= stall.time && (leads || !needsLeader(check));
      return Math.max(usual, hasStalled ? shortest : 0);
    });
  }

  /** What other nodes compare themselves with. It errs on the slow side, so that a common slowdown blames no one. */
  get reported(): Vitals {
    return mapChecks((check) => {
      const times = this.sorted('measured', check, reportedRounds);
      const peak = Math.max(times.at(-2) ?? 0, this.rounds.at(-1)?.measured[check] ?? 0);
      return peak >= jitter ? peak : (times[Math.floor(reportedRounds / 2)] ?? 0);
    });
  }

  private sorted(
    kind: 'measured' | 'unexplained',
    check: Check,
    count: number,
    rounds = this.rounds,
  ): number[] {
    const times = Array.from({ length: count }, (_, i) => rounds.at(-1 - i)?.[kind][check] ?? 0);
    return times.sort((a, b) => a - b || 0);
  }
}

export function mapChecks(timeOf: (check: Check) => number): Vitals {
  return Object.fromEntries(checks.map((check) => [check, timeOf(check)]));
}

export type Comparison = {
  readonly own: Pick<VitalsWindow, 'lasting' | 'reported'>;
  readonly leads: boolean;
  /** The leading member. */
  readonly leaderId?: string | undefined;
  readonly isUnfit: boolean;
  /** The other voters that have just responded. */
  readonly others: readonly { readonly vitals: Vitals; readonly leads: boolean; readonly sound: boolean }[];
  /** Including this node, and those that are down. */
  readonly voters: number;
  /** Milliseconds to the most distant node, without load. */
  readonly roundTrip: number;
};

/** Returns the first kind of work that this node alone is bad at. */
export function compareVitals(comparison: Comparison): Finding | undefined {
  const { own, leads, leaderId, isUnfit } = comparison;
  const lasting = own.lasting(leads, leaderId);
  for (const check of checks) {
    const time = lasting[check] ?? 0;
    const { floor } = rules[check];
    // Otherwise a node near the limit would come and go.
    const factor = rules[check].factor / (isUnfit ? 2 : 1);
    const others = timeOfOthers(check, comparison);
    // A leader with bad links may hear from no node, while Raft's small heartbeats keep it in the lead.
    const unheard = check === 'commit' && leads ? assumedTime : Infinity;
    const distance = needsLeader(check) ? comparison.roundTrip : 0;
    // If this node's own disk or processor explains a slow commit, the earlier checks decide.
    const local = check === 'commit' ? slowestUpTo('member', own.reported) : 0;
    if (time >= Math.max(floor, factor * Math.max(others ?? unheard, distance, local)))
      return { check, time, others };
  }
  return undefined;
}

/** The time that a majority keeps without this node, or else with it. Undefined if too few respond for either. */
function timeOfOthers(check: Check, { leads, others, voters }: Comparison): number | undefined {
  // Everyone's reads and commits wait for the leader, so they can't excuse it.
  const last = check === 'commit' && leads ? 'member' : check;
  // An unfit node may be quick only because it has no work.
  const times = others
    .map(({ vitals, sound }) => (sound ? slowestUpTo(last, vitals) : Infinity))
    .sort((a, b) => a - b || 0);
  const half = Math.floor(voters / 2);
  const time = times[half] ?? times[half - 1];
  if (time === undefined || leads || !needsLeader(check)) return time;
  return Math.max(time, slowestUpTo('commit', others.find((one) => one.leads)?.vitals ?? {}));
}

/** Infinity for a node that reports no times. */
export function slowestUpTo(last: Check, vitals: Vitals): number {
  return Math.max(...checks.slice(0, checks.indexOf(last) + 1).map((check) => vitals[check] ?? Infinity));
}
