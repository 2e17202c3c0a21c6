import { RateLimit, type Rate } from '../../chat/concurrency/rate-limit.js';
import { ChatError } from '../../chat/errors/chat-error.js';
import { Job, type JobObserver } from '../../platform/jobs/job.js';
import { networkOf } from '../../rpc/limits/client-address.js';
import { Admissions } from './admissions.js';
import { Enrolments } from './enrolments.js';
import type { JoinContext } from './join-context.js';
import { JoinTokens } from './join-tokens.js';
import { LearnerReconciler } from './learner-reconciler.js';

/** For each network. A waiting node asks once a second, and several can share a network. */
const requestRate: Rate = { burst: 100, perMinute: 600 };
/** Milliseconds. */
const reconcileInterval = 5_000;

/** The cluster's side of joining, on a managed node (docs/development/design/network.md#joining-a-cluster). */
export class Joining {
  readonly tokens: JoinTokens;
  readonly enrolments: Enrolments;
  readonly admissions: Admissions;
  private readonly requests: RateLimit;
  private readonly job: Job;

  constructor(context: JoinContext, leads: () => boolean, observer?: JobObserver) {
    this.tokens = new JoinTokens(context);
    this.enrolments = new Enrolments(context);
    this.admissions = new Admissions(context);
    this.requests = new RateLimit(requestRate, context.now);
    const learners = new LearnerReconciler(context, leads, () => performance.now());
    this.job = new Job({
      name: 'learner_eviction',
      observer,
      interval: reconcileInterval,
      run: async () => learners.reconcile(),
      onError: (err) => context.logger.debug({ err }, 'the learners cannot be checked now'),
    });
  }

  start(): void {
    this.job.start();
  }

  async close(): Promise<void> {
    await this.job.close();
  }

  /** Counts a request from this IP address. Throws CALLS_TOO_MANY. */
  limit(address: string): void {
    const retryDelay = Math.ceil(this.requests.delay(networkOf(address)));
    if (retryDelay > 0) throw new ChatError('CALLS_TOO_MANY', { retryDelay });
    this.requests.take(networkOf(address));
  }
}
