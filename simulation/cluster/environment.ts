import type { Random } from '../../robustness/random.js';
import type { StoreCall } from '../store/replica.js';
import { Revisions } from '../store/revisions.js';
import type { Trace } from '../world/trace.js';
import type { Process } from '../world/world.js';

/** The share of calls that each fault meets. `lag`: the most milliseconds by which a replica is behind. */
export const calm = { slow: 0, lag: 0, unavailable: 0, unknown: 0, late: 0, compacted: 0, providers: 0 };

/** `strike`: stops the node. Without it, the call fails, and a commit's outcome is unknown. */
export type CallFault = { readonly when: 'before' | 'after'; readonly strike?: (() => void) | undefined };

/** What the nodes and clients of one run share. */
export class Environment {
  readonly data = new Revisions();
  /** By kind, the details of its first case. */
  readonly findings = new Map<string, string>();
  /** The jobs during whose runs their node has committed. */
  readonly writingJobs = new Set<string>();
  rates = calm;
  requestCount = 0;
  onStoreCall: ((node: Process, call: StoreCall) => CallFault | undefined) | undefined;

  /** `random`: for delays and the faults of single calls. */
  constructor(
    readonly random: Random,
    readonly trace: Trace | undefined,
  ) {}

  /** Milliseconds for one way between two machines. */
  delay(): number {
    const share = this.random.next();
    return this.meets('slow') ? 400 * share * share : 0.1 + 4 * share * share * share;
  }

  meets(fault: keyof typeof calm): boolean {
    return this.rates[fault] > 0 && this.random.chance(this.rates[fault]);
  }

  /** `kind`: the same for all cases of one bug, so it has no IDs or figures. */
  report(kind: string, details: unknown = ''): void {
    if (this.findings.has(kind)) return;
    this.trace?.add('fault', `FOUND ${kind}`);
    this.findings.set(kind, details instanceof Error ? String(details.stack) : String(details));
  }
}
