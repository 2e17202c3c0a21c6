import { drillReaches } from '../../model/drill.js';
import type { Drill, DrillResult, DrillSchedule } from '../../model/drill.js';
import type { Time } from '../../model/types.js';
import { defineRecord, kinds } from './record.js';

const { text, number, flag, listOf, maybe, oneOf } = kinds;

export type DrillAudience = {
  readonly everybody: boolean;
  readonly accountIds: readonly string[];
  readonly teams: readonly string[];
};

/** 'listing': the rows of its people are being written. 'sending': some are yet to be pushed. */
export type DrillRecord = Drill & DrillAudience & { readonly state: 'listing' | 'sending' | 'sent' };

export type DrillResultRecord = DrillResult & { readonly accountId: string };

/** Per channel, how many of the warnings about this expiry are dealt with. */
type ExpiryWarning = { readonly expireTime: Time; readonly pushed: number; readonly mailed: number };

const audience = { everybody: flag, accountIds: listOf(text), teams: listOf(text) };

export const drillRecords = {
  drill: defineRecord<DrillRecord>('drill', 1, {
    id: text,
    createTime: number,
    state: oneOf('listing', 'sending', 'sent'),
    ...audience,
  }),
  drillResult: defineRecord<DrillResultRecord>('drill result', 1, {
    accountId: text,
    username: text,
    reach: oneOf(...drillReaches),
    answerTime: maybe(number),
  }),
  drillSchedule: defineRecord<Omit<DrillSchedule, 'to'> & DrillAudience>('drill schedule', 1, {
    nextTime: number,
    intervalDays: number,
    ...audience,
  }),
  expiryWarning: defineRecord<ExpiryWarning>('expiry warning', 1, {
    expireTime: number,
    pushed: number,
    mailed: number,
  }),
};
