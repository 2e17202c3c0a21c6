import { isBot } from '../../../model/bots.js';
import type { UrgentEventKind } from '../../../model/content/urgent-timeline.js';
import { urgentLimits } from '../../../model/content/urgent.js';
import type { UrgentState } from '../../../model/content/urgent.js';
import type { Time } from '../../context/types.js';
import { ChatError } from '../../errors/chat-error.js';
import { urgentIn } from '../../message-log/message-content.js';
import { tables } from '../../tables/tables.js';
import type { StoredUrgent } from '../../tables/stored-content.js';
import { eventRecord, timelinePosition } from '../../tables/timeline-records.js';
import {
  dueTimeOf,
  isExhausted,
  labelOf,
  nextStepTime,
  noticeStep,
  ownersStep,
  waitingIn,
} from '../../tables/urgent-tables.js';
import type { EscalationRecord, StoredAttempt } from '../../tables/urgent-tables.js';
import { dependsOn, fallThrough, isRepeat, reachAfter } from './fall-through.js';
import type { MessageCommitBuilder } from './message-commit-builder.js';
import type { Advance, AnswerUrgent, Escalate, NewEscalation, Verdict } from './message-operations.js';
import { acknowledgementName } from './referenced-messages.js';
import type { ReferencedMessages } from './referenced-messages.js';

type Base = { readonly conversationId: string; readonly named: ReferencedMessages; readonly now: Time };

/** The changes of one commit to urgent messages. The check of the head orders acknowledgements and attempts (G14). */
export class UrgentChanges {
  /** Those that this commit has changed; undefined: ended. */
  private readonly escalations = new Map<number, EscalationRecord | undefined>();
  /** The acknowledgements that this commit writes. */
  private readonly acknowledged = new Set<string>();
  private opened = 0;

  constructor(
    private readonly base: Base,
    private readonly messages: MessageCommitBuilder,
    private readonly log: (seq: number) => void,
  ) {}

  requireRoom(): void {
    if (this.base.named.escalations.size + this.opened >= urgentLimits.maxOpen)
      throw new ChatError('URGENT_OPEN_TOO_MANY');
  }

  open(seq: number, { addressed, steps, repeatSeconds }: NewEscalation): void {
    const { now } = this.base;
    // A step without delay notifies the same people.
    const begun = steps[0]?.afterSeconds === 0 ? [] : [{ number: 1, step: 0, dueTime: now }];
    this.opened += 1;
    this.putRecipients(seq, 0, addressed);
    this.set(seq, {
      startTime: now,
      steps,
      stepsBegun: 0,
      repeatSeconds,
      repeatsLeft: urgentLimits.maxRepeats,
      repeatTime: now + repeatSeconds * 1_000,
      lastAttempt: begun.length,
      begun,
      addressed,
      added: [],
      acknowledged: [],
    });
  }

  /** Only the first end counts. A repetition or the loser of a race gets no error. */
  answer({ seq, action, sender, departed, reader }: AnswerUrgent, person: number, moderates: boolean): void {
    const { state, mode } = this.summary(seq);
    const isOwn = this.messages.get(seq).record.sender === person;
    if (action === 'acknowledge') {
      if (isOwn || isBot(sender.folded)) throw new ChatError('URGENT_NOT_ADDRESSED');
    } else if (!isOwn && !moderates) throw new ChatError('URGENT_NOT_YOURS');
    if (state !== 'open') {
      if (reader?.number === person) this.acknowledgeLate(seq, person, reader.step);
    } else if (action === 'acknowledgeAtSource') this.end(seq, 'acknowledged', person);
    else if (action !== 'acknowledge') this.end(seq, action === 'cancel' ? 'cancelled' : 'resolved', person);
    else if (mode === 'each') this.acknowledgeEach(seq, person, departed);
    else {
      this.putAcknowledgement(seq, person);
      this.update(seq, { acknowledgedCount: 1 });
      this.end(seq, 'acknowledged', person);
    }
  }

  escalate({ seq, change }: Escalate): void {
    const row = this.get(seq);
    if (!row) return;
    if (urgentIn(this.messages.get(seq).record)?.state !== 'open') this.set(seq, undefined);
    else if (change.type === 'stop') this.stop(seq, row, change.state, change.isExpiryTold);
    else if (change.type === 'verdict') this.judge(seq, row, change);
    else if (change.type === 'finish') {
      const attempt = row.begun.find(({ number }) => number === change.attempt);
      if (attempt && change.told) this.putEvent(seq, attempt, change.told);
      this.set(seq, { ...row, begun: row.begun.filter((one) => one !== attempt) });
    } else if (change.lastAttempt === row.lastAttempt && dueTimeOf(row) <= change.time) {
      const left = this.summary(seq).mode === 'each' ? this.settle(seq, row, change.departed) : row;
      if (left) this.advance(seq, left, change);
    }
  }

