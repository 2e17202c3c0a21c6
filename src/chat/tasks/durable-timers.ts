import type { KeyPart } from '../../storage/kv/key-codec.js';
import { StoreError } from '../../storage/kv/store-error.js';
import type { ChangeBatch } from '../../storage/kv/store.js';
import type { ChatContext } from '../context/chat-context.js';
import { confirmedTime } from '../context/confirmed-time.js';
import type { Time } from '../context/types.js';
import { isRefusal } from '../errors/chat-error.js';
import { isOfOneConversation } from '../errors/unreadable-pack.js';
import { importUnfinished } from '../store-access/import-state.js';
import { readRow, readRowPages } from '../store-access/read-rows.js';
import { deleteIfUnchanged, deleteRows, transact } from '../store-access/transaction.js';
import type { Row, Table } from '../tables/table.js';
import type { Background } from './background.js';
import { SingletonJob } from './singleton-job.js';

/** Milliseconds between two looks for new timers. */
const interval = 5_000;
/** Milliseconds for which a due timer waits for its subject, which is written after it. */
const missingTimeout = 60_000;
const pageSize = 50;

type TimerKey = [time: Time, ...KeyPart[]];

/**
 * 'missing': the timer's subject does not exist, or not yet. 'later': the next round fires the timer again. A function
 * continues in the background, and must not reject. The timer fires again afterward, unless the function has called `end`.
 */
export type TimerOutcome = 'done' | 'missing' | 'later' | ((end: () => Promise<void>) => Promise<unknown>);

export type DurableTimersOptions<K extends TimerKey> = {
  readonly context: ChatContext;
  /** Of the job, for the metrics. */
  readonly name: string;
  /** In the service's partition. */
  readonly table: Table<K, object>;
  /** Two nodes can both think so for a moment. */
  readonly isMyTurn: () => boolean;
  /** Must be idempotent: any node can fire a timer again, also beside another node. */
  readonly fire: (...timer: K) => Promise<TimerOutcome>;
  /** Fires one timer after the other, each at its time. Default: a page of them at once, up to 5 s late. */
  readonly inOrder?: boolean;
  /** A timer that is set for the present fires at once, whichever node has set it. */
  readonly isPrompt?: boolean;
  /**
   * With `inOrder`: all earlier timers have fired in this round without an error. It is called before each timer, up to
   * the first one that is not due.
   */
  readonly onReached?: (time: Time) => Promise<void>;
};

/**
 * Timers that survive restarts and failovers. A timer and its subject are in different partitions, so the timer is set
 * first. A round deletes the timers that have fired.
 */
export class DurableTimers<K extends TimerKey> implements Background {
  readonly ignoresMessages = true;
  private readonly job: SingletonJob;
  private next: Time = Infinity;
  /** The timers whose work continues in the background. */
  private readonly continuing = new Set<string>();

  constructor(private readonly options: DurableTimersOptions<K>) {
    const { context, name } = options;
    this.job = new SingletonJob(options, {
      name,
      interval: () => Math.max(1, Math.min(interval, this.next - context.now())),
      run: async () => {
        this.next = Infinity;
        const next = await this.round();
        if (options.inOrder) this.next = next;
      },
      onSkip: () => (this.next = Infinity),
    });
  }

  start(): void {
    this.job.start();
  }

  readonly take = (batch: ChangeBatch | undefined): void => {
    const { context, table, isPrompt } = this.options;
    for (const { type, key } of (isPrompt ? batch?.changes : undefined) ?? [])
      if (type === 'put' && table.has(key)) this.job.wake(Math.max(0, table.partsOf(key)[0] - context.now()));
  };

  async close(): Promise<void> {
    await this.job.close();
  }

  async set(...timer: K): Promise<void> {
    const { context, table } = this.options;
    await transact(context.store, (tx) => tx.put(table.at(...timer), {}));
  }

  /** Saves a commit if many subjects share a timer. Only for a time that is far ahead, when no round can delete it. */
  async setIfAbsent(...timer: K): Promise<void> {
    const { context, table } = this.options;
    if (!(await readRow(context.store, table.at(...timer)))) await this.set(...timer);
  }

  /**
   * Only for a timer whose key has a random ticket: any other may have been set again by a concurrent request. If this
   * fails, a round deletes the timer when it is due.
   */
  async cancel(...timer: K): Promise<void> {
    const { context, table } = this.options;
    await deleteRows(context.store, [table.at(...timer)]).catch(() => undefined);
  }

  /** Fires the timers that are due, the earliest first. Returns the time of the next one. */
  async round(signal: AbortSignal = this.job.signal): Promise<Time> {
    const { context, table, inOrder, onReached } = this.options;
    let hasFailed = false;
    const reach = async (timer: Row<K, object> | undefined): Promise<void> => {
      if (timer && !hasFailed) await onReached?.(timer.parts[0]);
    };
    for await (const page of readRowPages(context.store, table.startingWith(), pageSize)) {
      const now = context.now();
      const due = page.filter(({ parts: [time] }) => time <= now);
      for (const timers of inOrder || due.length === 0 ? due.map((timer) => [timer]) : [due]) {
        await reach(timers[0]);
        // During an import, a timer's subject may still be missing.
        if (signal.aborted || (await importUnfinished(context.store))) return Infinity;
        // Nothing may still run when the round has ended.
        const results = await Promise.allSettled(timers.map(async (timer) => this.fire(timer)));
        for (const result of results) {
          if (result.status === 'rejected') throw result.reason;
          // The timer may not have fired, and later ones must not overtake it.
          if (result.value === 'unknown' && inOrder) return Infinity;
          if (result.value !== 'ok') hasFailed = true;
        }
      }
      const waiting = page[due.length];
      await reach(waiting);
      if (waiting) return waiting.parts[0];
    }
    return Infinity;
  }

  /** 'unknown': the outcome of a commit is unknown. */
  private async fire(timer: Row<K, object>): Promise<'ok' | 'failed' | 'unknown'> {
    const { context, name, fire } = this.options;
    const id = JSON.stringify(timer.parts);
    if (this.continuing.has(id)) return 'ok';
    try {
      const outcome = await fire(...timer.parts);
      // If the timer was set again meanwhile, its subject may exist now.
      const end = async (): Promise<void> => {
        await deleteIfUnchanged(context.store, timer);
      };
      if (typeof outcome === 'function') {
        this.continuing.add(id);
        void outcome(end).finally(() => this.continuing.delete(id));
      }
      if (typeof outcome === 'function' || outcome === 'later') return 'ok';
      if (outcome === 'missing' && confirmedTime(context) < timer.parts[0] + missingTimeout) return 'ok';
      await end();
      return 'ok';
    } catch (error) {
      if (error instanceof StoreError && error.retryable && !isOfOneConversation(error)) throw error;
      // A problem with one timer must not hold up the others.
      context.logger.warn({ err: error, job: name }, 'a timer has failed and will fire again');
      const isUnknown =
        error instanceof StoreError ? error.code === 'UNKNOWN_OUTCOME' : isRefusal(error, 'OUTCOME_UNKNOWN');
      return isUnknown ? 'unknown' : 'failed';
    }
  }
}
