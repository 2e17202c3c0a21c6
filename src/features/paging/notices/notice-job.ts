import type { Core } from '../../../chat/chat-host.js';
import { importUnfinished } from '../../../chat/store-access/import-state.js';
import { readIntactRows } from '../../../chat/store-access/read-rows.js';
import { deleteIfUnchanged } from '../../../chat/store-access/transaction.js';
import type { RowOf } from '../../../chat/tables/table.js';
import { SingletonJob } from '../../../chat/tasks/singleton-job.js';
import { backOffDelay } from '../../../platform/retry/back-off.js';
import type { ChangeBatch } from '../../../storage/kv/store.js';
import { mergePeriod } from './notice-outcomes.js';
import type { NoticeOutcomes, UnreachedKinds } from './notice-outcomes.js';
import { subjectOf } from './notice-rows.js';
import type { NoticeRows } from './notice-rows.js';
import type { NoticeSender, SameKind } from './notice-sender.js';
import { noticeTables } from './tables.js';
import type { NoticeMethod, NoticeRecord } from './tables.js';

/** Milliseconds. */
const interval = 5_000;
const retryDelays = [1_000, 5_000, 15_000, 30_000, 60_000] as const;
/** Retries of a notification that nobody has accepted, and of one that only some devices still lack. */
const maxRetries = { unreached: 360, reached: 3 };
/** Milliseconds between two notifications of one kind to one person, whatever their subjects. */
const minGap = 10_000;

/** `time`: of the monotonic clock. `partly`: the notices that some devices have already. */
type Retry = { readonly failures: number; readonly time: number; readonly partly: SameKind | undefined };

type NoticeJobDependencies = Pick<Core, 'context' | 'isMyTurn'> & {
  readonly rows: NoticeRows;
  readonly sender: NoticeSender;
  readonly outcomes: NoticeOutcomes;
};

export function isUnsent(row: NoticeRecord, method: NoticeMethod): boolean {
  return row.total > Math.max(row.dismissed, row[method]);
}

/**
 * Sends notices, marks them as sent, and then deletes their pointer, so the next leader can repeat each step. Each person and
 * method has a task of its own, so a hanging mail server delays no push.
 */
export class NoticeJob {
  readonly ignoresMessages = true;
  /** Empty unless this node leads. */
  unreached: UnreachedKinds = new Set();
  private readonly job: SingletonJob;
  private readonly tasks = new Map<string, Promise<void>>();
  /** By person, method and kind. */
  private readonly retries = new Map<string, Retry>();

  constructor(private readonly dependencies: NoticeJobDependencies) {
    this.job = new SingletonJob(dependencies, {
      name: 'notices',
      interval,
      cooldown: 200,
      run: async () => {
        await this.startTasks();
        this.unreached = await dependencies.outcomes.survey();
      },
      onSkip: () => {
        this.unreached = new Set();
        this.retries.clear();
      },
    });
  }

  start(): void {
    this.job.start();
  }

  /** Undefined: the feed has missed changes. */
  take(batch: ChangeBatch | undefined): void {
    if (!batch || batch.changes.some(({ type, key }) => type === 'put' && noticeTables.pointer.has(key)))
      this.job.wake();
  }

  async close(): Promise<void> {
    await this.job.close();
    await Promise.all(this.tasks.values());
  }

  /** Sends what is due, and waits for it. */
  async round(): Promise<void> {
    await Promise.all(this.tasks.values());
    await this.startTasks();
    await Promise.all(this.tasks.values());
    this.unreached = await this.dependencies.outcomes.survey();
  }

  private async startTasks(): Promise<void> {
    const { store, logger } = this.dependencies.context;
    const all = await readIntactRows(store, noticeTables.pointer.range());
    // Sessions are restored last, so an earlier attempt would find no device.
    if (all.length === 0 || (await importUnfinished(store))) return;
    for (const pointer of all) {
      const name = pointer.parts.join(' ');
      if (this.tasks.has(name) || this.job.closed) continue;
      const task = this.deliver(pointer)
        .catch((err: unknown) => logger.warn({ err }, 'could not deliver a notice; will retry'))
        .finally(() => this.tasks.delete(name));
      this.tasks.set(name, task);
    }
  }

  private async deliver(pointer: RowOf<typeof noticeTables.pointer>): Promise<void> {
    const { context, rows } = this.dependencies;
    const [accountId, method] = pointer.parts;
    const all = await rows.of(accountId);
    let isDone = true;
    for (const kind of new Set(all.map((row) => row.kind))) {
      const ofKind = all.filter((row) => row.kind === kind);
      if (!(await this.deliverKind(accountId, method, ofKind))) isDone = false;
    }
    if (isDone && !(await deleteIfUnchanged(context.store, pointer))) this.job.wake();
  }

  /** False if a notice still has to be sent. */
  private async deliverKind(
    accountId: string,
    method: NoticeMethod,
    all: readonly NoticeRecord[],
  ): Promise<boolean> {
    const { context, sender, outcomes } = this.dependencies;
    const unsent = all.filter((row) => isUnsent(row, method));
    const age = (row: NoticeRecord) => Math.abs(context.now() - row[`${method}Time`]);
    // After a dismissal, the next event is news again.
    const [first, ...others] = unsent.filter(
      (row) => row[method] <= row.dismissed || age(row) >= mergePeriod,
    );
    const name = `${accountId} ${method} ${all[0]?.kind ?? ''}`;
    if (!first) {
      this.retries.delete(name);
      return unsent.length === 0;
    }
    const { failures = 0, time = 0, partly } = this.retries.get(name) ?? {};
    if (this.job.closed || time > context.elapsed() || all.some((row) => age(row) < minGap)) return false;
    if (await sender.isQuiet(accountId, first.kind)) return false;
    const due: SameKind = partly ?? [first, ...others];
    const { isReached, isDone } = await sender.send(accountId, method, due);
    if (isReached) await outcomes.reach(due);
    const delay = backOffDelay(failures, retryDelays);
    // Closing the services fails their requests. The next leader tries again.
    if (!isDone && (failures < maxRetries[isReached ? 'reached' : 'unreached'] || this.job.signal.aborted)) {
      this.retries.set(name, {
        failures: failures + 1,
        time: context.elapsed() + delay,
        partly: isReached ? due : undefined,
      });
      this.job.wake(delay);
      return false;
    }
    if (!isDone) context.logger.warn({ kind: first.kind, method }, 'gave up delivering a notice');
    this.retries.delete(name);
    await this.markSent(accountId, method, due, isReached);
    return !partly && due.length === unsent.length;
  }

  private async markSent(accountId: string, method: NoticeMethod, sent: SameKind, isReached: boolean) {
    const { context, rows } = this.dependencies;
    const time = isReached && { [`${method}Time`]: context.now() };
    await rows.update(accountId, (stored) => {
      for (const one of sent) {
        const row = stored.get(subjectOf(one));
        if (row && row[method] < one.total)
          stored.set(subjectOf(one), { ...row, [method]: one.total, ...time });
      }
    });
  }
}
