import { StoreError } from '../../storage/kv/store-error.js';
import type { CommitResult } from '../../storage/kv/store.js';
import type { ChatContext } from '../context/chat-context.js';
import { ChatError } from '../errors/chat-error.js';
import type { TaskRecord } from '../tables/tables.js';
import { tables } from '../tables/tables.js';
import { applied, optimistically, readRecord } from '../store-access/optimistic.js';
import type { Stored } from '../store-access/optimistic.js';
import { WorkReconciler } from './work-reconciler.js';
import type { WorkReconcilerOptions } from './work-reconciler.js';

/** Errors that concern the whole store, so that other tasks would fail too. */
const passingCodes: ReadonlySet<string> = new Set(['UNAVAILABLE', 'UNKNOWN_OUTCOME', 'CLOSED']);

/** Fields that only some kinds of tasks use. */
type Rest = Pick<TaskRecord, 'accountId' | 'keepName' | 'erase'>;
export type NewTask = Omit<TaskRecord, keyof Rest> & Partial<Rest>;

/** Uses the version that older programs can read, unless the task has a field that they don't know. */
export function encodeTask({
  accountId = '',
  keepName = false,
  erase = false,
  ...task
}: NewTask): Uint8Array {
  const isKnown = accountId === '' && !keepName && !erase;
  return tables.task.encode({ ...task, accountId, keepName, erase }, isKnown ? 1 : 2);
}

/** Knows the steps of each kind of task. */
export interface TaskRunner {
  /** Carries out the task of an account or a group, and removes it. Safe if another node has completed it. */
  run(id: string, task: Stored<TaskRecord>): Promise<void>;
  /** Interrupts running tasks between two steps. */
  stop(): void;
}

/** Stores tasks on accounts and groups before they begin, and ensures that each one is completed. */
export class UnfinishedTasks {
  private readonly left: WorkReconciler;

  constructor(
    private readonly context: ChatContext,
    private readonly steps: TaskRunner,
    options: WorkReconcilerOptions,
  ) {
    const kind = {
      name: 'tasks',
      range: tables.task.range(),
      complete: async (accountId: string, revision: number) => this.tryToRun(accountId, revision),
      resume: async (accountId: string) => this.resume(accountId),
      warning: 'a task on an account could not be completed yet; it is tried again',
    };
    this.left = new WorkReconciler(context, kind, options);
  }

  /** Completes the tasks that crashed nodes have left unfinished, now and later. Throws StoreError. */
  async start(): Promise<void> {
    await this.left.start();
  }

  /** Waits for the current step, not for the whole task. */
  async close(): Promise<void> {
    this.steps.stop();
    await this.left.close();
  }

  /** Stores a task. `revision`: of the task that it replaces; null if there must be none. */
  async plan(accountId: string, record: NewTask, revision: number | null): Promise<CommitResult> {
    const key = tables.task.key(accountId);
    try {
      return await this.context.store.commit({
        reserve: true,
        checks: [{ key, revision }],
        writes: [{ type: 'put', key, value: encodeTask(record), erase: true }],
      });
    } catch (error) {
      // The task may have been stored.
      this.left.resumeSoon(accountId);
      throw error;
    }
  }

  /**
   * Runs the steps of a stored task. Throws OUTCOME_UNKNOWN when they fail, because some may be done. The
   * rest is retried soon.
   */
  async carryOut<T>(accountId: string, steps: () => Promise<T>): Promise<T> {
    try {
      return await steps();
    } catch (error) {
      this.left.resumeSoon(accountId);
      if (error instanceof StoreError && error.code === 'CORRUPT') throw error;
      throw new ChatError('OUTCOME_UNKNOWN', { cause: error });
    }
  }

  /** Deletes an account for ever, or continues an interrupted deletion. */
  async delete(
    accountId: string,
    folded: string,
    { keepName = false, erase = false }: Partial<Pick<TaskRecord, 'keepName' | 'erase'>> = {},
  ): Promise<void> {
    await optimistically(async () => {
      const task = await readRecord(this.context.store, tables.task.key(accountId), tables.task);
      if (task?.record.kind === 'delete') return true;
      const record = { kind: 'delete' as const, folded, keepSession: '', passwordHash: '', keepName, erase };
      return applied(await this.plan(accountId, record, task?.revision ?? null));
    });
    await this.carryOut(accountId, async () => this.resume(accountId));
  }

  /** Completes the account's task, if any, and returns its kind. */
  async resume(accountId: string): Promise<TaskRecord['kind'] | undefined> {
    const task = await readRecord(this.context.store, tables.task.key(accountId), tables.task);
    if (!task) return undefined;
    await this.carryOut(accountId, async () => this.steps.run(accountId, task));
    return task.record.kind;
  }

  /**
   * Logs the error of a task that cannot run now, for example on a full disk, so that it blocks neither other
   * tasks nor the start. A later search tries again.
   */
  private async tryToRun(accountId: string, revision: number): Promise<void> {
    try {
      // Check again: another node may have completed the task, and sessions that began after that must not
      // end.
      const now = await readRecord(this.context.store, tables.task.key(accountId), tables.task);
      if (now?.revision === revision) await this.steps.run(accountId, now);
    } catch (error) {
      const own =
        error instanceof ChatError || (error instanceof StoreError && !passingCodes.has(error.code));
      if (this.left.closed || !own) throw error;
      this.left.warn(error);
    }
  }
}
