import { setTimeout as sleep } from 'node:timers/promises';
import type { ChatContext } from '../../../../chat/context/chat-context.js';
import { readRow } from '../../../../chat/store-access/read-rows.js';
import { tryTransact, type Transaction } from '../../../../chat/store-access/transaction.js';
import { pushTables } from './push-tables.js';

/** Number of writes per commit. */
const together = 400;
/** Milliseconds to wait for more writes. */
const gathering = 200;
/** Milliseconds that a node has to say that it leaves. */
const farewell = 1_000;
/** Milliseconds between attempts while the store does not answer. */
const retryPause = 300;

/** Adds one write to a commit that it shares with others. It must be safe to repeat. */
export type JournalWrite = (tx: Transaction) => void;

type Waiting = {
  readonly write: JournalWrite | undefined;
  readonly resolve: () => void;
  readonly reject: (error: Error) => void;
};

/**
 * Stores what devices show, together with the position. Every commit checks that no other node has taken over, so that two
 * nodes never write at the same time.
 */
export class PushJournal {
  /** Revision of the stored position; 0: there is none. */
  revision = 0;
  private isOwn = false;
  private waiting: Waiting[] = [];
  private working: Promise<void> | undefined;
  /** Another node has taken over. */
  isLost = false;

  constructor(
    private readonly context: Pick<ChatContext, 'store'>,
    private readonly node: string,
    private readonly position: () => number,
    private readonly signal: AbortSignal,
  ) {}

  /** `revision`: of the position that the last node has stored. The first write takes over from it. */
  begin(revision = 0): void {
    this.revision = revision;
    this.isOwn = false;
    this.isLost = false;
  }

  /** Takes over at once, from this position on. Returns the revision of the commit. */
  async take(position: number): Promise<number> {
    const revision = await this.save([], position, this.node);
    if (revision === undefined) throw new Error('another node notifies devices');
    return revision;
  }

  /** Resolves once the position and the write, if any, are stored. Rejects if another node has taken over. */
  async write(write?: JournalWrite): Promise<void> {
    return new Promise((resolve, reject) => {
      this.waiting.push({ write, resolve, reject });
      this.proceed();
    });
  }

  private proceed(): void {
    this.working ??= this.work().finally(() => {
      this.working = undefined;
      if (this.waiting.length > 0) this.proceed();
    });
  }

  /** Stores the position, and whether this node goes on. */
  async leave(position: number): Promise<void> {
    await this.working;
    if (this.isOwn && !this.isLost) await this.save([], position, '', AbortSignal.timeout(farewell));
    this.isOwn = false;
  }

  private async work(): Promise<void> {
    while (this.waiting.length > 0) {
      // What ends at about the same time is stored together, so that other commits seldom have to wait for it.
      await sleep(gathering, undefined, { signal: this.signal }).catch(() => undefined);
      const part = this.waiting.splice(0, together);
      try {
        await this.store(part.flatMap(({ write }) => write ?? []));
        for (const { resolve } of part) resolve();
      } catch (error) {
        for (const { reject } of part) reject(error as Error);
      }
    }
  }

  /** All writes can be repeated, so an unknown outcome does no harm. */
  private async store(writes: readonly JournalWrite[]): Promise<void> {
    for (;;) {
      if (this.isLost) throw new Error('another node notifies devices');
      try {
        if ((await this.save(writes, this.position(), this.node)) !== undefined) return;
        const stored = await readRow(this.context.store, pushTables.position.at());
        const isOthers = this.isOwn && stored?.record.node !== this.node;
        if (isOthers) this.isLost = true;
        else this.revision = stored?.revision ?? 0;
      } catch (error) {
        if (this.signal.aborted) throw error;
        await sleep(retryPause, undefined, { signal: this.signal }).catch(() => undefined);
      }
    }
  }

  /** Returns the revision of the commit; undefined if another one has stored its position since. */
  private async save(
    writes: readonly JournalWrite[],
    position: number,
    node: string,
    signal?: AbortSignal,
  ): Promise<number | undefined> {
    const place = pushTables.position.at();
    const work = (tx: Transaction): void => {
      tx.check(place, this.revision === 0 ? undefined : { revision: this.revision });
      for (const write of writes) write(tx);
      tx.put(place, { revision: position, node });
      tx.useReserve();
    };
    const result = await tryTransact(this.context.store, work, signal ? { signal } : {});
    if (!result.ok) return undefined;
    this.revision = result.revision;
    this.isOwn = true;
    return result.revision;
  }
}
