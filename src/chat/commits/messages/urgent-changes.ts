import { isBot } from '../../../model/bots.js';
import { urgentLimits, type UrgentState } from '../../../model/content/urgent.js';
import type { Message } from '../../context/types.js';
import { ChatError } from '../../errors/chat-error.js';
import { urgentIn } from '../../message-log/message-content.js';
import { hasNames } from '../../tables/policy-tables.js';
import { tables } from '../../tables/tables.js';
import {
  dueTimeOf,
  isExhausted,
  laterStep,
  newcomersAmong,
  nextStepTime,
  noticeStep,
  ownersStep,
  ownersTimeOf,
  roundDueTime,
  waitingIn,
  type EscalationRecord,
  type StoredAttempt,
} from '../../tables/urgent-tables.js';
import { AlertChanges } from './alert-changes.js';
import { dependsOn, fallThrough, isRepeat, reachAfter } from './fall-through.js';
import type { MessageCommitBuilder } from './message-commit-builder.js';
import type {
  Advance,
  AnswerUrgent,
  Escalate,
  NewEscalation,
  SetBack,
  Verdict,
} from './message-operations.js';
import { nextRound } from './rounds.js';
import { UrgentRows, without, type UrgentBase } from './urgent-rows.js';

/** Somebody who comes on call just before the expiry still gets this many repeats. */
const newcomerRepeats = 5;

/** The changes of one commit to urgent messages. The check of the head orders acknowledgements and attempts (G14). */
export class UrgentChanges {
  private readonly rows: UrgentRows;
  private readonly alerts: AlertChanges;
  private opened = 0;

  constructor(
    private readonly base: UrgentBase,
    private readonly messages: MessageCommitBuilder,
    log: (seq: number) => void,
  ) {
    this.rows = new UrgentRows(base, messages, log);
    this.alerts = new AlertChanges(base.now, messages, this.rows);
  }

  requireRoom(): void {
    if (this.base.named.escalations.size + this.opened >= urgentLimits.maxOpen)
      throw new ChatError('URGENT_OPEN_TOO_MANY');
  }

  open({ seq, createTime }: Message, escalation: NewEscalation): void {
    const { addressed, steps, repeatSeconds, alert, isFiring, waits, rounds, isFromStep } = escalation;
    const { now } = this.base;
    const delay = steps[0]?.afterSeconds ?? repeatSeconds;
    // A step without delay notifies the same people.
    const begun = delay === 0 || waits ? [] : [{ number: 1, step: 0, dueTime: now }];
    this.opened += 1;
    this.rows.putRecipients(seq, 0, addressed);
    this.rows.setEscalation(seq, {
      startTime: now,
      steps,
      stepsBegun: 0,
      repeatSeconds,
      repeatsLeft: urgentLimits.maxRepeats,
      // An earlier repeat would reach nobody, and fall through.
      repeatTime: now + (waits ? delay : repeatSeconds) * 1_000,
      lastAttempt: begun.length,
      begun,
      addressed,
      added: [],
      acknowledged: [],
      ...(rounds && { shift: 0, reach: 'none', fallback: 'none', ownersTime: 0, excused: [], rounds }),
      // A first step without names needs earlier recipients in each round.
      ...(isFromStep && steps[0] && hasNames(steps[0]) && { addressed: [], added: addressed }),
    });
    if (!alert) return;
    const pagesLeft = alert.pageAgainSeconds > 0 ? urgentLimits.maxPagesAgain : 0;
    this.rows.changeAlert(seq, () => ({ ...alert, pagesLeft, lastAttempt: 0 }));
    this.rows.putHistory(seq, createTime);
    if (isFiring) this.rows.setFiring(seq, true);
  }

  answer(operation: AnswerUrgent, person: number, moderates: boolean): void {
    const { seq, action } = operation;
    if (typeof action === 'string' && action !== 'resolve') {
      this.endOpening(operation, person, moderates);
      return;
    }
    this.alerts.authorize(operation, person, moderates);
    if (action === 'resolve') this.resolve(operation, person);
    else if (!this.hasReopened(operation)) this.alerts.apply(seq, action, person);
  }

