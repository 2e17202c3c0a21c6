import type { Check, Entry, Key, Write } from '../../storage/kv/store.js';
import { Semaphore } from '../concurrency/semaphore.js';
import type { ChatContext } from '../context/chat-context.js';
import type { Time } from '../context/types.js';
import type { RecordType } from '../tables/record.js';
import { tables } from '../tables/tables.js';
import type { LogRecord } from '../tables/service-tables.js';
import { serviceTables } from '../tables/service-tables.js';
import { requireFinished } from '../store-access/import-state.js';
import { optimistically } from '../store-access/optimistic.js';
import { requireSchema } from '../store-access/schema.js';
import { serviceKeys } from '../tables/service-keys.js';
import type { LogPart } from '../tables/service-keys.js';
import type { AuditAction } from './audit-actions.js';
import { orphanedLinks } from './orphaned-links.js';
import { Staff } from './staff.js';
import type { Actor } from './staff.js';
import { readSuspensions } from './suspension.js';

/** Links that one commit ends, beside what else it writes. */
const linksAtOnce = 400;

/** What is added to the audit log; the rest is filled in. */
export type AuditNote = Partial<Omit<LogRecord, 'time' | 'action'>> & { readonly action: AuditAction };

export type ServiceChange<T> = {
  /** Further keys to read. The commit checks that those in the service's partition are unchanged. */
  readonly reads?: readonly Key[];
  /** It adds data, which a full store refuses. Default: it may use the space that is reserved for administrators' work. */
  readonly adds?: boolean;
  /** Decides what to write. Called again if another commit was first. */
  readonly apply: (draft: ServiceCommitBuilder) => T;
};

/** Builds one commit to the service's partition, based on one snapshot. */
export class ServiceCommitBuilder {
  private readonly writes: Write[] = [];
  private readonly entries: { part: LogPart; record: LogRecord }[] = [];
  private readonly head: { last: number; lastTime: Time };
  private readonly found: ReadonlyMap<string, Entry | undefined>;
  staff: Staff;
  private readonly logTime: Time;

  constructor(
    private readonly reads: readonly Key[],
    results: readonly (readonly Entry[])[],
    readonly now: Time,
    suspended?: ReadonlySet<string>,
  ) {
    this.found = new Map(reads.map((key, i) => [nameOf(key), results[i]?.[0]]));
    this.staff = Staff.from(this.found.get(nameOf(tables.staff.key())), suspended);
    this.head = this.read(tables.logHead.key(), serviceTables.logHead) ?? { last: 0, lastTime: 0 };
    // The times in the log never decrease, even if the clocks of nodes differ. Nothing may expire by them.
    this.logTime = Math.max(now, this.head.lastTime);
  }

  /** The record under one of the keys in `reads`. */
  read<T>(key: Key, type: RecordType<T>): T | undefined {
    const entry = this.found.get(nameOf(key));
    return entry && type.decode(entry.value);
  }

  revisionOf(key: Key): number | undefined {
    return this.found.get(nameOf(key))?.revision;
  }

  put(key: Key, value: Uint8Array): void {
    this.writes.push({ type: 'put', key, value });
  }

  delete(key: Key): void {
    this.writes.push({ type: 'delete', key });
  }

  setStaff(staff: Staff): void {
    this.staff = staff;
    this.put(tables.staff.key(), serviceTables.staff.encode(staff.record));
  }

  /** Adds an entry to the audit log in this commit. Returns its number. */
  log(actor: Actor | undefined, note: AuditNote, part: LogPart = 'acts'): number {
    this.entries.push({
      part,
      record: {
        ...{
          actorId: '',
          actor: '',
          address: '',
          subjectId: '',
          subject: '',
          before: '',
          after: '',
          count: 1,
        },
        ...this.describe(actor),
        ...note,
        time: this.logTime,
      },
    });
    return this.head.last + this.entries.length;
  }

  /** The commit, or undefined if there is nothing to write. */
  finish(): { readonly checks: Check[]; readonly writes: Write[] } | undefined {
    const { writes, entries, head } = this;
    if (writes.length === 0 && entries.length === 0) return undefined;
    const checks = this.reads
      .filter((key) => isOfService(key))
      .map((key) => ({ key, revision: this.found.get(nameOf(key))?.revision ?? null }));
    const logged: Write[] = entries.map(({ part, record }, i) => ({
      type: 'put',
      key: serviceKeys.log(part, head.last + i + 1),
      value: serviceTables.log.encode(record),
    }));
    // Every change writes this record, so that concurrent changes on other nodes fail at their check.
    const value = serviceTables.logHead.encode({ last: head.last + entries.length, lastTime: this.logTime });
    return { checks, writes: [...writes, ...logged, { type: 'put', key: tables.logHead.key(), value }] };
  }

  private describe(actor: Actor | undefined): Pick<LogRecord, 'by'> & Partial<LogRecord> {
    if (!actor) return { by: 'nobody' };
    if (actor.kind === 'operator') return { by: 'operator', actor: actor.name };
    const { accountId, address } = actor;
    return { by: 'account', actorId: accountId, actor: this.staff.nameOf(accountId), address };
  }
}

/**
 * Changes data of the whole service. Each change is one commit that also checks the actor's role and writes
 * the audit log. So nothing happens without a log entry, and nobody can use a role that was taken away,
 * not even through a link that was made with it.
 */
export class ServiceStore {
  /** Runs the changes of this node one after the other, so that they don't conflict with each other. */
  private readonly turns = new Semaphore(1);

  constructor(private readonly context: Pick<ChatContext, 'store' | 'now'>) {}

  /** Throws UPGRADE_UNFINISHED, IMPORT_UNFINISHED or any error of `apply`. Nothing was changed then. */
  async change<T>({ reads = [], adds = false, apply }: ServiceChange<T>): Promise<T> {
    const { store, now } = this.context;
    await requireSchema(store, 3);
    const wanted = [tables.staff.key(), tables.logHead.key(), ...reads];
    const requests = [...wanted, tables.importMarker.key()].map((key) => ({ key }));
    return this.turns.run(async () => {
      for (;;) {
        const done = await optimistically(async () => {
          const { results } = await store.read(requests);
          requireFinished(results.at(-1)?.[0]);
          // The check of the log's head fails if a suspension begins or ends meanwhile.
          const suspensions = await readSuspensions(store, Staff.from(results[0]?.[0]).record.accountIds);
          const whole = new ServiceCommitBuilder(wanted, results, now(), new Set(suspensions.keys()));
          const { staff } = whole;
          const outcome = apply(whole);
          // The check of the log's head also fails if a link is made after this read.
          const links = await orphanedLinks(store, staff, whole.staff, whole.now);
          // If they don't fit, some end first, and the change is decided again.
          const isLast = links.length <= linksAtOnce;
          const draft = isLast ? whole : new ServiceCommitBuilder(wanted, results, now());
          for (const key of links.slice(0, linksAtOnce)) draft.delete(key);
          const commit = draft.finish();
          const result = commit && (await store.commit({ reserve: !adds, ...commit }));
          return !result || result.ok ? { outcome, isLast } : undefined;
        });
        if (done.isLast) return done.outcome;
      }
    });
  }
}

function nameOf(key: Key): string {
  return Buffer.from(key).toString('latin1');
}

/** A commit can only check keys of one partition. */
function isOfService(key: Key): boolean {
  return nameOf(key).startsWith(nameOf(tables.staff.key()).slice(0, -3));
}
