import { Job, type JobOptions, type JobResult } from '../../platform/jobs/job.js';
import type { ChatContext } from '../context/chat-context.js';

type SingletonJobDependencies = {
  readonly context: Pick<ChatContext, 'jobObserver'>;
  /** Two nodes can both think so for a moment. */
  readonly isMyTurn: () => boolean;
};

type SingletonJobOptions = Omit<JobOptions, 'observer' | 'rest' | 'isBusy'> & {
  /** Returns false if the job may rest although it is this node's turn, because only a write can give it work. */
  readonly hasPlans?: () => boolean;
  /** Called in place of `run` while it is another node's turn, to drop cached state. */
  readonly onSkip?: () => void;
};

/**
 * A job that one node runs for all. List it among a feature's `jobs`. Without `onError`, a failure only shows in the
 * metrics, and the next run tries again.
 */
export class SingletonJob extends Job {
  private readonly isMyTurn: () => boolean;

  constructor(
    { context, isMyTurn }: SingletonJobDependencies,
    { run, onSkip, hasPlans = () => true, ...options }: SingletonJobOptions,
  ) {
    super({
      onError: () => undefined,
      ...options,
      observer: context.jobObserver,
      rest: context.jobObserver?.rest,
      isBusy: () => isMyTurn() && hasPlans(),
      run: async (lag): Promise<JobResult> => {
        if (isMyTurn()) return run(lag);
        onSkip?.();
        return 'skipped';
      },
    });
    this.isMyTurn = isMyTurn;
  }

  /** False once a run should stop: the job is closed, or another node has taken over. */
  get mayContinue(): boolean {
    return !this.closed && this.isMyTurn();
  }
}
