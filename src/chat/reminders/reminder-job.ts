import { Job } from '../../platform/jobs/job.js';
import type { JobResult } from '../../platform/jobs/job.js';
import { decodeKey } from '../../storage/kv/key-codec.js';
import type { Entry } from '../../storage/kv/store.js';
import type { ChatContext } from '../context/chat-context.js';
import { confirmedTime } from '../context/confirmed-time.js';
import type { ReminderPush } from '../notifications/reminder-push.js';
import { importUnfinished } from '../store-access/import-state.js';
import { readPages } from '../store-access/read-pages.js';
import { reminderKeys } from '../store-keys/reminder-keys.js';
import type { ReminderStore } from './reminder-store.js';

/** Milliseconds between two looks for due timers. */
const interval = 5_000;
/** Milliseconds for which a due timer waits for its reminder, which is written after it. */
const orphanTimeout = 60_000;
/** Milliseconds after a reminder's time until which a failed push is retried. */
const pushTimeout = 3_600_000;
const pageSize = 50;

type ReminderJobDependencies = {
  readonly context: ChatContext;
  readonly reminders: ReminderStore;
  readonly push: ReminderPush | undefined;
  readonly isMyTurn: () => boolean;
};

/** Marks a reminder as due, pushes it, and then deletes its timer. Any node can repeat these steps: devices drop repeated pushes. */
export class ReminderJob {
  private readonly job: Job;

  constructor(private readonly dependencies: ReminderJobDependencies) {
    this.job = new Job({
      name: 'reminders',
      observer: dependencies.context.jobObserver,
      interval,
      run: async (): Promise<JobResult> => {
        if (!dependencies.isMyTurn()) return 'skipped';
        await this.round();
      },
      // While the store does not answer, the requests of clients report it.
      onError: () => undefined,
    });
  }

  start(): void {
    this.job.start();
  }

  async close(): Promise<void> {
    await this.job.close();
  }

  async round(): Promise<void> {
    const { store, now, logger } = this.dependencies.context;
    for await (const { entries } of readPages(store, reminderKeys.timers(), pageSize)) {
      const due = entries.filter(({ key }) => Number(decodeKey(key)[3]) <= now());
      if (due.length === 0 || this.job.closed || (await importUnfinished(store))) return;
      await Promise.all(
        due.map(async (timer) =>
          this.fire(timer).catch((err: unknown) =>
            logger.warn({ err }, 'a reminder cannot be delivered for the moment'),
          ),
        ),
      );
    }
  }

  private async fire({ key, revision }: Entry): Promise<void> {
    const { context, reminders, push } = this.dependencies;
    const [, , , time, accountId = '', conversationId = '', seq] = decodeKey(key).map(String);
    const remindTime = Number(time);
    const reminder = await reminders.markDue(accountId, { conversationId, seq: Number(seq), remindTime });
    const isDone = reminder !== undefined && (!push || (await push.send(accountId, reminder)));
    if (!isDone && confirmedTime(context) < remindTime + (reminder ? pushTimeout : orphanTimeout)) return;
    await context.store.commit({
      reserve: true,
      checks: [{ key, revision }],
      writes: [{ type: 'delete', key }],
    });
  }
}
