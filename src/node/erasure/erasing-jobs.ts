import type { JobObserver, JobOutcome } from '../../platform/jobs/job.js';
import type { Condition } from '../conditions/conditions.js';
import { filesNotErased } from './erasure-conditions.js';

/** The jobs that rewrite packs, delete unused files, and remove this node's copies of both. */
const names = new Set(['packing', 'retention', 'blob_copies']);
/** Milliseconds of failures after which a job counts as stuck. */
const stuckAfter = 3 * 3_600_000;

/** Reports when a job that erases packs or uploaded files keeps failing. Passes all events on to `next`. */
export class ErasingJobs implements JobObserver {
  /** By `performance.now`. */
  private readonly failingSince = new Map<string, number>();

  /** `lacksFiles`: whether the node has files left to copy. `blob_copies` fails then, but only after it has erased. */
  constructor(
    private readonly nodeId: string,
    private readonly next: JobObserver,
    private readonly lacksFiles: () => boolean,
  ) {}

  get rest(): JobObserver['rest'] {
    return this.next.rest;
  }

  get conditions(): Condition[] {
    const stuck = [...this.failingSince].flatMap(([name, since]) =>
      performance.now() - since >= stuckAfter ? [name] : [],
    );
    return stuck.length === 0 ? [] : [filesNotErased(this.nodeId, stuck)];
  }

  onStart(name: string): void {
    this.next.onStart(name);
  }

  onRun(name: string, outcome: JobOutcome, milliseconds: number): void {
    this.next.onRun(name, outcome, milliseconds);
    if (!names.has(name)) return;
    if (outcome !== 'error' || (name === 'blob_copies' && this.lacksFiles())) this.failingSince.delete(name);
    else if (!this.failingSince.has(name)) this.failingSince.set(name, performance.now());
  }
}