  private resolve(operation: AnswerUrgent, person: number): void {
    const { seq, isRecovery } = operation;
    const before = this.rows.summary(seq).version;
    this.alerts.resolve(operation, person);
    if (isRecovery && this.rows.summary(seq).version !== before)
      this.messages.put(tables.recovery.key(this.base.conversationId, seq), tables.recovery.encode({}));
  }

  /** Whether the message rings in a later opening than the one that the request is about. */
  private hasReopened({ seq, seenTime = Infinity }: AnswerUrgent): boolean {
    const { state, openTime = -Infinity } = this.rows.summary(seq);
    return state === 'open' && openTime > seenTime;
  }

  /** Only the first end counts. A repetition or the loser of a race gets no error. */
  private endOpening(operation: AnswerUrgent, person: number, moderates: boolean): void {
    const { rows } = this;
    const { seq, action, sender, departed, reader } = operation;
    const { state, mode, reopenTime, openTime, acknowledgedCount } = rows.summary(seq);
    const isOwn = this.messages.get(seq).record.sender === person;
    if (action === 'acknowledge') {
      if (isOwn || isBot(sender.folded)) throw new ChatError('URGENT_NOT_ADDRESSED');
    } else if (!isOwn && !moderates) throw new ChatError('URGENT_NOT_YOURS');
    if (this.hasReopened(operation)) throw new ChatError('URGENT_REOPENED');
    if (action === 'supersede') this.alerts.supersede(seq, person);
    else if (action === 'cancel') {
      if (state === 'open' || reopenTime !== undefined) rows.end(seq, 'cancelled', person);
    } else if (state !== 'open') {
      if (reader?.number === person) this.acknowledgeLate(seq, person, reader.step);
    } else if (action === 'acknowledge' && mode === 'each') this.acknowledgeEach(seq, person, departed);
    else {
      if (action === 'acknowledge') {
        rows.putAcknowledgement(seq, person);
        rows.update(seq, { acknowledgedCount: Math.max(1, acknowledgedCount) });
      }
      if (openTime !== undefined) rows.putAction(seq, { event: 'acknowledged', by: person });
      rows.end(seq, 'acknowledged', person);
    }
  }

  escalate({ seq, change }: Escalate): void {
    if (change.type === 'wake') {
      this.alerts.wake(seq, change);
      return;
    }
    const row = this.rows.escalation(seq);
    if (!row) return;
    if (urgentIn(this.messages.get(seq).record)?.state !== 'open') this.rows.setEscalation(seq, undefined);
    else if (change.type === 'stop') this.stop(seq, row, change.state, change.isExpiryTold);
    else if (change.type === 'verdict') this.judge(seq, row, change);
    else if (change.type === 'setBack') this.setBack(seq, row, change);
    else if (change.type === 'finish') {
      const attempt = row.begun.find(({ number }) => number === change.attempt);
      if (attempt && change.told) this.rows.putEvent(seq, attempt, change.told);
      this.rows.setEscalation(seq, { ...row, begun: row.begun.filter((one) => one !== attempt) });
    } else if (change.lastAttempt === row.lastAttempt && isDue(row, change)) {
      const left = this.rows.summary(seq).mode === 'each' ? this.settle(seq, row, change.departed) : row;
      if (left && change.beginsRound) this.beginRound(seq, left, change);
      else if (left) this.advance(seq, left, change);
    }
  }

  /** `startTime` stays, because it names the attempts. */
  private setBack(seq: number, row: EscalationRecord, { repeatTime, lead }: SetBack): void {
    if (row.repeatTime !== repeatTime) return;
    const { shift = 0, reach = 'none', fallback = 'none', ownersTime, rounds } = row;
    this.rows.setEscalation(seq, {
      ...row,
      shift: shift + lead,
      reach,
      fallback,
      repeatTime: repeatTime - lead,
      ownersTime: ownersTime && ownersTime - lead,
      rounds: rounds && { ...rounds, time: rounds.time && rounds.time - lead },
    });
  }

