import { Job } from '../../../platform/jobs/job.js';
import type { JobResult } from '../../../platform/jobs/job.js';
import { withReadBarrier } from '../../../storage/kv/read-barrier.js';
import type { ChatContext } from '../../../chat/context/chat-context.js';
import { readGrants } from './break-glass-grants.js';
import { importUnfinished } from '../../../chat/store-access/import-state.js';
import { breakGlassTables } from './break-glass-tables.js';
import type { BreakGlass } from './break-glass.js';
import { voteLifetime } from './outage-votes.js';
import type { Electorate, OutageVotes } from './outage-votes.js';

export type OutageOptions = {
  /** Default: this server is the only voter. */
  readonly electorate?: Electorate | undefined;
  /** Milliseconds between probes. Default: 5,000. */
  readonly interval?: number;
};

type OutageMonitorDependencies = {
  readonly context: ChatContext;
  readonly votes: OutageVotes;
  readonly breakGlass: Pick<BreakGlass, 'reconcile'>;
  readonly isMyTurn: () => boolean;
};

/** While anybody is named, each node probes the providers, and the leader ends break-glass sessions that are over. */
export class OutageMonitor {
  private readonly job: Job;
  /** On the monotonic clock. */
  private outageUntil = -Infinity;

  constructor(
    private readonly parts: OutageMonitorDependencies,
    interval = 5_000,
  ) {
    const { jobObserver, logger } = parts.context;
    this.job = new Job({
      name: 'provider_probes',
      observer: jobObserver,
      interval,
      fixedRate: true,
      run: async () => this.round(),
      onError: (err, failures) => {
        if (failures === 1) logger.warn({ err }, 'break-glass access could not be checked');
      },
    });
  }

  /** As of the last round, for the login page. A login counts the votes again. */
  get hasOutage(): boolean {
    return this.parts.context.elapsed() < this.outageUntil;
  }

  start(): void {
    if (this.parts.votes.sources.size > 0) this.job.start();
  }

  async close(): Promise<void> {
    await this.job.close();
  }

  async round(): Promise<JobResult> {
    const { context, votes, breakGlass, isMyTurn } = this.parts;
    const { store, elapsed, logger } = context;
    const { results } = await store.read([{ ...breakGlassTables.grant.range(), limit: 1 }]);
    if (!results[0]?.[0] || (await importUnfinished(store))) {
      this.outageUntil = -Infinity;
      return 'skipped';
    }
    await votes.cast();
    const providers = await votes.outages();
    if (providers.length > 0 && !this.hasOutage) logger.warn({ providers }, 'break-glass access is open');
    this.outageUntil = providers.length > 0 ? elapsed() + voteLifetime : -Infinity;
    if (!isMyTurn()) return;
    await withReadBarrier(async () => {
      for (const accountId of (await readGrants(store)).keys()) await breakGlass.reconcile(accountId);
    });
  }
}
