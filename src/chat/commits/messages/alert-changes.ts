import { isBot } from '../../../model/bots.js';
import { isUnresolved } from '../../../model/content/urgent-actions.js';
import { urgentLimits } from '../../../model/content/urgent.js';
import type { Time } from '../../context/types.js';
import { ChatError } from '../../errors/chat-error.js';
import { urgentIn } from '../../message-log/message-content.js';
import { pageAgainTime } from '../../tables/alert-tables.js';
import { hasNames } from '../../tables/policy-tables.js';
import { laterStep, nextStepTime } from '../../tables/urgent-tables.js';
import type { MessageCommitBuilder } from './message-commit-builder.js';
import type { AlertChange, AnswerUrgent, Reopening, Wake } from './message-operations.js';
import { without, type UrgentRows } from './urgent-rows.js';

/** Milliseconds that a person who is paged again has before the owners are paged, if no step is left. */
const ownersDelay = 300_000;
/** Milliseconds that the target of a hand-over has at least before the next step. */
const minHandOverDelay = 60_000;

type Opening = {
  readonly people: readonly number[];
  readonly excused: readonly number[];
  /** Milliseconds until the next step, given its distance from the step before. */
  readonly stepDelay: (distance: number) => number;
  /** Milliseconds until the owners are paged, if no step is left. Undefined: never. */
  readonly ownersDelay: number | undefined;
};

type ChangeOf<Type> = AlertChange & { readonly type: Type };

/** Resolves, snoozes and reopens urgent messages. No limit on open messages refuses a reopening. */
export class AlertChanges {
  constructor(
    private readonly now: Time,
    private readonly messages: MessageCommitBuilder,
    private readonly rows: UrgentRows,
  ) {}

  /** Throws URGENT_NOT_ADDRESSED unless the person has sent the message, moderates it, or could acknowledge it. */
  authorize({ seq, sender, reader }: AnswerUrgent, person: number, moderates: boolean): void {
    const isAsked = this.rows.summary(seq).mode === 'any' || reader?.step !== undefined;
    if (!this.isSender(seq, person) && (isBot(sender.folded) || !(isAsked || moderates)))
      throw new ChatError('URGENT_NOT_ADDRESSED');
  }

  resolve({ seq }: AnswerUrgent, person: number): void {
    const { rows } = this;
    const urgent = rows.summary(seq);
    if (!isUnresolved(urgent) && !rows.isFiring(seq)) return;
    rows.setFiring(seq, false);
    rows.changeAlert(seq);
    rows.putAction(seq, { event: 'resolved', by: person });
    rows.end(seq, 'resolved', person);
  }

  /** The alert goes on in a newer message, so an acknowledged one is not marked as resolved. */
  supersede(seq: number, sender: number): void {
    const { rows } = this;
    const urgent = rows.summary(seq);
    const { reopenTime, ...rest } = urgent;
    const wasFiring = rows.isFiring(seq);
    rows.setFiring(seq, false);
    if (urgent.state === 'open') rows.end(seq, 'resolved', sender);
    else if (urgent.snoozed) rows.end(seq, 'cancelled', sender);
    else if (rows.alert(seq)) {
      rows.unlist(seq, urgent);
      if (reopenTime !== undefined || wasFiring) rows.update(seq, {}, rest);
    }
  }

  apply(seq: number, change: AlertChange, person: number): void {
    if (change.type === 'snoozeAtSource') {
      this.snoozeAtSource(seq, change.until, person);
      return;
    }
    const { rows } = this;
    const urgent = rows.summary(seq);
    const requests = rows.alert(seq)?.requests ?? [];
    if (requests.includes(change.request)) return;
    if (!isUnresolved(urgent)) throw new ChatError('URGENT_ENDED');
    if (urgent.mode === 'each' && (change.type !== 'escalate' || urgent.state !== 'open'))
      throw new ChatError('URGENT_NEEDS_EVERYONE');
    if (requests.length >= urgentLimits.maxActions) throw new ChatError('URGENT_ACTIONS_TOO_MANY');
    if (change.type === 'escalate') this.requireNext(seq, change);
    if (change.type === 'handOver' && change.people.length === 0 && !change.hasOutsider)
      throw new ChatError('URGENT_HAND_OVER_NOBODY');
    rows.changeAlert(seq, () => ({ requests: [...requests, change.request] }));
    if (change.type === 'snooze') this.snooze(seq, this.now + change.seconds * 1_000, person);
    else if (change.type === 'escalate') this.escalate(seq, change.plan, person);
    else this.handOver(seq, change, person);
  }

  wake(seq: number, { time, outcome, isTold }: Wake): void {
    const { rows } = this;
    const urgent = urgentIn(this.messages.get(seq).record);
    if (urgent?.reopenTime !== time) return;
    if (typeof outcome !== 'string') rows.putAction(seq, { event: 'pagedAgain' });
    if (isTold) rows.putAction(seq, { event: 'unresolvedTold' });
    if (typeof outcome === 'string') {
      rows.end(seq, outcome);
      return;
    }
    if (!urgent.snoozed) rows.changeAlert(seq, ({ pagesLeft }) => ({ pagesLeft: pagesLeft - 1 }));
    const { holder, earlier, onDuty } = outcome;
    this.reopen(seq, outcome, {
      people: [...new Set([...onDuty, ...(holder === undefined ? earlier : [holder])])],
      excused: [],
      stepDelay: (distance) => distance,
      ownersDelay: holder === undefined ? undefined : ownersDelay,
    });
  }