  private judge(seq: number, before: EscalationRecord, verdict: Verdict): void {
    const attempt = before.begun.find(({ number }) => number === verdict.attempt);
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
      if (goesOn || !isRepeat(attempt)) this.putEvent(seq, attempt, outcome);
      if (goesOn) row = fallThrough(row, verdict);
    }
    if (row.fallback === 'owners' && before.fallback !== 'owners') {
      this.putRecipients(seq, ownersStep, without(row.added, before.added));
      this.putEvent(seq, { number: row.lastAttempt, step: ownersStep }, 'ownersPaged');
      // The change makes the owners' apps ask what waits for them.
      this.update(seq, {});
    }
    this.setReachedNobody(
      seq,
      row.fallback === 'notice' && reach === 'none' && row.acknowledged.length === 0,
    );
    this.set(seq, row);
  }

  private setReachedNobody(seq: number, isSo: boolean): void {
    const { reachedNobody = false, ...rest } = this.summary(seq);
    if (reachedNobody !== isSo) this.update(seq, isSo ? { reachedNobody: true } : {}, rest);
  }

  /** Only for the record: the message keeps its end. */
  private acknowledgeLate(seq: number, person: number, step: number | undefined): void {
    const name = acknowledgementName(seq, person);
    if (this.acknowledged.has(name) || this.base.named.acknowledged.has(name)) return;
    const { mode, acknowledgedCount, addressedCount } = this.summary(seq);
    if (mode === 'each' && step === undefined) throw new ChatError('URGENT_NOT_ADDRESSED');
    const counts = (mode === 'any' || step === 0) && acknowledgedCount < addressedCount;
    this.putAcknowledgement(seq, person);
    this.update(seq, { acknowledgedCount: acknowledgedCount + Number(counts) });
  }

  private acknowledgeEach(seq: number, person: number, departed: readonly number[]): void {
    const row = this.get(seq);
    if (row?.acknowledged.includes(person)) return;
    if (!row || !waitingIn(row).includes(person)) throw new ChatError('URGENT_NOT_ADDRESSED');
    this.putAcknowledgement(seq, person);
    const acknowledgedCount = this.summary(seq).acknowledgedCount + Number(row.addressed.includes(person));
    this.update(seq, { acknowledgedCount });
    const after = {
      ...row,
      addressed: without(row.addressed, [person]),
      added: without(row.added, [person]),
      acknowledged: [...row.acknowledged, person],
    };
    this.set(seq, this.settle(seq, after, departed, person));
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
    if (dropped > 0) this.update(seq, { addressedCount: this.summary(seq).addressedCount - dropped });
    if (addressed.length > 0 || row.acknowledged.length === 0) return { ...row, addressed };
    this.end(seq, 'acknowledged', person);
    return undefined;
  }

  private advance(seq: number, row: EscalationRecord, change: Advance): void {
    const { time, people } = change;
    const number = row.lastAttempt + 1;
    const stepTime = nextStepTime(row);
    const next = { ...row, repeatTime: time + row.repeatSeconds * 1_000 };
    if (stepTime !== undefined && stepTime <= time) {
      // A verdict has brought the step forward since the caller looked. The caller comes back with its people.
      if (!people) {
        // The summary no longer counts the leavers that `settle` has dropped from the row.
        this.set(seq, row);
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
      if (added.length > 0) this.putRecipients(seq, step, added);
      if (change.hasTimeline) this.putEvent(seq, { number, step }, 'stepBegun');
      this.update(seq, { stepsBegun: step });
      this.set(seq, {
        ...next,
        stepsBegun: step,
        lastAttempt: number,
        begun,
        added: [...row.added, ...added],
      });
    } else if (row.repeatsLeft > 0) {
      // A repeat replaces an unfinished one.
      const begun = [
        ...row.begun.filter(({ step }) => step > 0),
        { number, step: 0, dueTime: row.repeatTime },
      ];
      this.set(seq, { ...next, repeatsLeft: row.repeatsLeft - 1, lastAttempt: number, begun });
    } else if (change.mayExpire && isExhausted(row)) this.stop(seq, row, 'expired', change.isExpiryTold);
    else this.set(seq, next);
  }

  private stop(seq: number, row: EscalationRecord, state: UrgentState, isExpiryTold = false): void {
    if (isExpiryTold) this.putEvent(seq, { number: row.lastAttempt, step: noticeStep }, 'expiryTold');
    this.end(seq, state);
  }

  private end(seq: number, state: UrgentState, endedBy?: number): void {
    this.update(seq, { state, endTime: this.base.now, ...(endedBy !== undefined && { endedBy }) });
    this.set(seq, undefined);
  }

  private summary(seq: number): StoredUrgent {
    const urgent = urgentIn(this.messages.get(seq).record);
    if (!urgent) throw new ChatError('NOT_URGENT');
    return urgent;
  }

  private update(seq: number, change: Partial<StoredUrgent>, before = this.summary(seq)): void {
    this.messages.rewrite(this.messages.get(seq), {
      content: { ...before, ...change, version: before.version + 1 },
    });
    this.log(seq);
  }

  private get(seq: number): EscalationRecord | undefined {
    return this.escalations.has(seq) ? this.escalations.get(seq) : this.base.named.escalations.get(seq);
  }

  private set(seq: number, row: EscalationRecord | undefined): void {
    const key = tables.escalation.key(this.base.conversationId, seq);
    this.escalations.set(seq, row);
    if (row) this.messages.put(key, tables.escalation.encode(row));
    else this.messages.remove(key);
  }

  private putRecipients(seq: number, step: number, numbers: readonly number[]): void {
    const key = tables.urgentRecipients.key(this.base.conversationId, seq, step);
    this.messages.put(key, tables.urgentRecipients.encode({ numbers }));
  }

  private putEvent(
    seq: number,
    attempt: Pick<StoredAttempt, 'number' | 'step'>,
    event: UrgentEventKind,
  ): void {
    const record = eventRecord(labelOf(attempt), event, this.base.now);
    const key = tables.timelineEntry.key(this.base.conversationId, seq, ...timelinePosition(record));
    this.messages.put(key, tables.timelineEntry.encode(record));
  }

  private putAcknowledgement(seq: number, person: number): void {
    const key = tables.acknowledgement.key(this.base.conversationId, seq, person);
    this.acknowledged.add(acknowledgementName(seq, person));
    this.setReachedNobody(seq, false);
    this.messages.put(key, tables.acknowledgement.encode({ time: this.base.now }));
  }
}

function without(all: readonly number[], others: readonly number[]): readonly number[] {
  const dropped = new Set(others);
  return all.filter((one) => !dropped.has(one));
}
