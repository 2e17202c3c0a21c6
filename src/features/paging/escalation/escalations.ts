import type { Core } from '../../../chat/chat-host.js';
import type { Advance, Escalate, Verdict } from '../../../chat/commits/messages/message-operations.js';
import { nextRound } from '../../../chat/commits/messages/rounds.js';
import { confirmedTime } from '../../../chat/context/confirmed-time.js';
import { isGroupId } from '../../../chat/context/ids.js';
import type { Time } from '../../../chat/context/types.js';
import { urgentIn } from '../../../chat/message-log/message-content.js';
import { read, readRow, readIntactRows, readRows } from '../../../chat/store-access/read-rows.js';
import { tryTransact } from '../../../chat/store-access/transaction.js';
import { isReadable } from '../../../chat/tables/readable-ranges.js';
import { tables } from '../../../chat/tables/tables.js';
import {
  dueTimeOf,
  isExhausted,
  lastWaitStart,
  laterRoundOf,
  leadOf,
  newcomersAmong,
  nextStepTime,
  ownersTimeOf,
  roundDueTime,
} from '../../../chat/tables/urgent-tables.js';
import { DeliveryLog, type LoggedDelivery } from '../../../chat/urgent/delivery-log.js';
import { readPointers } from '../../../chat/urgent/escalation-pointers.js';
import { departedAmong, membersOfStep } from '../../../chat/urgent/recipients.js';
import { nextHandoffFor, onDutyFor, readEarlier } from '../../../chat/urgent/reopening-plan.js';
import { urgentLimits, type UrgentTarget } from '../../../model/content/urgent.js';
import { aimOf, audienceOf, presentAmong, type Aim, type Audience } from './audience.js';
import {
  loadEscalation,
  loadOpenEscalation,
  type EscalationState,
  type StateDependencies,
} from './escalation-state.js';
import { stopOf, tellAbout } from './page-notices.js';
import { toOpen, type Attempt, type OpenEscalation } from './open-escalation.js';
import { admitStandIns, pageOutsiders, type StandInDependencies } from './stand-in-pages.js';

/** Far longer than a send can take after its pointer was written. */
const idleLife = 3_600_000;

type EscalationsDependencies = StateDependencies & StandInDependencies & Pick<Core, 'writers'>;

/** The open urgent messages, for the job that notifies people (G14, G16). Several nodes may call it at once. */
export class Escalations {
  private readonly log: DeliveryLog;

  constructor(private readonly parts: EscalationsDependencies) {
    this.log = new DeliveryLog(parts.context.store);
  }

  async list(): Promise<readonly OpenEscalation[]> {
    const { store } = this.parts.context;
    // Reopened messages can exceed the limit of open ones, and of one read.
    const ids = await readPointers(store);
    const rows = await Promise.all(ids.map(async (id) => readIntactRows(store, tables.escalation.range(id))));
    return rows
      .flat()
      .map(({ parts: [conversationId, seq], record }) => toOpen({ conversationId, seq }, record));
  }

  /** Commits what is due: one step, a round, a repeat, or the end. Returns the escalation afterwards; undefined if it has ended. */
  async begin(target: UrgentTarget): Promise<OpenEscalation | undefined> {
    const { context } = this.parts;
    const state = await loadEscalation(this.parts, target);
    if (!state) return undefined;
    const { row } = state;
    const time = context.now();
    const lead = leadOf(lastWaitStart(row), time);
    if (state.isStopped) {
      // The person who archives a channel or deletes an account may not know of the page.
      await this.tellEnd(state, 'page-stalled');
      await this.commit(target, { type: 'stop', state: 'cancelled' });
    } else if (state.isOutdated) {
      const isExpiryTold = await this.tellEnd(state, 'page-unanswered');
      await this.commit(target, { type: 'stop', state: 'expired', isExpiryTold });
    } else if (lead > 0) await this.commit(target, { type: 'setBack', repeatTime: row.repeatTime, lead });
    else if (dueTimeOf(row) > time) return toOpen(target, row);
    else await this.commit(target, await this.advanceOf(state));
    const after = await readRow(context.store, tables.escalation.at(target.conversationId, target.seq));
    return after && toOpen(target, after.record);
  }

