import { Job } from '../../platform/jobs/job.js';
import { backOffDelay } from '../../platform/retry/back-off.js';
import type { ChangeBatch } from '../../storage/kv/store.js';
import type { ChatContext } from '../context/chat-context.js';
import type { AnyTable } from '../tables/table.js';
import type { Background } from './background.js';

const retryDelays = { first: 500, longest: 30_000 };

type Snapshot<Rows> = { readonly rows: Rows; readonly revision: number };

type RowFollowerOptions<Rows> = {
  /** The job's name in the metrics. */
  readonly name: string;
  /** For the log, such as "the workspace's mail server". */
  readonly subject: string;
  /** Every change to the rows also writes this table. */
  readonly table: AnyTable;
  /** Undefined: this node doesn't use the rows. */
  readonly read: (() => Promise<Snapshot<Rows>>) | undefined;
  /** Also gets unchanged rows, but never older ones than before. */
  readonly use: (rows: Rows) => void;
};

/** Passes a few rows of settings to a node's memory whenever they change. */
export class RowFollower<Rows> implements Background {
  readonly ignoresMessages = true;
  /** The store's revision that the last rows were from. */
  private revision = 0;
  private readonly job: Job;

  constructor(
    context: Pick<ChatContext, 'logger' | 'jobObserver'>,
    private readonly options: RowFollowerOptions<Rows>,
  ) {
    this.job = new Job({
      name: options.name,
      observer: context.jobObserver,
      interval: (failures) => (failures === 0 ? Infinity : backOffDelay(failures - 1, retryDelays)),
      run: async () => this.refresh(),
      onError: (err, failures) => {
        // An election makes a few attempts fail.
        if (failures === 5) context.logger.warn({ err }, `could not read ${options.subject}`);
      },
    });
  }

  /** Waits for the rows, so that the first page after a restart doesn't skip a way to reach people. */
  async start(): Promise<void> {
    this.job.start();
    await this.refresh();
  }

  readonly take = (batch: ChangeBatch | undefined): void => {
    // A store that was restored can have a lower revision.
    if (!batch) this.revision = 0;
    if (!batch || batch.changes.some(({ key }) => this.options.table.has(key))) this.job.wake();
  };

  /** For a request that must know of a change that was just made, also through another node. */
  async refresh(): Promise<void> {
    const snapshot = await this.options.read?.();
    if (!snapshot || snapshot.revision < this.revision) return;
    this.revision = snapshot.revision;
    this.options.use(snapshot.rows);
  }

  close(): void {
    void this.job.close();
    this.revision = Infinity;
  }
}
