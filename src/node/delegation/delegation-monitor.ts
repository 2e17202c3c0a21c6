import { Job, type JobObserver, type JobResult } from '../../platform/jobs/job.js';
import { timeoutSignal } from '../../platform/jobs/timeout-signal.js';
import type { Zone } from '../dns/zone.js';
import type { Condition } from '../conditions/conditions.js';
import { blockedServers, type Transport } from './blocked-servers.js';
import { compareDelegation } from './compare-delegation.js';
import { delegationConditions, uncheckedCondition } from './delegation-conditions.js';
import { ParentUnknown, readReferrals, whyUnchecked, type ParentSettings } from './parent-zone.js';

/** Milliseconds between checks, while all is well and otherwise. */
const intervals = { calm: 5 * 60_000, troubled: 60_000 };
/** Milliseconds. */
const firstDelay = 10_000;
const timeout = 5_000;
/** Consecutive checks that have to fail until that is listed. */
export const maxFailures = 10;

export type DelegationMonitorDependencies = {
  readonly nodeId: string;
  readonly settings: ParentSettings;
  readonly zone: () => Zone;
  /** Throws if that public address gives no DNS response. */
  readonly askNode: (host: string, transport: Transport, signal: AbortSignal) => Promise<unknown>;
  readonly observer: JobObserver | undefined;
};

/** Compares the parent zone with the members. Every node does, because any of them may be down. */
export class DelegationMonitor {
  private readonly job: Job;
  private failures = 0;
  private found: readonly Condition[] = [];

  constructor(private readonly dependencies: DelegationMonitorDependencies) {
    this.job = new Job({
      name: 'delegation_check',
      observer: dependencies.observer,
      firstDelay,
      interval: () => (this.failures + this.found.length > 0 ? intervals.troubled : intervals.calm),
      run: async () => this.check(),
      // The observer counts the failure, and reports a job that keeps failing.
      onError: () => undefined,
    });
  }

  get conditions(): readonly Condition[] {
    return this.found;
  }

  start(): void {
    if (whyUnchecked(this.dependencies.settings) === undefined) this.job.start();
  }

  async check(): Promise<JobResult> {
    const { nodeId, settings, zone, askNode } = this.dependencies;
    try {
      const referrals = await readReferrals(settings, timeout, this.job.signal);
      const { name, nodes, current } = zone();
      this.failures = 0;
      // A node that is cut off may have missed a change of the members.
      if (!current) return this.holdBack();
      const delegation = compareDelegation(name, nodes, referrals);
      const isInUse = delegation.state === 'matches' || delegation.state === 'differs';
      const signal = timeoutSignal(timeout, this.job.signal);
      const ask = async (host: string, transport: Transport) => askNode(host, transport, signal);
      const blocked = isInUse ? await blockedServers(nodeId, zone(), ask) : [];
      this.found = [...delegationConditions(name, delegation), ...blocked];
      return undefined;
    } catch (error) {
      if (!(error instanceof ParentUnknown)) throw error;
      this.failures += 1;
      if (this.failures < maxFailures) return this.holdBack();
      this.found = [uncheckedCondition(nodeId, settings.zone, error.message)];
      return 'skipped';
    }
  }

  async close(): Promise<void> {
    await this.job.close();
  }

  /** A result that cannot be confirmed is neither announced nor resolved. */
  private holdBack(): JobResult {
    this.found = this.found.flatMap((one) => (one.nodeId === '' ? [{ ...one, isExpected: true }] : []));
    return 'skipped';
  }
}