  private judge(seq: number, before: EscalationRecord, verdict: Verdict): void {
    const { afterStep } = verdict;
    const attempt: StoredAttempt | undefined =
      verdict.lateStep === undefined
        ? before.begun.find(({ number }) => number === verdict.attempt)
        : {
            number: verdict.attempt,
            step: verdict.lateStep,
            dueTime: verdict.time,
            ...(afterStep !== undefined && { afterStep }),
          };
    if (!attempt) return;
    const outcome = attempt.isJudged ? undefined : verdict.outcome;
    const reach = reachAfter(before, attempt, { ...verdict, outcome });
    if (!outcome && reach === (before.reach ?? 'none')) return;
    const begun = before.begun.map((one): StoredAttempt =>
      outcome && one === attempt ? { ...one, isJudged: true } : one,
    );
    let row: EscalationRecord = {
      ...before,
      shift: before.shift ?? 0,
      fallback: before.fallback ?? 'none',
      reach,
      begun,
    };
    if (outcome && outcome !== 'reached') {
      const goesOn = dependsOn(row, attempt);
      if (goesOn || !isRepeat(attempt)) this.rows.putEvent(seq, attempt, outcome);
      if (goesOn) row = fallThrough(row, verdict);
    }
    this.noteOwners(seq, before, row);
    this.rows.setReachedNobody(
      seq,
      row.fallback === 'notice' && reach === 'none' && row.acknowledged.length === 0,
    );
    this.rows.setEscalation(seq, row);
  }

  private noteOwners(seq: number, before: EscalationRecord, row: EscalationRecord): void {
    if (row.fallback !== 'owners' || before.fallback === 'owners') return;
    this.rows.putRecipients(seq, ownersStep, without(row.added, before.added));
    this.rows.putEvent(seq, { number: row.lastAttempt, step: ownersStep }, 'ownersPaged');
    // The change makes the owners' apps ask what waits for them.
    this.rows.update(seq, {});
  }

  /** Only for the record: the message keeps its end. */
  private acknowledgeLate(seq: number, person: number, step: number | undefined): void {
    if (this.rows.hasAcknowledged(seq, person)) return;
    const { mode, acknowledgedCount, addressedCount } = this.rows.summary(seq);
    if (mode === 'each' && step === undefined) throw new ChatError('URGENT_NOT_ADDRESSED');
    const counts = (mode === 'any' || step === 0) && acknowledgedCount < addressedCount;
    this.rows.putAcknowledgement(seq, person);
    this.rows.update(seq, { acknowledgedCount: acknowledgedCount + Number(counts) });
  }

  private acknowledgeEach(seq: number, person: number, departed: readonly number[]): void {
    const row = this.rows.escalation(seq);
    if (row?.acknowledged.includes(person)) return;
    if (!row || !waitingIn(row).includes(person)) throw new ChatError('URGENT_NOT_ADDRESSED');
    this.rows.putAcknowledgement(seq, person);
    const acknowledgedCount =
      this.rows.summary(seq).acknowledgedCount + Number(row.addressed.includes(person));
    this.rows.update(seq, { acknowledgedCount });
    const after = {
      ...row,
      addressed: without(row.addressed, [person]),
      added: without(row.added, [person]),
      acknowledged: [...row.acknowledged, person],
    };
    this.rows.setEscalation(seq, this.settle(seq, after, departed, person));
  }

  /** Drops leavers, and ends the message if nobody is missing. If all have left without an answer, the steps go on. */
  private settle(
    seq: number,
    row: EscalationRecord,
    departed: readonly number[],
    person?: number,
  ): EscalationRecord | undefined {
    const addressed = without(row.addressed, departed);
    const dropped = row.addressed.length - addressed.length;
    if (dropped > 0)
      this.rows.update(seq, { addressedCount: this.rows.summary(seq).addressedCount - dropped });
    if (addressed.length > 0 || row.acknowledged.length === 0) return { ...row, addressed };
    this.rows.end(seq, 'acknowledged', person);
    return undefined;
  }

  /** A first step without delay begins in the same commit, so that its people aren't silenced in between. */
  private beginRound(seq: number, before: EscalationRecord, change: Advance): void {
    const { rows } = this;
    if (roundDueTime(before) > change.time) {
      rows.setEscalation(seq, before);
      return;
    }
    // Only people for whom the message waits can acknowledge in the mode 'each'.
    const row = nextRound(
      before,
      change.time,
      rows.summary(seq).mode === 'each' ? before.added : change.onDuty,
    );
    rows.putAction(seq, { event: 'roundBegun' });
    rows.update(seq, { stepsBegun: 0 });
    if (change.people) this.advance(seq, row, change);
    else rows.setEscalation(seq, row);
  }

