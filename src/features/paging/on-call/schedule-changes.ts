import type { Core } from '../../../chat/chat-host.js';
import type { Time } from '../../../chat/context/types.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import type { Rota } from '../../../chat/people/rota.js';
import type { Period } from '../../../chat/people/rotation.js';
import type { AuditNote, ServiceTransaction } from '../../../chat/service/service-transaction.js';
import type { Actor } from '../../../chat/service/staff.js';
import { optimistically } from '../../../chat/store-access/optimistic.js';
import { readRow } from '../../../chat/store-access/read-rows.js';
import { tables } from '../../../chat/tables/tables.js';
import type { Notices } from '../notices/notices.js';
import { putNotice, tellChange, type ChangeNotice } from './change-notices.js';
import { Coverage, changesBetween, periodsFrom } from './coverage.js';
import { onCallReasons } from './reasons.js';
import { putSeenRoster } from './schedule-history.js';
import { accountIdOf, rightsOf, type Rights } from './schedule-rights.js';
import { requireSchedule } from './schedule-settings.js';
import { onCallTables } from './tables.js';

type Decision = {
  /** Undefined deletes the schedule. */
  readonly after: Coverage | undefined;
  /** Undefined if nothing changes. */
  readonly note?: AuditNote;
  /** Where to look for changed shifts. Default: in the next 100 days. */
  readonly periods?: readonly Period[];
  /** The history is up to date, so the present roster is stored as the seen one. */
  readonly seesRoster?: boolean;
};

/** As many as fit in a row. Teams can make a schedule larger, and then those whose shifts change first are told. */
const maxTold = 2_000;

const refusals = {
  mayEdit: onCallReasons.SCHEDULE_OWNERS_ONLY,
  mayOverride: onCallReasons.SCHEDULE_PARTICIPANTS_ONLY,
};

/** What all changes of schedules share: the check of rights, one commit with the audit log, and the notices. */
export class ScheduleChanges {
  constructor(private readonly parts: Pick<Core, 'context' | 'service'> & { readonly notices: Notices }) {}

  /** `decide` runs again if the schedule has changed meanwhile. It works in a full store, because shifts must stay changeable. */
  async change<D extends Decision>(
    actor: Actor,
    name: string,
    right: keyof Rights,
    decide: (before: Coverage, now: Time) => D | Promise<D>,
  ): Promise<D> {
    const { context, service } = this.parts;
    const by = await this.describe(actor);
    const done = await optimistically(async () => {
      const row = await requireSchedule(context.store, name);
      const before = await Coverage.read(context.store, row.record);
      const decision = await decide(before, context.now());
      const notice = decision.note && this.noticeOf(actor, before, decision.after, decision.periods);
      return service.change({
        reads: [tables.schedule.at(row.record.name)],
        apply: (tx, [current]) => {
          if (current?.revision !== row.revision) return undefined;
          if (!rightsOf(actor, tx.staff, before.rota, tx.now)[right]) throw new ChatError(refusals[right]);
          if (!decision.note) return { notice, decision };
          writeRota(tx, row.record.name, before.rota, decision.after?.rota);
          if (decision.after && decision.seesRoster) putSeenRoster(tx, decision.after);
          putNotice(tx, notice);
          tx.log(actor, { ...decision.note, ...by, subject: row.record.name });
          return { notice, decision };
        },
      });
    });
    await this.tell(done.notice);
    return done.decision;
  }

  /** For the audit log, which knows only the names of admins. */
  async describe(actor: Actor): Promise<Pick<AuditNote, 'actor'>> {
    if (actor.kind === 'operator') return {};
    const profile = await readRow(this.parts.context.store, tables.profile.at(actor.accountId));
    return { actor: profile?.record.username ?? '' };
  }

  /** The people whom somebody else puts on or takes off call. Undefined if there are none. Commit it with the change. */
  noticeOf(
    actor: Actor,
    before: Coverage | undefined,
    after: Coverage | undefined,
    periods?: readonly Period[],
  ): ChangeNotice | undefined {
    const { context } = this.parts;
    const changes = changesBetween(before, after, periods ?? periodsFrom([context.now()]));
    const others = [...changes].filter(([accountId]) => accountId !== accountIdOf(actor)).slice(0, maxTold);
    if (others.length === 0) return undefined;
    return {
      parts: [(after ?? before)?.schedule.name ?? '', Buffer.from(context.random(12)).toString('hex')],
      record: { accountIds: others.map(([id]) => id), startTimes: others.map(([, time]) => time) },
    };
  }

  /** Never throws, because the change is committed. `ScheduleWatch` repeats it after a failure or a crash. */
  async tell(notice: ChangeNotice | undefined): Promise<void> {
    if (!notice) return;
    await tellChange(this.parts, notice).catch((err: unknown) => {
      this.parts.context.logger.warn(
        { err },
        'could not tell someone that their shifts have changed; will retry',
      );
    });
  }
}

/** Writes the difference. The schedule's row is always rewritten, because it guards the overrides and the history. */
export function writeRota(
  tx: Pick<ServiceTransaction, 'put' | 'delete'>,
  name: string,
  before: Rota | undefined,
  after: Rota | undefined,
): void {
  tx.put(onCallTables.head.at(), {});
  if (!after) {
    tx.delete(tables.schedule.at(name));
    tx.delete(tables.override.range(name));
    tx.delete(tables.pastSettings.range(name));
    tx.delete(onCallTables.seenRoster.at(name));
    return;
  }
  tx.put(tables.schedule.at(name), after.schedule);
  for (const one of before?.overrides ?? [])
    if (!after.overrides.includes(one)) tx.delete(tables.override.at(name, one.end, one.number));
  for (const one of after.overrides)
    if (!before?.overrides.includes(one)) tx.put(tables.override.at(name, one.end, one.number), one);
  const dropped = before?.history.findLast((one) => !after.history.includes(one));
  if (dropped) tx.delete(tables.pastSettings.between([name, 0], [name, dropped.until + 1]));
  for (const one of after.history)
    if (!before?.history.includes(one)) tx.put(tables.pastSettings.at(name, one.until), one);
}
