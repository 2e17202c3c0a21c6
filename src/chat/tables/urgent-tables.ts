import type { AttemptLabel } from '../../model/content/urgent-timeline.js';
import { urgentLimits } from '../../model/content/urgent.js';
import { isPolicyStep } from './policy-tables.js';
import type { PolicyStep } from './policy-tables.js';
import type { Time } from '../context/types.js';
import { keyIn } from './partitions.js';
import { defineRecord, kinds } from './record.js';
import { fieldsOf } from './stored-content.js';
import { defineTable } from './table.js';
import { timelineEntry } from './timeline-records.js';
import type { TimelinePosition } from './timeline-records.js';

const { text, number, listOf, oneOf } = kinds;

/** The two steps that follow a policy's last one if that reaches nobody: a page to the channel's owners, and a notice. */
export const ownersStep = urgentLimits.maxSteps + 1;
export const noticeStep = ownersStep + 1;

/** 'app': only an open app has rung. 'delivered': a push service, the mail server or a hook has accepted it. */
export type Reach = 'none' | 'app' | 'delivered';

/** One round of notifications. `number` counts from 1. `step`: from 1; 0: the send or a repeat. */
export type StoredAttempt = {
  readonly number: number;
  readonly step: number;
  readonly dueTime: Time;
  /** It is known whether the attempt has reached somebody. */
  readonly isJudged?: true;
};

/** Exists exactly while its urgent message is open. People are given by their numbers. */
export type EscalationRecord = {
  readonly startTime: Time;
  /** The group's steps at the time of the send. */
  readonly steps: readonly PolicyStep[];
  readonly stepsBegun: number;
  readonly repeatSeconds: number;
  readonly repeatsLeft: number;
  /** When the next repeat is due, or else the expiry. */
  readonly repeatTime: Time;
  readonly lastAttempt: number;
  /** Attempts that have begun and are not finished. */
  readonly begun: readonly StoredAttempt[];
  /** Those whom the send has addressed, until they acknowledge. */
  readonly addressed: readonly number[];
  /** Those whom steps have added, until they acknowledge. */
  readonly added: readonly number[];
  readonly acknowledged: readonly number[];
  /** Milliseconds by which the remaining steps come earlier. This and the next two need schema 7, and are set together. */
  readonly shift?: number | undefined;
  readonly reach?: Reach | undefined;
  /** The last one that has begun. */
  readonly fallback?: 'none' | 'owners' | 'notice' | undefined;
};

export function nextStepTime({
  startTime,
  steps,
  stepsBegun,
  shift = 0,
}: EscalationRecord): Time | undefined {
  const step = steps[stepsBegun];
  return step && startTime + step.afterSeconds * 1_000 - shift;
}

/** When the next step, repeat or the expiry is due. */
export function dueTimeOf(record: EscalationRecord): Time {
  const stepTime = nextStepTime(record);
  if (stepTime === undefined) return record.repeatTime;
  return record.repeatsLeft > 0 ? Math.min(stepTime, record.repeatTime) : stepTime;
}

export function waitingIn({ addressed, added }: EscalationRecord): readonly number[] {
  return [...addressed, ...added];
}

/** Whether only the expiry is left. It waits for steps that are still being delivered. */
export function isExhausted(row: EscalationRecord): boolean {
  return (
    nextStepTime(row) === undefined && row.repeatsLeft === 0 && row.begun.every(({ step }) => step === 0)
  );
}

export function labelOf({ number: attempt, step }: Pick<StoredAttempt, 'number' | 'step'>): AttemptLabel {
  if (step >= ownersStep) return { attempt, stage: 'owners', step: 0 };
  return { attempt, stage: step > 0 ? 'step' : attempt === 1 ? 'send' : 'repeat', step };
}

function isAttempt(value: unknown): value is StoredAttempt {
  const fields = fieldsOf(value);
  return [fields.number, fields.step, fields.dueTime].every(number);
}

export const urgentTables = {
  escalation: defineTable({
    key: keyIn.conversation<[seq: number]>('ue'),
    record: defineRecord<EscalationRecord>(
      'escalation',
      2,
      {
        startTime: number,
        steps: listOf(isPolicyStep),
        stepsBegun: number,
        repeatSeconds: number,
        repeatsLeft: number,
        repeatTime: number,
        lastAttempt: number,
        begun: listOf(isAttempt),
        addressed: listOf(number),
        added: listOf(number),
        acknowledged: listOf(number),
        shift: number,
        reach: oneOf('none', 'app', 'delivered'),
        fallback: oneOf('none', 'owners', 'notice'),
      },
      {
        shift: { since: 2, before: undefined },
        reach: { since: 2, before: undefined },
        fallback: { since: 2, before: undefined },
      },
    ),
    sinceSchema: 6,
  }),
  /** Those whom the send or one step has newly addressed. `step`: from 1; 0: the send. */
  urgentRecipients: defineTable({
    key: keyIn.conversation<[seq: number, step: number]>('ur'),
    record: defineRecord<{ readonly numbers: readonly number[] }>('list of recipients', 1, {
      numbers: listOf(number),
    }),
    sinceSchema: 6,
  }),
  timelineEntry: defineTable({
    key: keyIn.conversation<[seq: number, ...position: TimelinePosition]>('ut'),
    record: timelineEntry,
    sinceSchema: 7,
  }),
  /** `number`: the person's number in the conversation. */
  acknowledgement: defineTable({
    key: keyIn.conversation<[seq: number, number: number]>('ua'),
    record: defineRecord<{ readonly time: Time }>('acknowledgement', 1, { time: number }),
    sinceSchema: 6,
  }),
  /** The recent urgent sends, each with a name by which its repetition is recognised. */
  urgentRate: defineTable({
    key: keyIn.user('ug'),
    record: defineRecord<{ readonly names: readonly string[]; readonly times: readonly Time[] }>(
      'rate of urgent messages',
      1,
      { names: listOf(text), times: listOf(number) },
    ),
    sinceSchema: 6,
    export: false,
  }),
  /** The conversation may have escalations. `idleSince`: when it was seen without any, or 0. */
  escalationPointer: defineTable({
    key: keyIn.service<[id: string]>('ug'),
    record: defineRecord<{ readonly idleSince: Time }>('pointer to escalations', 1, {
      idleSince: number,
    }),
    sinceSchema: 6,
  }),
};
