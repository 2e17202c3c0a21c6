import type { Core } from '../../../chat/chat-host.js';
import { yieldToEventLoop } from '../../../chat/concurrency/yield-to-event-loop.js';
import type { Time } from '../../../chat/context/types.js';
import { importUnfinished } from '../../../chat/store-access/import-state.js';
import { read, readRows } from '../../../chat/store-access/read-rows.js';
import { deleteRows, transact } from '../../../chat/store-access/transaction.js';
import type { RefOf } from '../../../chat/tables/table.js';
import { tables } from '../../../chat/tables/tables.js';
import { SingletonJob } from '../../../chat/tasks/singleton-job.js';
import { scheduleLimits } from '../../../model/content/on-call.js';
import type { JobResult } from '../../../platform/jobs/job.js';
import { withReadBarrier } from '../../../storage/kv/read-barrier.js';
import type { ChangeBatch } from '../../../storage/kv/store.js';
import type { Reachability } from '../escalation/reachability.js';
import type { Notices } from '../notices/notices.js';
import { policyChangeOf, staffTopic } from '../policy-reach/policy-change.js';
import { tellChange } from './change-notices.js';
import { Coverage } from './coverage.js';
import { dueReminders, dueWarnings, type DueNotice } from './due-notices.js';
import { accountsInRoster } from './schedule-history.js';
import type { ScheduleStore } from './schedule-store.js';
import { findWarnings } from './schedule-warnings.js';
import { onCallTables } from './tables.js';

const { openNotice, shiftReminder, untoldChange } = onCallTables;

/** Milliseconds. A round reads the store only for the schedules that are due. */
const interval = 15_000;
/** Finds what no change announces: an expired session, or a gap that has come within two weeks. */
const recheckInterval = 900_000;

type ScheduleWatchDependencies = Pick<Core, 'context' | 'isMyTurn'> & {
  readonly notices: Notices;
  readonly reachability: Reachability;
  readonly schedules: Pick<ScheduleStore, 'recordRoster'>;
};

/** A check holds from `from` to `until`, unless one of its topics changes (policy-change.ts). */
type Checked = { readonly from: Time; readonly until: Time; readonly topics: ReadonlySet<string> };

/**
 * Reminds people of their shifts, and warns owners. For each schedule, the leader computes which notices should exist, and
 * compares them with a row for each one that does. So a new leader repeats none, and withdraws those that are over. It also
 * adds changes of accounts and teams to the schedules' history.
 */
export class ScheduleWatch {
  readonly ignoresMessages = true;
  private readonly job: SingletonJob;
  /** By name; undefined: due. The map is undefined until the names have been read. */
  private checked: Map<string, Checked | undefined> | undefined;
  private changed = new Set<string>();

  /** `delay`: milliseconds from a change to its check. */
  constructor(
    private readonly dependencies: ScheduleWatchDependencies,
    private readonly delay = 3_000,
  ) {
    this.job = new SingletonJob(dependencies, {
      name: 'on_call_notices',
      interval,
      firstDelay: delay,
      run: async () => this.round(),
      onSkip: () => (this.checked = undefined),
      onError: (err, failures) => {
        if (failures === 1)
          dependencies.context.logger.warn({ err }, 'on-call schedules could not be checked yet');
      },
    });
  }

  start(): void {
    this.job.start();
  }

  async close(): Promise<void> {
    await this.job.close();
  }

  /** Undefined: the feed has missed changes. */
  take(batch: ChangeBatch | undefined): void {
    if (!batch) this.checked = undefined;
    const { checked } = this;
    if (!batch || !checked) return;
    for (const change of batch.changes) {
      const { key } = change;
      if (tables.schedule.has(key)) checked.set(tables.schedule.partsOf(key)[0], undefined);
      if (checked.size === 0) continue;
      const topic = shiftReminder.has(key) ? shiftReminder.partsOf(key)[0] : policyChangeOf(change)?.topic;
      if (topic === undefined) continue;
      this.changed.add(topic);
      this.job.wake(this.delay);
    }
  }

