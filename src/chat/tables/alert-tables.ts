import { firstAcknowledgement } from '../../model/content/urgent-actions.js';
import type { Time } from '../context/types.js';
import { keyIn } from './partitions.js';
import { defineRecord, kinds, type RecordOf } from './record.js';
import type { StoredUrgent } from './stored-content.js';
import { defineTable } from './table.js';

const { text, number, time, flag, listOf } = kinds;

/** What an urgent message keeps from one opening to the next. */
export type PageRecord = RecordOf<typeof pageRecord>;
const pageRecord = defineRecord('alert', {
  /** Of the last opening that has ended. Devices and the timeline need numbers that never decrease. */
  lastAttempt: number,
  /** The teams and schedules that the send and hand-overs have addressed. */
  teams: listOf(text),
  /** From the policy at the time of the send; 0: off. */
  pageAgainSeconds: number,
  pagesLeft: number,
  /** A person has sent it. */
  isPersonal: flag,
  /** A name for each snooze, escalation and hand-over, by which its retry is recognized. */
  requests: listOf(text),
});

/** For a message that was imported, or sent before schema 7. No opening of it had this many attempts. */
export const untracked: PageRecord = {
  lastAttempt: 100,
  teams: [],
  pageAgainSeconds: 0,
  pagesLeft: 0,
  isPersonal: false,
  requests: [],
};

/** 0: it hasn't happened. */
export type HistoryRecord = RecordOf<typeof historyRecord>;
const historyRecord = defineRecord('past alert', { acknowledgeTime: time, resolveTime: time });

export function historyOf(urgent: StoredUrgent): HistoryRecord {
  const { acknowledgeTime = 0 } = firstAcknowledgement(urgent);
  return { acknowledgeTime, resolveTime: urgent.state === 'resolved' ? (urgent.endTime ?? 0) : 0 };
}

/** The time in the key of the message's `unresolved` row. Undefined in states without that row. */
export function unresolvedSince({ state, endTime }: StoredUrgent): Time | undefined {
  return state === 'acknowledged' || state === 'expired' ? endTime : undefined;
}

/** When the policy pages again for an acknowledged message, unless its source postpones that. Undefined if it doesn't. */
export function pageAgainTime(
  { snoozed, reopenTime, endTime = 0 }: StoredUrgent,
  alert: PageRecord | undefined,
): Time | undefined {
  return alert && !snoozed && reopenTime !== undefined ? endTime + alert.pageAgainSeconds * 1_000 : undefined;
}

/** All of these are written in the commits that change the message's summary. */
export const pageTables = {
  alert: defineTable({ key: keyIn.conversation<[seq: number]>('us'), record: pageRecord }),
  /** Exists exactly while the summary has a `reopenTime`. */
  reopening: defineTable({
    key: keyIn.conversation<[seq: number]>('uw'),
    record: defineRecord('reopening', { time }),
  }),
  /** An acknowledged or expired message. It is listed as unresolved `until` then. */
  unresolved: defineTable({
    key: keyIn.conversation<[endTime: Time, seq: number]>('uu'),
    record: defineRecord('unresolved alert', { until: time }),
  }),
  /** The message's source will report a recovery. Until then, or until a person resolves it, it is listed as unresolved. */
  firing: defineTable({
    key: keyIn.conversation<[seq: number]>('uf'),
    record: defineRecord('firing alert', {}),
  }),
  alertHistory: defineTable({
    key: keyIn.conversation<[createTime: Time, seq: number]>('uh'),
    record: historyRecord,
  }),
};