  private advance(seq: number, row: EscalationRecord, change: Advance): void {
    const { time, people, earlier } = change;
    const number = row.lastAttempt + 1;
    const stepTime = nextStepTime(row);
    const newcomers = newcomersAmong(row, change.onDuty);
    const next = { ...row, repeatTime: time + row.repeatSeconds * 1_000 };
    if (stepTime !== undefined && stepTime <= time) {
      // A verdict has brought the step forward since the caller looked. The caller comes back with its people.
      if (!people) {
        // The summary no longer counts the leavers that `settle` has dropped from the row.
        this.rows.setEscalation(seq, row);
        return;
      }
      const step = row.stepsBegun + 1;
      const known = [...waitingIn(row), ...row.acknowledged];
      // Large teams must leave room for the people of later steps.
      const reserved = (row.steps.length - step) * urgentLimits.maxNames;
      const room = Math.min(
        urgentLimits.maxRecipients,
        urgentLimits.maxTotalRecipients - known.length - reserved,
      );
      const added = without(people, known).slice(0, room);
      const begun = [...row.begun, { number, step, dueTime: stepTime }];
      if (added.length > 0 && !earlier) this.rows.putRecipients(seq, step, added);
      this.rows.putEvent(seq, { number, step }, 'stepBegun');
      this.rows.update(seq, { stepsBegun: step });
      const rounds = row.rounds && {
        ...row.rounds,
        time: step === row.steps.length ? time + row.rounds.afterSeconds * 1_000 : 0,
      };
      const after = { ...next, stepsBegun: step, added: [...row.added, ...added], rounds };
      this.rows.setEscalation(seq, {
        ...this.welcome(seq, after, without(newcomers, added)),
        lastAttempt: number,
        begun,
      });
      // The step's own list has the people of the first round.
      if (earlier)
        this.putNewRecipients(seq, number, without([...new Set([...added, ...newcomers])], earlier));
    } else if (roundDueTime(row) <= time) {
      // The round has become due since the caller looked. The caller comes back with its people.
      this.rows.setEscalation(seq, row);
    } else if (ownersTimeOf(row) <= time) {
      // Without `owners`, somebody has escalated since the caller looked.
      const after = change.owners ? fallThrough(next, { time, owners: change.owners }) : row;
      this.noteOwners(seq, row, after);
      this.rows.setEscalation(seq, after);
    } else if (newcomers.length > 0) {
      const begun = [...row.begun, { number, step: 0, dueTime: time, afterStep: row.stepsBegun }];
      this.rows.setEscalation(seq, { ...this.welcome(seq, next, newcomers), lastAttempt: number, begun });
    } else if (row.repeatsLeft > 0) {
      // A repeat replaces an unfinished one.
      const begun = [
        ...row.begun.filter(({ step, afterStep }) => step > 0 || afterStep !== undefined),
        { number, step: 0, dueTime: row.repeatTime },
      ];
      this.rows.setEscalation(seq, { ...next, repeatsLeft: row.repeatsLeft - 1, lastAttempt: number, begun });
    } else if (change.mayExpire && isExhausted(row)) this.stop(seq, row, 'expired', change.isExpiryTold);
    else this.rows.setEscalation(seq, next);
  }

  private putNewRecipients(seq: number, attempt: number, people: readonly number[]): void {
    if (people.length > 0) this.rows.putRecipients(seq, laterStep + attempt, people);
  }

  /** Adds the people who have come on call. The next attempt pages them, and the outgoing people too. */
  private welcome(seq: number, row: EscalationRecord, people: readonly number[]): EscalationRecord {
    if (people.length === 0) return row;
    this.rows.putRecipients(seq, laterStep + row.lastAttempt + 1, people);
    this.rows.putAction(seq, { event: 'shiftBegun', people });
    return {
      ...row,
      added: [...row.added, ...people],
      repeatsLeft: Math.max(row.repeatsLeft, newcomerRepeats),
    };
  }

  private stop(seq: number, row: EscalationRecord, state: UrgentState, isExpiryTold = false): void {
    if (isExpiryTold) this.rows.putEvent(seq, { number: row.lastAttempt, step: noticeStep }, 'expiryTold');
    this.rows.end(seq, state);
  }
}

function isDue(row: EscalationRecord, { time, onDuty }: Advance): boolean {
  return dueTimeOf(row) <= time || newcomersAmong(row, onDuty).length > 0;
}
