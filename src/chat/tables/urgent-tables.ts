import type { AttemptLabel } from '../../model/content/urgent-timeline.js';
import { urgentLimits } from '../../model/content/urgent.js';
import { isPolicyStep } from './policy-tables.js';
import type { Time } from '../context/types.js';
import { keyIn } from './partitions.js';
import { defineRecord, kinds, optionalSince, type RecordOf } from './record.js';
import { fieldsOf } from './stored-content.js';
import { defineTable } from './table.js';
import { timelineEntry, type TimelinePosition } from './timeline-records.js';

const { text, number, time, flag, listOf, oneOf } = kinds;

/** The two steps that follow a policy's last one if that reaches nobody: a page to the channel's owners, and a notice. */
export const ownersStep = urgentLimits.maxSteps + 1;
export const noticeStep = ownersStep + 1;
/** People whom no step has added are listed under this step plus the number of their attempt. */
export const laterStep = 100;
/** Milliseconds by which the times of two leaders may differ. */
const maxSkew = 10_000;

/** 'app': only an open app has rung. 'delivered': a push service, the mail server or a hook has accepted it. */
export type Reach = 'none' | 'app' | 'delivered';

/** One round of notifications. `number` counts from 1. `step`: from 1; 0: the send or a repeat. */
export type StoredAttempt = {
  readonly number: number;
  readonly step: number;
  readonly dueTime: Time;
  /** It is known whether the attempt has reached somebody. */
  readonly isJudged?: true;
  /** It begins another opening, or pages somebody who has come on call. The number of steps that had begun by then. */
  readonly afterStep?: number;
};

/** The further runs of a policy's steps. */
export type Rounds = {
  readonly left: number;
  readonly afterSeconds: number;
  /** When the next one is due. 0 until the last step has begun. */
  readonly time: Time;
  /** The current round isn't the first of its opening. */
  readonly isLater: boolean;
};

/** Exists exactly while its urgent message is open. People are given by their numbers. */
export type EscalationRecord = RecordOf<typeof escalationRecord>;
const escalationRecord = defineRecord('escalation', {
  /** Each opening of a message, and each round, has a later one. */
  startTime: time,
  /** The group's steps at the time of the send. */
  steps: listOf(isPolicyStep),
  stepsBegun: number,
  repeatSeconds: number,
  repeatsLeft: number,
  /** When the next repeat is due, or else the expiry. */
  repeatTime: time,
  lastAttempt: number,
  /** Attempts that have begun and are not finished. */
  begun: listOf(isAttempt),
  /** Those whom the send has addressed, until they acknowledge. */
  addressed: listOf(number),
  /** Those whom steps have added, until they acknowledge. */
  added: listOf(number),
  acknowledged: listOf(number),
  /** Milliseconds by which the remaining steps come earlier. This and the next two are set together. */
  shift: optionalSince(2, number),
  reach: optionalSince(2, oneOf('none', 'app', 'delivered')),
  /** The last one that has begun. */
  fallback: optionalSince(2, oneOf('none', 'owners', 'notice')),
  /** When the owners are paged because no step is left; 0: never. This and the next one need the three above. */
  ownersTime: optionalSince(3, time),
  /** People who were on call when the message was passed on, so their shift doesn't page them. */
  excused: optionalSince(3, listOf(number)),
  /** Needs the five above. */
  rounds: optionalSince(4, isRounds),
});

export function ownersTimeOf({ ownersTime = 0, fallback }: EscalationRecord): Time {
  return ownersTime > 0 && fallback === 'none' ? ownersTime : Infinity;
}

export function nextStepTime({
  startTime,
  steps,
  stepsBegun,
  shift = 0,
}: EscalationRecord): Time | undefined {
  const step = steps[stepsBegun];
  return step && startTime + step.afterSeconds * 1_000 - shift;
}

/** Undefined before the last step, and in the last round. */
export function nextRoundTime({ rounds }: EscalationRecord): Time | undefined {
  return rounds && rounds.left > 0 && rounds.time > 0 ? rounds.time : undefined;
}

/** A round ends the attempts of the round before, so it waits until each step has had its try. */
export function roundDueTime(row: EscalationRecord): Time {
  const isSettled = row.begun.every(({ step, isJudged }) => step === 0 || isJudged);
  return isSettled ? (nextRoundTime(row) ?? Infinity) : Infinity;
}

/** The start of the current round, unless that is the first of its opening. */
export function laterRoundOf({ rounds, startTime }: EscalationRecord): Time | undefined {
  return rounds?.isLater ? startTime : undefined;
}