  async round(): Promise<JobResult> {
    const { context } = this.dependencies;
    const checked = this.checked ?? (await this.readNames());
    const changed = [...this.changed];
    this.changed = new Set();
    const now = context.now();
    const holds = (last: Checked | undefined): boolean =>
      last !== undefined &&
      last.from <= now &&
      now < last.until &&
      !changed.some((topic) => last.topics.has(topic));
    const due = [...checked].filter(([, last]) => !holds(last)).map(([name]) => name);
    for (const name of due) checked.set(name, undefined);
    // Devices are restored last, so everybody would seem unreachable.
    if (due.length > 0 && (await importUnfinished(context.store))) return 'skipped';
    const failures: unknown[] = [];
    for (const name of due) {
      if (this.job.closed) return undefined;
      // The feed adds the name again if the schedule changes meanwhile.
      checked.delete(name);
      try {
        const result = await withReadBarrier(async () => this.check(name));
        if (result && !checked.has(name)) checked.set(name, result);
      } catch (error) {
        checked.set(name, undefined);
        failures.push(error);
      }
      await yieldToEventLoop();
    }
    if (failures.length > 0) throw failures[0];
    return undefined;
  }

  /** Also the names of deleted schedules that still have notices. */
  private async readNames(): Promise<Map<string, Checked | undefined>> {
    const { store } = this.dependencies.context;
    const checked = (this.checked = new Map<string, Checked | undefined>());
    try {
      const rows = [
        ...(await readRows(store, tables.schedule.range())),
        ...(await readRows(store, openNotice.range())),
        ...(await readRows(store, untoldChange.range())),
      ];
      for (const { parts } of rows) checked.set(parts[0], undefined);
      return checked;
    } catch (error) {
      this.checked = undefined;
      throw error;
    }
  }

  /** Undefined if the schedule is gone. */
  private async check(name: string): Promise<Checked | undefined> {
    const { context, notices, reachability } = this.dependencies;
    const { store } = context;
    await this.dependencies.schedules.recordRoster(name);
    const [row, untold] = await read(store, [tables.schedule.at(name), untoldChange.range(name)]);
    for (const change of untold) await tellChange(this.dependencies, change);
    const schedule = row?.record;
    if (!schedule) {
      await this.reconcile(name, []);
      return undefined;
    }
    const now = context.now();
    const coverage = await Coverage.read(store, schedule);
    const people = coverage.rota.participants(now);
    const leads = await read(
      store,
      people.map((id) => shiftReminder.at(id)),
    );
    const leadOf = (id: string): number =>
      leads[people.indexOf(id)]?.record.leadMinutes ?? scheduleLimits.defaultLeadMinutes;
    const reminders = dueReminders(coverage, leadOf, now);
    const ownOwners = schedule.ownerIds.filter((id) => coverage.available.has(id));
    const owners = ownOwners.length > 0 ? ownOwners : await notices.workspaceOwners();
    const warnings = dueWarnings(coverage, await findWarnings(coverage, reachability, now), owners, now);
    await this.reconcile(name, [...reminders.notices, ...warnings]);
    const teams = [...coverage.rota.teams.keys()].map((team) => `@${team}`);
    return {
      from: now,
      until: Math.min(reminders.nextChange, now + recheckInterval),
      topics: new Set([
        ...people,
        ...accountsInRoster(coverage.rota),
        ...teams,
        ...schedule.ownerIds,
        ...owners,
        staffTopic,
      ]),
    };
  }

  /** A row exists for as long as its notice can, so that an interruption leaves no notice that never ends. */
  private async reconcile(schedule: string, due: readonly DueNotice[]): Promise<void> {
    const { context, notices } = this.dependencies;
    const wanted = new Map(due.map((one) => [[schedule, one.kind, one.accountId, one.personId].join(), one]));
    for (const row of await readRows(context.store, openNotice.range(schedule))) {
      const [, kind, accountId, personId] = row.parts;
      const { eventId } = row.record;
      const still = wanted.get(row.parts.join());
      if (still?.eventId === eventId) wanted.delete(row.parts.join());
      // An interrupted `tell` is repeated, which notifies nobody twice.
      else if (!still || eventId !== '') {
        await this.save(row, '');
        await notices.withdraw([accountId], { kind, conversationId: '', schedule, personId });
        await deleteRows(context.store, [row]);
      }
    }
    for (const { accountId, eventId, ...about } of wanted.values()) {
      const place = openNotice.at(schedule, about.kind, accountId, about.personId);
      await this.save(place, '');
      await notices.tell([accountId], {
        ...about,
        conversationId: '',
        schedule,
        id: eventId,
        isPersonal: true,
      });
      await this.save(place, eventId);
    }
  }

  private async save(place: RefOf<typeof openNotice>, eventId: string): Promise<void> {
    await transact(this.dependencies.context.store, (tx) => {
      tx.put(place, { eventId });
      tx.useReserve();
    });
  }
}
