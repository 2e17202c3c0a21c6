import { setTimeout as sleep } from 'node:timers/promises';
import { Job, type JobResult } from '../../platform/jobs/job.js';
import { backOffDelay } from '../../platform/retry/back-off.js';
import { isBadData } from '../../storage/kv/damaged-value.js';
import { StoreError } from '../../storage/kv/store-error.js';
import type { Commit } from '../../storage/kv/store.js';
import type { ChatContext } from '../context/chat-context.js';
import { withConfirmedReads } from '../store-access/confirmed-reads.js';
import { conversationIds } from '../store-access/conversation-ids.js';
import type { PackingOptions } from '../packs/packing-options.js';
import { uploadAge, uploadMerges, type OldUpload } from '../packs/upload-merges.js';
import { tables } from '../tables/tables.js';
import { importUnfinished } from '../store-access/import-state.js';
import { read, readRowPages } from '../store-access/read-rows.js';
import { changeMerges } from './change-merges.js';
import { positionMerges } from './position-merges.js';

/** A person's positions are merged once there are this many single ones. */
const minPositions = 16;
const accountsPerRead = 100;
/** Replaces `uploadAge` while the store is low on space. */
const urgentUploadAge = 3_600_000;

/**
 * Merges the small rows that grow with use, but that lists and streams must read without a pack: positions in threads,
 * change logs, and the rows of uploads (docs/development/data-model.md#merged-rows).
 */
export class RowMerger {
  private readonly job: Job;

  constructor(
    private readonly context: Pick<ChatContext, 'store' | 'now' | 'logger' | 'jobObserver'>,
    private readonly options: PackingOptions = {},
    private readonly prepareUploads: (uploads: readonly OldUpload[]) => Promise<void> = async () =>
      Promise.resolve(),
  ) {
    const { interval = 3_600_000, poll = Math.min(interval, 20_000) } = options;
    let isDone = false;
    this.job = new Job({
      name: 'row_merging',
      observer: context.jobObserver,
      // A node that takes over, or has waited for an import, begins soon.
      interval: (failures) =>
        isDone ? interval : backOffDelay(failures, { first: poll, longest: interval }),
      run: async () => {
        isDone = false;
        const result = await this.round();
        isDone = result !== 'skipped';
        return result;
      },
      onError: (err, failures) => {
        if (failures === 1)
          context.logger.warn(
            { err },
            'some read positions, change logs or records of uploads could not be merged yet',
          );
      },
    });
  }

  start(): void {
    this.job.start();
  }

  /** Waits for the running step. Idempotent. */
  async close(): Promise<void> {
    await this.job.close();
  }

  /** Merges all that is due. Rows that change meanwhile wait for the next round. Throws StoreError. */
  async round(): Promise<JobResult> {
    const { store } = this.context;
    if (!this.mayWork() || (await importUnfinished(store))) return 'skipped';
    let damage: StoreError | undefined;
    for await (const commits of this.partitions()) {
      try {
        await this.apply(commits);
      } catch (error) {
        // A damaged row must not hold up the other partitions.
        if (!isBadData(error)) throw error;
        damage ??= error;
      }
      if (!this.mayWork()) return 'skipped';
    }
    if (damage) throw damage;
  }

  private async *partitions(): AsyncGenerator<AsyncIterable<Commit>> {
    const { store } = this.context;
    const confirmed = withConfirmedReads(store);
    for await (const id of conversationIds(store)) yield changeMerges(confirmed, id);
    for await (const accounts of readRowPages(store, tables.account.range(), accountsPerRead)) {
      const ids = accounts.map(({ record }) => record.id);
      const rows = await read(
        store,
        ids.map((id) => tables.position.range(id).first(minPositions)),
      );
      for (const [i, id] of ids.entries())
        if (rows[i]?.length === minPositions) yield positionMerges(confirmed, id);
    }
    const age = (await this.options.isShort?.()) ? urgentUploadAge : uploadAge;
    yield uploadMerges(confirmed, { usedBefore: this.context.now() - age, prepare: this.prepareUploads });
  }

  private async apply(commits: AsyncIterable<Commit>): Promise<void> {
    for await (const commit of commits) {
      const began = performance.now();
      await this.context.store.commit(commit);
      // Leaves the store to people's commits for at least half of the time.
      await sleep(performance.now() - began, undefined, { signal: this.job.signal }).catch(() => undefined);
      if (!this.mayWork()) return;
    }
  }

  private mayWork(): boolean {
    const { enabled = true, isMyTurn } = this.options;
    return enabled && !this.job.closed && isMyTurn?.() !== false;
  }
}
