import type { CommitResult, Store } from '../../storage/kv/store.js';
import type { Time } from '../context/types.js';
import { Transaction } from '../store-access/transaction.js';
import type { LogHeadRecord, LogRecord } from '../tables/service-tables.js';
import { tables } from '../tables/tables.js';
import type { AuditAction } from './audit-actions.js';
import type { Actor, Staff } from './staff.js';

/** What is added to the audit log; the rest is filled in. */
export type AuditNote = Partial<Omit<LogRecord, 'time' | 'action'>> & { readonly action: AuditAction };

const blank = {
  actorId: '',
  actor: '',
  address: '',
  subjectId: '',
  subject: '',
  before: '',
  after: '',
  count: 1,
};

export const emptyLog: LogHeadRecord = { last: 0, lastTime: 0 };

/** A transaction in the service's partition that also knows the staff and writes the audit log. */
export class ServiceTransaction extends Transaction {
  private readonly entries: { table: typeof tables.log; record: LogRecord }[] = [];
  private readonly logTime: Time;

  constructor(
    store: Store,
    public staff: Staff,
    readonly now: Time,
    private readonly head: LogHeadRecord = emptyLog,
  ) {
    super(store);
    // The times in the log never decrease, even if the clocks of nodes differ. Nothing may expire by them.
    this.logTime = Math.max(now, head.lastTime);
  }

  setStaff(staff: Staff): void {
    this.staff = staff;
    this.put(tables.staff.at(), staff.record);
  }

  /** Adds an entry to the audit log in this commit. Returns its number. */
  log(actor: Actor | undefined, note: AuditNote, table = tables.log): number {
    this.entries.push({ table, record: { ...blank, ...this.describe(actor), ...note, time: this.logTime } });
    return this.head.last + this.entries.length;
  }

  override async commit(): Promise<CommitResult> {
    let { last } = this.head;
    for (const { table, record } of this.entries) this.put(table.at((last += 1)), record);
    // Every change writes this record, so that concurrent changes on other nodes fail at their check.
    if (this.hasWrites) this.put(tables.logHead.at(), { last, lastTime: this.logTime });
    return super.commit();
  }

  private describe(actor: Actor | undefined): Pick<LogRecord, 'by'> & Partial<LogRecord> {
    if (!actor) return { by: 'nobody' };
    if (actor.kind === 'operator') return { by: 'operator', actor: actor.name };
    const { accountId, address } = actor;
    return { by: 'account', actorId: accountId, actor: this.staff.nameOf(accountId), address };
  }
}