  /** Pages the people who have come on call. Returns when to call this again, unless schedules or members change, or a step begins. */
  async followShifts(target: UrgentTarget): Promise<Time> {
    const { context } = this.parts;
    const state = await loadOpenEscalation(this.parts, target);
    if (!state) return Infinity;
    const { row, record } = state;
    const subject = { ...target, sender: record.sender, stepsBegun: row.stepsBegun };
    // In this order, so that a handoff between the two isn't missed.
    const next = await nextHandoffFor(context, subject, row.steps);
    if (next === undefined && !row.steps.some(({ shared }) => shared)) return Infinity;
    await pageOutsiders(this.parts, state, await admitStandIns(this.parts, state, row.stepsBegun));
    if (next === undefined) return Infinity;
    if (newcomersAmong(row, await onDutyFor(context, subject, row.steps)).length === 0) return next;
    await this.commit(target, await this.advanceOf(state));
    // Another attempt may have come first.
    return context.now();
  }

  /**
   * Whom an attempt notifies now: all who have not acknowledged, except leavers and blockers. The owners' attempt
   * notifies only them. `among`: leaves out all people with other numbers. Undefined after the end.
   */
  async audience(
    target: UrgentTarget,
    attempt?: Attempt,
    among?: readonly number[],
  ): Promise<Audience | undefined> {
    const state = await loadOpenEscalation(this.parts, target);
    return state && audienceOf(this.parts, state, attempt, among);
  }

  /** Undefined after the end. */
  async aim(target: UrgentTarget, attempt: Attempt): Promise<Aim | undefined> {
    const state = await loadOpenEscalation(this.parts, target);
    return state && aimOf(this.parts.context, state, attempt);
  }

  /** Commits what an attempt has achieved. If it has reached nobody, the next step or fallback becomes due. */
  async judge(
    target: UrgentTarget,
    verdict: Pick<Verdict, 'attempt' | 'lateStep' | 'afterStep' | 'reach' | 'outcome'>,
  ): Promise<void> {
    const hasFailed = verdict.outcome !== undefined && verdict.outcome !== 'reached';
    const state = hasFailed ? await loadOpenEscalation(this.parts, target) : undefined;
    if (hasFailed && !state) return;
    const owners = state ? await this.ownersOf(state) : [];
    await this.commit(target, { type: 'verdict', ...verdict, owners, time: this.parts.context.now() });
  }

  /** Adds to the message's timeline, also after its end. Does nothing once the message is erased. */
  async record(
    { conversationId: id, seq }: UrgentTarget,
    deliveries: readonly LoggedDelivery[],
  ): Promise<void> {
    const guard = tables.urgentRecipients.at(id, seq, 0);
    await this.log.add<[string, number]>(
      { table: tables.timelineEntry, prefix: [id, seq], guard },
      deliveries,
    );
  }

  /** Delivers and finishes an attempt of the kind 'notice'. False if the message has ended. */
  async tellUnreached(target: UrgentTarget, attempt: number): Promise<boolean> {
    const state = await loadOpenEscalation(this.parts, target);
    if (!state) return false;
    const { reach = 'none', acknowledged } = state.row;
    const hasReached = reach !== 'none' || acknowledged.length > 0;
    const told = await tellAbout(
      this.parts.notices,
      state,
      hasReached ? 'page-stalled' : 'page-unreached',
      state.row.startTime,
    );
    await this.commit(target, { type: 'finish', attempt, told });
    return true;
  }

  /** Marks the attempt with this number as delivered. */
  async finish(target: UrgentTarget, attempt: number): Promise<void> {
    await this.commit(target, { type: 'finish', attempt });
  }

