import type { Core } from '../../../../chat/chat-host.js';
import { Job, type JobResult } from '../../../../platform/jobs/job.js';
import { withReadBarrier } from '../../../../storage/kv/read-barrier.js';
import { readGrants } from './break-glass-grants.js';
import { importUnfinished } from '../../../../chat/store-access/import-state.js';
import { read } from '../../../../chat/store-access/read-rows.js';
import { breakGlassTables } from './break-glass-tables.js';
import type { BreakGlass } from './break-glass.js';
import { voteLifetime, type Electorate, type OutageVotes } from './outage-votes.js';

export type OutageOptions = {
  /** Default: this server is the only voter. */
  readonly electorate?: Electorate | undefined;
  /** Milliseconds between probes. Default: 5,000. */
  readonly interval?: number;
};

type Parts = Pick<Core, 'context' | 'isMyTurn'> & {
  readonly votes: OutageVotes;
  readonly breakGlass: BreakGlass;
};

/** While anybody is named, each node probes the providers, and the leader ends break-glass sessions that are over. */
export class OutageMonitor {
  readonly job: Job;
  /** On the monotonic clock. */
  private outageUntil = -Infinity;

  constructor(
    private readonly parts: Parts,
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
        if (failures === 1)
          logger.warn({ err }, 'could not check whether emergency (break-glass) access is needed');
      },
    });
  }

  /** As of the last round, for the login page. A login counts the votes again. */
  get hasOutage(): boolean {
    return this.parts.context.elapsed() < this.outageUntil;
  }

  async round(): Promise<JobResult> {
    const { context, votes, breakGlass, isMyTurn } = this.parts;
    const { store, elapsed, logger } = context;
    const [grants] = await read(store, [breakGlassTables.grant.range().first(1)]);
    if (grants.length === 0 || (await importUnfinished(store))) {
      this.outageUntil = -Infinity;
      return 'skipped';
    }
    await votes.cast();
    const providers = await votes.outages();
    if (providers.length > 0 && !this.hasOutage)
      logger.warn({ providers }, 'emergency (break-glass) access is now available');
    this.outageUntil = providers.length > 0 ? elapsed() + voteLifetime : -Infinity;
    if (!isMyTurn()) return;
    await withReadBarrier(async () => {
      for (const accountId of (await readGrants(store)).keys()) await breakGlass.reconcile(accountId);
    });
  }
}
