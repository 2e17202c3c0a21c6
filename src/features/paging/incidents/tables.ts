import type { Time } from '../../../chat/context/types.js';
import { keyIn } from '../../../chat/tables/partitions.js';
import { defineRecord, kinds, since, type RecordOf } from '../../../chat/tables/record.js';
import { defineTable } from '../../../chat/tables/table.js';
import { incidentSeverities, incidentStatuses } from '../../../model/incidents/incident.js';
import { featureEvent } from '../../feature-event.js';

const { text, number, time, flag, listOf, oneOf } = kinds;

// No row has a text or a name. People are given by their numbers in the channel.

export type IncidentRecord = RecordOf<typeof incidentRecord>;
const incidentRecord = defineRecord('incident', {
  severity: oneOf(...incidentSeverities),
  status: oneOf(...incidentStatuses),
  lead: number,
  declareTime: time,
  /** Of the latest `change` row. A later one never has an earlier time. */
  changeTime: time,
  /** 0 unless it is resolved. */
  resolveTime: time,
  /** The channel's last message when it was resolved. Later pages go on ringing. */
  resolveSeq: number,
  /** The highest message number among the updates; 0: none since it was declared, resolved or reopened. */
  updateSeq: number,
  /** When the wait for the next update began. */
  updateTime: time,
  intervalSeconds: number,
  announcementId: text,
  /** The number of `change` and `mark` rows. */
  entryCount: number,
  /** The highest number that a change or an alert has got. */
  lastNumber: number,
  /** A name for each of the latest changes, by which its retry is recognized. */
  requests: listOf(text),
  /** When the first page was sent, and a page was first acknowledged; 0: not yet. They outlast the messages. */
  pageTime: since(2, time, 0),
  answerTime: since(2, time, 0),
});

/** '' and 0: unchanged. The change with the number 1 is the declaration. */
export type ChangeRecord = RecordOf<typeof changeRecord>;
const changeRecord = defineRecord('change of an incident', {
  time,
  by: number,
  severity: oneOf('', ...incidentSeverities),
  status: oneOf('', ...incidentStatuses),
  lead: number,
});

/** `time`: of the message. */
export type MarkRecord = RecordOf<typeof markRecord>;
const markRecord = defineRecord('marked message of an incident', {
  time,
  by: number,
  update: flag,
  timeline: flag,
  followUp: flag,
});

/** `time`: of the message. `number` stands for the alert in page tokens, which must not reveal its channel. */
const attachedRecord = defineRecord('alert of an incident', { time, by: number, number });

export type ActiveRecord = RecordOf<typeof activeRecord>;
const activeRecord = defineRecord('active incident', {
  /** Of the latest attempt to declare or reopen the incident. */
  time,
  /** The accounts that may have a reminder. */
  reminded: listOf(text),
  /** The end of the last interval for which all of them have one; 0: none. */
  remindTime: time,
});

export const incidentTables = {
  /** Every change of the next three tables checks and rewrites it. */
  incident: defineTable({
    key: keyIn.conversation('ic'),
    record: incidentRecord,
    changeEvent: {
      list: 'incidents',
      members: true,
      catchUp: false,
      live: ({ parts: [conversationId] }) =>
        featureEvent(conversationId, { case: 'incidentChanged', value: { conversationId } }),
    },
  }),
  change: defineTable({ key: keyIn.conversation<[number: number]>('icc'), record: changeRecord }),
  mark: defineTable({ key: keyIn.conversation<[seq: number]>('icm'), record: markRecord }),
  attached: defineTable({
    key: keyIn.conversation<[alertConversationId: string, seq: number]>('ica'),
    record: attachedRecord,
  }),

  // The rest only helps to find incidents. The rows above decide.

  /** Written before an incident is declared or reopened, and deleted once its resolution is carried out. */
  active: defineTable({ key: keyIn.service<[incidentId: string]>('ico'), record: activeRecord }),
  /** Written before `active` is deleted. It stays if the incident is reopened. */
  past: defineTable({
    key: keyIn.service<[declareTime: Time, incidentId: string]>('icp'),
    record: defineRecord('past incident', {}),
  }),
  /** Written before the alert is attached, and kept when it is detached. Without an incident, it is a reservation. */
  link: defineTable({
    key: keyIn.service<[alertConversationId: string, seq: number, incidentId: string]>('icl'),
    record: defineRecord('link from an alert to an incident', { time }),
  }),
  /** Written with each `link`. */
  linkHead: defineTable({
    key: keyIn.service('icn'),
    record: defineRecord('head of links to incidents', {}),
  }),
};