  /** Leaves a message with the person who has taken it. A time in the past ends the sender's snooze. */
  private snoozeAtSource(seq: number, until: Time, person: number): void {
    if (!this.isSender(seq, person)) throw new ChatError('URGENT_NOT_YOURS');
    const { mode, state, snoozed, endedBy, endTime, reopenTime } = this.rows.summary(seq);
    const usualTime = pageAgainTime(this.rows.summary(seq), this.rows.alert(seq));
    if (usualTime !== undefined) {
      const time = Math.max(usualTime, until);
      const end = { ...(endedBy !== undefined && { endedBy }), ...(endTime !== undefined && { endTime }) };
      if (time !== reopenTime) this.rows.enter(seq, { state, ...end, reopenTime: time });
      return;
    }
    const isOwnSnooze = snoozed === true && endedBy === person;
    if (mode === 'each' || !(isOwnSnooze ? reopenTime !== until : state === 'open' && until > this.now))
      return;
    this.rows.changeAlert(seq);
    this.snooze(seq, until, person);
  }

  /** Counts as an acknowledgement, unless the sender does it. */
  private snooze(seq: number, until: Time, person: number): void {
    const { rows, now } = this;
    const acknowledges = !this.isSender(seq, person);
    if (acknowledges) rows.putAcknowledgement(seq, person);
    rows.putAction(seq, { event: 'snoozed', by: person, until });
    const acknowledgedCount = Math.max(1, rows.summary(seq).acknowledgedCount);
    rows.end(seq, 'acknowledged', person, {
      snoozed: true,
      reopenTime: until,
      ...(acknowledges && { acknowledgedCount, acknowledgedBy: person, acknowledgeTime: now }),
    });
  }

  private requireNext(seq: number, { plan, hasOwners }: ChangeOf<'escalate'>): void {
    const row = this.rows.escalation(seq);
    const hasStep = (row ?? plan).steps.length > this.rows.summary(seq).stepsBegun;
    if (!hasStep && !(hasOwners && (row?.fallback ?? 'none') === 'none'))
      throw new ChatError('URGENT_NO_STEP_LEFT');
  }

  /** Only makes the next step due. The job begins it like any other, on whichever node leads (G14). */
  private escalate(seq: number, plan: Reopening, person: number): void {
    const { rows, now } = this;
    const row = rows.escalation(seq);
    rows.putAction(seq, { event: 'escalated', by: person });
    if (row) {
      const { shift = 0, reach = 'none', fallback = 'none', excused = [] } = row;
      const stepTime = nextStepTime(row);
      const due =
        stepTime === undefined
          ? { ownersTime: now, excused }
          : { shift: shift + Math.max(0, stepTime - now) };
      rows.setEscalation(seq, { ...row, shift, reach, fallback, ...due });
      return;
    }
    const step = plan.steps[rows.summary(seq).stepsBegun];
    // A step without names sends its email or its hook to the earlier recipients.
    const people = step && !hasNames(step) ? plan.earlier : [];
    this.reopen(seq, plan, { people, excused: [person, ...plan.onDuty], stepDelay: () => 0, ownersDelay: 0 });
  }

  private handOver(seq: number, { plan, people, team }: ChangeOf<'handOver'>, person: number): void {
    const { rows } = this;
    if (team !== undefined) rows.changeAlert(seq, ({ teams }) => ({ teams: [...new Set([...teams, team])] }));
    rows.putAction(seq, { event: 'handedOver', by: person, people, ...(team !== undefined && { team }) });
    this.reopen(seq, plan, {
      people,
      excused: [person, ...plan.onDuty],
      stepDelay: (distance) => Math.max(distance, minHandOverDelay),
      ownersDelay,
    });
  }

  /** Begins another opening, which goes on with the step after the last one that has begun. */
  private reopen(seq: number, plan: Reopening, opening: Opening): void {
    const { rows, now } = this;
    const { steps, repeatSeconds, rounds } = rows.escalation(seq) ?? plan;
    const { stepsBegun, openTime = this.messages.get(seq).record.createTime } = rows.summary(seq);
    const startTime = Math.max(now, openTime + 1);
    const step = steps[stepsBegun];
    const after = (step?.afterSeconds ?? 0) * 1_000;
    const distance = after - (steps[stepsBegun - 1]?.afterSeconds ?? 0) * 1_000;
    const delay = step ? opening.stepDelay(distance) : opening.ownersDelay;
    const number = rows.lastAttempt(seq) + 1;
    // What is due at once notifies the same people.
    const begun = delay === 0 ? [] : [{ number, step: 0, dueTime: now, afterStep: stepsBegun }];
    const people = opening.people.slice(0, urgentLimits.maxRecipients);
    const added = without(people, plan.earlier);
    if (added.length > 0) rows.putRecipients(seq, laterStep + number, added);
    rows.setReachedNobody(seq, false);
    rows.enter(seq, { state: 'open', openTime: startTime });
    rows.setEscalation(seq, {
      startTime,
      steps,
      stepsBegun,
      repeatSeconds,
      repeatsLeft: urgentLimits.maxRepeats,
      repeatTime: now + repeatSeconds * 1_000,
      lastAttempt: number,
      begun,
      addressed: people,
      added: [],
      acknowledged: [],
      shift: startTime + after - now - (delay ?? 0),
      reach: 'none',
      fallback: 'none',
      ownersTime: step || delay === undefined ? 0 : now + delay,
      excused: opening.excused.slice(0, urgentLimits.maxNames),
      rounds: rounds && {
        ...rounds,
        time: step ? 0 : now + Math.max(rounds.afterSeconds * 1_000, minHandOverDelay),
        isLater: false,
      },
    });
  }

  private isSender(seq: number, person: number): boolean {
    return this.messages.get(seq).record.sender === person;
  }
}