/** When the next step, round, repeat or the expiry is due. */
export function dueTimeOf(record: EscalationRecord): Time {
  const stepTime = nextStepTime(record);
  if (stepTime === undefined) return Math.min(record.repeatTime, ownersTimeOf(record), roundDueTime(record));
  return record.repeatsLeft > 0 ? Math.min(stepTime, record.repeatTime) : stepTime;
}

/** The earliest time at which the wait for `repeatTime` can have begun. */
export function lastWaitStart(row: EscalationRecord): Time {
  const { repeatTime, repeatSeconds, steps, stepsBegun, lastAttempt } = row;
  // While nobody is paged, the first repeat waits for the first step.
  const isSilent = stepsBegun === 0 && (lastAttempt === 0 || waitingIn(row).length === 0);
  const firstDelay = isSilent ? (steps[0]?.afterSeconds ?? 0) : 0;
  return repeatTime - Math.max(repeatSeconds, firstDelay) * 1_000;
}

/** Milliseconds by which a past time is ahead of the clock, because the clock was set back. Otherwise 0. */
export function leadOf(past: Time, now: Time): number {
  return past - now > maxSkew ? past - now : 0;
}

export function waitingIn({ addressed, added }: EscalationRecord): readonly number[] {
  return [...addressed, ...added];
}

/** Those of the people on call now whom this opening has yet to page. */
export function newcomersAmong(row: EscalationRecord, onDuty: readonly number[]): readonly number[] {
  const known = new Set([...waitingIn(row), ...row.acknowledged, ...(row.excused ?? [])]);
  return onDuty.filter((one) => !known.has(one)).slice(0, urgentLimits.maxNames);
}

/** Whether only the expiry is left. It waits for steps that are still being delivered. */
export function isExhausted(row: EscalationRecord): boolean {
  return (
    nextStepTime(row) === undefined &&
    nextRoundTime(row) === undefined &&
    row.repeatsLeft === 0 &&
    row.begun.every(({ step }) => step === 0)
  );
}

export function labelOf({ number: attempt, step, afterStep }: Omit<StoredAttempt, 'dueTime'>): AttemptLabel {
  if (afterStep !== undefined) return { attempt, stage: 'again', step: 0 };
  if (step >= ownersStep) return { attempt, stage: 'owners', step: 0 };
  return { attempt, stage: step > 0 ? 'step' : attempt === 1 ? 'send' : 'repeat', step };
}

function isAttempt(value: unknown): value is StoredAttempt {
  const fields = fieldsOf(value);
  return [fields.number, fields.step, fields.dueTime, fields.afterStep ?? 0].every(number);
}

function isRounds(value: unknown): value is Rounds {
  const { left, afterSeconds, time, isLater } = fieldsOf(value);
  return [left, afterSeconds, time].every(number) && flag(isLater);
}

export const urgentTables = {
  escalation: defineTable({ key: keyIn.conversation<[seq: number]>('ue'), record: escalationRecord }),
  /** Those whom the send or one step has newly addressed. `step`: from 1; 0: the send. */
  urgentRecipients: defineTable({
    key: keyIn.conversation<[seq: number, step: number]>('ur'),
    record: defineRecord('list of recipients', { numbers: listOf(number) }),
  }),
  timelineEntry: defineTable({
    key: keyIn.conversation<[seq: number, ...position: TimelinePosition]>('ut'),
    record: timelineEntry,
  }),
  /** `number`: the person's number in the conversation. */
  acknowledgement: defineTable({
    key: keyIn.conversation<[seq: number, number: number]>('ua'),
    record: defineRecord('acknowledgement', { time }),
  }),
  /** The bot that sent the message has resolved it, and the people who were paged haven't been told yet. */
  recovery: defineTable({
    key: keyIn.conversation<[seq: number]>('uv'),
    record: defineRecord('untold recovery', {}),
  }),
  /** The recent urgent sends, each with a name by which its repetition is recognised. */
  urgentRate: defineTable({
    key: keyIn.user('ug'),
    record: defineRecord('rate of urgent messages', { names: listOf(text), times: listOf(time) }),
    export: false,
  }),
  /** The conversation may have escalations, reopenings or untold recoveries. `idleSince`: when it was seen without any, or 0. */
  escalationPointer: defineTable({
    key: keyIn.service<[id: string]>('ug'),
    record: defineRecord('pointer to escalations', { idleSince: time }),
  }),
};
