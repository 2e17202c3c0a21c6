import type { Detour } from '../../adapters/outbound-http/dial.js';
import { requestUrl } from '../../adapters/outbound-http/request-url.js';
import { read } from '../../chat/store-access/read-rows.js';
import { tables } from '../../chat/tables/tables.js';
import { Job, type JobObserver, type JobResult } from '../../platform/jobs/job.js';
import { backOffDelay } from '../../platform/retry/back-off.js';
import type { Store } from '../../storage/kv/store.js';
import type { Condition } from '../../node/conditions/conditions.js';
import { commitState, type CommitSource } from './commit-state.js';

// All in milliseconds.
const period = 60_000;
/** Short, so that a new leader takes over at once. */
const checkInterval = 1_000;
/** Healthchecks accepts five requests in a minute. */
const retryDelays = [15_000, 15_000, period] as const;

const failuresUntilCondition = 3;

export type HeartbeatOptions = {
  /** A secret. */
  readonly url: string;
  /** Undefined for a single server. */
  readonly nodeId: string | undefined;
  readonly cluster: CommitSource;
  /** Default: only this node connects. */
  readonly detour?: () => Detour | undefined;
  /** Whether this node leads, or stands in for a leader that hangs. */
  readonly isMyTurn: () => boolean;
  readonly areWritesFailing: () => boolean;
  /** Milliseconds of a monotonic clock. */
  readonly elapsed: () => number;
  readonly observer?: JobObserver;
  /** Milliseconds for a request. Default: 10,000. */
  readonly timeout?: number;
};

/**
 * Requests a URL every minute while the store has accounts and can commit, so that an outside service notices when that stops. Any doubt
 * means no request, which raises the alarm. It writes nothing to the store.
 */
export class Heartbeat {
  private readonly job: Job;
  private store: Pick<Store, 'read'> | undefined;
  private dueTime = -Infinity;
  private failures = 0;
  private problem = '';

  constructor(private readonly options: HeartbeatOptions) {
    this.job = new Job({
      name: 'heartbeat',
      observer: options.observer,
      interval: checkInterval,
      run: async () => (this.store ? this.check(this.store) : 'skipped'),
      // The condition reports failed requests, and other conditions report a failing store.
      onError: () => undefined,
    });
  }

  get conditions(): Condition[] {
    if (this.failures < failuresUntilCondition) return [];
    const { nodeId } = this.options;
    return [
      {
        id: 'HEARTBEAT_FAILING',
        severity: 'warning',
        nodeId: nodeId ?? 'standalone',
        message: `${nodeId ?? 'The server'} cannot send the heartbeat: ${this.problem}.`,
        remedy:
          'Check "heartbeat_url" in the configuration, and that this machine can reach the monitoring service.',
      },
    ];
  }

  /** Call it once the server serves requests. */
  start(store: Pick<Store, 'read'>): void {
    this.store = store;
    this.job.start();
  }

  async close(): Promise<void> {
    await this.job.close();
  }

  /** Sends the heartbeat if it is due. Throws if the store or the request fails. */
  async check(store: Pick<Store, 'read'>): Promise<JobResult> {
    const { url, cluster, isMyTurn, areWritesFailing, elapsed, timeout, detour } = this.options;
    if (!isMyTurn()) {
      this.failures = 0;
      return 'skipped';
    }
    const began = elapsed();
    if (began < this.dueTime || areWritesFailing() || (await commitState(cluster)) !== 'working')
      return 'skipped';
    // A quorum read: a leader that is cut off does not know it yet. Reading a row also fails during a restore.
    const [accounts] = await read(store, [tables.account.range().first(1)]);
    // A server whose volume is missing looks like a new one.
    if (accounts.length === 0) return 'skipped';
    const { body, problem } = await requestUrl(url, {
      signal: this.job.signal,
      detour: detour?.(),
      ...(timeout && { timeout }),
    });
    // Healthchecks responds with 200 even if it has no such check.
    const failure =
      problem ?? (body.trim() === 'OK (not found)' ? 'the service does not know this check' : undefined);
    this.dueTime = began + (failure === undefined ? period : backOffDelay(this.failures, retryDelays));
    this.failures = failure === undefined ? 0 : this.failures + 1;
    this.problem = failure ?? '';
    if (failure !== undefined) throw new Error(failure);
    return undefined;
  }
}
