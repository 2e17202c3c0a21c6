import { Semaphore } from '../concurrency/semaphore.js';
import type { ChatContext } from '../context/chat-context.js';
import { requireFinished } from '../store-access/import-state.js';
import { optimistically } from '../store-access/optimistic.js';
import { read, type Results } from '../store-access/read-rows.js';
import { transact } from '../store-access/transaction.js';
import { partitions } from '../tables/partitions.js';
import type { RowRef } from '../tables/table.js';
import { tables } from '../tables/tables.js';
import { orphanedLinks } from './orphaned-links.js';
import { ServiceTransaction, emptyLog, type AuditNote } from './service-transaction.js';
import { Staff, type Actor } from './staff.js';
import { readSuspensions } from './suspension.js';

/** Links that one commit ends, beside what else it writes. */
const linksAtOnce = 400;

// oxlint-disable-next-line typescript/no-explicit-any -- the rows of every table can be assigned to it
export type RowRefs = readonly RowRef<any, any>[];

export type ServiceChange<Reads extends RowRefs, T> = {
  /** Read in one snapshot with the staff. The commit checks those in the service's partition. */
  readonly reads?: Reads;
  /** It adds data, which a full store refuses. Default: it may use the space that is reserved for administrators' work. */
  readonly adds?: boolean;
  /** Decides what to write. Called again if another commit was first. */
  readonly apply: (tx: ServiceTransaction, rows: Results<Reads>) => T;
};

/**
 * Changes data of the whole service. Each change is one commit that also checks the actor's role and writes
 * the audit log. So nothing happens without a log entry, and nobody can use a role that was taken away,
 * not even through a link that was made with it.
 */
export class ServiceStore {
  /** Runs the changes of this node one after the other, so that they don't conflict with each other. */
  private readonly turns = new Semaphore(1);

  constructor(private readonly context: Pick<ChatContext, 'store' | 'now'>) {}

  /** Throws IMPORT_UNFINISHED or any error of `apply`. Nothing was changed then. */
  async change<T, const Reads extends RowRefs = []>(change: ServiceChange<Reads, T>): Promise<T> {
    return this.turns.run(async () => {
      for (;;) {
        const done = await optimistically(async () => this.attempt(change));
        if (done.isLast) return done.outcome;
      }
    });
  }

  /** Only adds an entry to the audit log. It checks no role. */
  async log(actor: Actor | undefined, note: AuditNote): Promise<void> {
    await this.change({ apply: (tx) => tx.log(actor, note) });
  }

  /** For a change in another partition, which follows. Throws ADMINISTRATORS_ONLY. */
  async logAsAdministrator(actor: Actor, ...notes: readonly AuditNote[]): Promise<void> {
    await this.change({
      apply: (tx) => {
        tx.staff.requireAdministrator(actor);
        for (const note of notes) tx.log(actor, note);
      },
    });
  }

  /** Forces changes in progress on any node to retry, because their commits don't check rows in other partitions. */
  async restartChanges(): Promise<void> {
    await transact(this.context.store, async (tx) => {
      const head = await tx.readRow(tables.logHead.at());
      tx.put(tables.logHead.at(), head?.record ?? emptyLog);
      tx.useReserve();
    });
  }

  /** Undefined if a check has failed. */
  private async attempt<T, Reads extends RowRefs>({ reads, adds, apply }: ServiceChange<Reads, T>) {
    const { store, now } = this.context;
    const places = [tables.staff.at(), tables.logHead.at(), ...(reads ?? [])] as const;
    const [marker, ...found] = await read(store, [tables.importMarker.at(), ...places]);
    requireFinished(marker);
    const [staffRow, head, ...rows] = found;
    // The check of the log's head fails if a suspension begins or ends meanwhile.
    const suspensions = await readSuspensions(store, staffRow?.record.accountIds ?? []);
    const staff = new Staff(staffRow?.record, new Set(suspensions.keys()));
    const whole = new ServiceTransaction(store, staff, now(), head?.record);
    const outcome = apply(whole, rows as Results<Reads>);
    // The check of the log's head also fails if a link is made after this read.
    const links = await orphanedLinks(store, staff, whole.staff, whole.now);
    // If they don't fit, some end first, and the change is decided again.
    const isLast = links.length <= linksAtOnce;
    const tx = isLast ? whole : new ServiceTransaction(store, staff, now(), head?.record);
    for (const link of links.slice(0, linksAtOnce)) tx.delete(link);
    // A commit can only check keys of one partition.
    for (const [i, place] of places.entries())
      if (place.table.options.key.partition === partitions.service) tx.check(place, found[i]);
    if (!adds) tx.useReserve();
    return (await tx.commit()).ok ? { outcome, isLast } : undefined;
  }
}
