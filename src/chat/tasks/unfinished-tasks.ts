import { StoreError } from '../../storage/kv/store-error.js';
import type { CommitResult } from '../../storage/kv/store.js';
import type { ChatContext } from '../context/chat-context.js';
import { ChatError } from '../errors/chat-error.js';
import { tables } from '../tables/tables.js';
import { optimistically } from '../store-access/optimistic.js';
import { readRow } from '../store-access/read-rows.js';
import { tryTransact } from '../store-access/transaction.js';
import type { TaskRecord } from '../tables/account-tables.js';
import type { RowOf } from '../tables/table.js';
import { WorkReconciler, type WorkReconcilerOptions } from './work-reconciler.js';

/** Errors that concern the whole store, so that other tasks would fail too. */
const passingCodes: ReadonlySet<string> = new Set(['UNAVAILABLE', 'UNKNOWN_OUTCOME', 'CLOSED']);

/** Fields that only some kinds of tasks use. */
type Rest = Pick<TaskRecord, 'accountId' | 'keepName' | 'erase'>;
export type NewTask = Omit<TaskRecord, keyof Rest> & Partial<Rest>;

export function taskRecord({
  accountId = '',
  keepName = false,
  erase = false,
  ...task
}: NewTask): TaskRecord {
  return { ...task, accountId, keepName, erase };
}

export type StoredTask = Pick<RowOf<typeof tables.task>, 'record' | 'revision'>;

/** Knows the steps of each kind of task. */
export interface TaskRunner {
  /** Carries out the task of an account or a group, and removes it. Safe if another node has completed it. */
  run(id: string, task: StoredTask): Promise<void>;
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
      warning: 'could not complete an account task; will retry',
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
    const place = tables.task.at(accountId);
    try {
      return await tryTransact(this.context.store, (tx) => {
        tx.check(place, revision === null ? undefined : { revision });
        tx.put(place, taskRecord(record), { erase: true });
        tx.useReserve();
      });
    } catch (error) {
      // The task may have been stored.
      this.left.resumeSoon(accountId);
      throw error;
    }
  }

  /** Stores a task in place of any other, except for the deletion of an account. */
  async replace(id: string, record: NewTask): Promise<void> {
    await optimistically(async () => {
      const task = await readRow(this.context.store, tables.task.at(id));
      if (task?.record.kind === 'delete') return true;
      return (await this.plan(id, record, task?.revision ?? null)).ok || undefined;
    });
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
    await this.replace(accountId, {
      kind: 'delete',
      folded,
      keepSession: '',
      passwordHash: '',
      keepName,
      erase,
    });
    await this.carryOut(accountId, async () => this.resume(accountId));
  }

  /** Completes the account's task, if any, and returns its kind. */
  async resume(accountId: string): Promise<TaskRecord['kind'] | undefined> {
    const task = await readRow(this.context.store, tables.task.at(accountId));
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
      const now = await readRow(this.context.store, tables.task.at(accountId));
      if (now?.revision === revision) await this.steps.run(accountId, now);
    } catch (error) {
      const own =
        error instanceof ChatError || (error instanceof StoreError && !passingCodes.has(error.code));
      if (this.left.closed || !own) throw error;
      this.left.warn(error);
    }
  }
}