  /** One call marks a pointer as idle, and a later one drops it. A send in between removes the mark. */
  async dropIdlePointers(): Promise<void> {
    const { store } = this.parts.context;
    const now = Math.floor(confirmedTime(this.parts.context));
    if (!Number.isFinite(now)) return;
    for (const pointer of await readRows(store, tables.escalationPointer.range())) {
      const { idleSince } = pointer.record;
      if (idleSince > 0 && now - idleSince < idleLife) continue;
      const [id] = pointer.parts;
      const active = await read(store, [
        tables.escalation.range(id).first(1),
        tables.reopening.range(id).first(1),
        tables.recovery.range(id).first(1),
      ]);
      if (active.some((rows) => rows.length > 0)) continue;
      await tryTransact(store, (tx) => {
        tx.check(pointer, pointer);
        if (idleSince > 0) tx.delete(pointer);
        else tx.put(pointer, { idleSince: now });
        tx.useReserve();
      });
    }
  }

  private async advanceOf(state: EscalationState): Promise<Advance> {
    const { context } = this.parts;
    const { conversationId: id, seq, record } = state;
    const time = context.now();
    const beginsRound = roundDueTime(state.row) <= time;
    const row = beginsRound ? nextRound(state.row, time, []) : state.row;
    const step = (nextStepTime(row) ?? Infinity) <= time ? row.steps[row.stepsBegun] : undefined;
    await admitStandIns(this.parts, state, row.stepsBegun + Number(step !== undefined));
    const members = step && (await membersOfStep(context.store, id, step, time));
    const dropsLeavers = isGroupId(id) && urgentIn(record)?.mode === 'each';
    const subject = { conversationId: id, seq, sender: record.sender, stepsBegun: row.stepsBegun };
    const onDuty = await onDutyFor(context, subject, row.steps);
    // An opening can begin in a later round, and then its steps have run before too.
    const hasRun =
      step !== undefined &&
      (laterRoundOf(row) !== undefined ||
        (urgentIn(record)?.openTime !== undefined &&
          (await readRow(context.store, tables.urgentRecipients.at(id, seq, row.stepsBegun + 1))) !==
            undefined));
    const isOver = isExhausted(row) && dueTimeOf(row) <= time;
    const mayExpire =
      isOver && newcomersAmong(row, onDuty).length === 0 && Number.isFinite(confirmedTime(context));
    return {
      type: 'advance',
      time,
      lastAttempt: state.row.lastAttempt,
      ...(beginsRound && { beginsRound }),
      ...(hasRun && { earlier: await readEarlier(context, state) }),
      people: members
        ?.filter((one) => one.number !== record.sender && isReadable(one.readable, seq))
        .map(({ number }) => number),
      departed: dropsLeavers ? await departedAmong(context.store, id, row.addressed) : [],
      mayExpire,
      isExpiryTold: mayExpire && (await this.tellEnd(state, 'page-unanswered')),
      onDuty,
      owners: ownersTimeOf(row) <= time ? await this.ownersOf(state) : undefined,
    };
  }

  private async ownersOf(state: EscalationState): Promise<readonly number[]> {
    const others = state.owners.filter((one) => one !== state.record.sender);
    const present = await presentAmong(this.parts.context.store, state, others);
    return present.slice(0, urgentLimits.maxNames).map(({ number }) => number);
  }

  /**
   * Call it before the end is committed, because no row would be left to remind the next leader. Returns whether the
   * timeline must record a notice.
   */
  private async tellEnd(state: EscalationState, kind: 'page-stalled' | 'page-unanswered'): Promise<boolean> {
    if (state.row.acknowledged.length > 0 || urgentIn(state.record)?.state !== 'open') return false;
    const occasion = state.isStopped ? stopOf(state.row) : state.row.startTime;
    const told = await tellAbout(this.parts.notices, state, kind, occasion);
    return told !== undefined;
  }

  private async commit({ conversationId, seq }: UrgentTarget, change: Escalate['change']): Promise<void> {
    await this.parts.writers.get(conversationId).executor.escalate(seq, change);
  }
}
