import { backOffDelay } from '../../platform/retry/back-off.js';
import type { Condition } from '../conditions/conditions.js';
import { checks, needsLeader, type Check, type Finding } from './vitals.js';

/** Milliseconds of service without a finding until a node is fit again. */
const recovery = 10_000;
/** Milliseconds for which it then does not lead. Each relapse doubles them, until it has been fit for `reset`. */
const probation = { first: 60_000, longest: 32 * 60_000, reset: 60 * 60_000 };

const subjects: Readonly<Record<Check, { readonly work: string; readonly remedy: string }>> = {
  sync: { work: 'Writing to its disk', remedy: 'Check its disk for errors, throttling and other load.' },
  files: { work: 'Opening a small file', remedy: 'Check its disk and its CPU load.' },
  process: {
    work: 'Waiting for a CPU',
    remedy: 'Check its CPU limit, its load, and whether it is swapping.',
  },
  member: { work: 'A request to its etcd member', remedy: 'Check its disk and its CPU load.' },
  read: { work: 'Reading the latest data', remedy: 'Check its disk and its network connection.' },
  commit: {
    work: 'Replicating a small write',
    remedy: 'Check its network for packet loss, throttling or a wrong MTU, and check its disk.',
  },
};

/** Whether a node is fit to serve and to lead. All times are milliseconds of a monotonic clock. */
export class Fitness {
  /** Undefined while the node is fit. Only a finding that is closer to the cause replaces it. */
  finding: (Finding & { readonly errorCode?: string | undefined }) | undefined;
  private lastTrouble = -Infinity;
  private relapses = 0;
  private probationEnd = -Infinity;
  private requestEnd = -Infinity;

  constructor(private readonly now: () => number) {}

  /** Why the node should not lead now. */
  get asideReason(): 'unfit' | 'operator' | 'probation' | undefined {
    if (this.finding) return 'unfit';
    if (this.now() < this.requestEnd) return 'operator';
    return this.now() < this.probationEnd ? 'probation' : undefined;
  }

  /** Whether the node would work under another leader. A leader must not stay because of the harm that it does itself. */
  get isSound(): boolean {
    return !this.finding || needsLeader(this.finding.check);
  }

  /** Call this after each comparison. A node that is out of service can't show that it has recovered. */
  note(finding: Fitness['finding'], isServing: boolean): void {
    const now = this.now();
    if (finding && !this.finding)
      this.relapses = now - this.lastTrouble < probation.reset ? this.relapses + 1 : 0;
    if (finding && (!this.finding || checks.indexOf(finding.check) < checks.indexOf(this.finding.check)))
      this.finding = finding;
    if (!this.finding) return;
    if (finding || !isServing) this.lastTrouble = now;
    if (now - this.lastTrouble < recovery) return;
    this.finding = undefined;
    this.probationEnd = now + backOffDelay(this.relapses, probation);
  }

  /** For an operator's request, which replaces any earlier one. */
  keepAside(duration: number): void {
    this.requestEnd = this.now() + duration;
  }

  conditions(nodeId: string): Condition[] {
    if (!this.finding) return [];
    const { evidence, remedy } = describe(this.finding);
    return [
      {
        id: 'NODE_UNFIT',
        severity: 'critical',
        nodeId,
        message: `${nodeId} is only partly working. ${evidence}`,
        remedy: `${remedy} Healthy nodes take over its work until it recovers (docs/admin/failures.md#a-node-that-only-partly-works).`,
      },
    ];
  }
}

function describe({ check, time, others, errorCode }: NonNullable<Fitness['finding']>): {
  evidence: string;
  remedy: string;
} {
  if (time === Infinity)
    return errorCode === 'EMFILE' || errorCode === 'ENFILE'
      ? {
          evidence: `It cannot open any more files or connections (${errorCode}).`,
          remedy: 'Raise its limit on open files, and restart it.',
        }
      : {
          evidence: `It cannot use its data folder (${errorCode ?? 'unknown error'}).`,
          remedy: 'Check that its disk is mounted and writable.',
        };
  const { work, remedy } = subjects[check];
  // Other nodes make no trial commits to compare with.
  const contrast =
    others === undefined
      ? 'and its requests to the other nodes timed out'
      : check === 'commit'
        ? 'although the other nodes are working normally'
        : `compared with at most ${Math.ceil(others)} ms on other nodes`;
  return { evidence: `${work} took at least ${Math.round(time)} ms, ${contrast}.`, remedy };
}
