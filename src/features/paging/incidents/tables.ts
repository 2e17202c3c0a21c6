import type { Time } from '../../../chat/context/types.js';
import { keyIn } from '../../../chat/tables/partitions.js';
import { defineRecord, kinds, since } from '../../../chat/tables/record.js';
import { defineTable } from '../../../chat/tables/table.js';
import { incidentSeverities, incidentStatuses } from '../../../model/incidents/incident.js';
import type { IncidentSeverity, IncidentStatus } from '../../../model/incidents/incident.js';
import { featureEvent } from '../../feature-event.js';

// No row has a text or a name. People are given by their numbers in the channel.

export type IncidentRecord = {
  readonly severity: IncidentSeverity;
  readonly status: IncidentStatus;
  readonly lead: number;
  readonly declareTime: Time;
  /** Of the latest `change` row. A later one never has an earlier time. */
  readonly changeTime: Time;
  /** 0 unless it is resolved. */
  readonly resolveTime: Time;
  /** The channel's last message when it was resolved. Later pages go on ringing. */
  readonly resolveSeq: number;
  /** The highest message number among the updates; 0: none since it was declared, resolved or reopened. */
  readonly updateSeq: number;
  /** When the wait for the next update began. */
  readonly updateTime: Time;
  readonly intervalSeconds: number;
  readonly announcementId: string;
  /** The number of `change` and `mark` rows. */
  readonly entryCount: number;
  /** The highest number that a change or an alert has got. */
  readonly lastNumber: number;
  /** A name for each of the latest changes, by which its retry is recognized. */
  readonly requests: readonly string[];
  /** When the first page was sent, and a page was first acknowledged; 0: not yet. They outlast the messages. */
  readonly pageTime: Time;
  readonly answerTime: Time;
};

/** '' and 0: unchanged. The change with the number 1 is the declaration. */
export type ChangeRecord = {
  readonly time: Time;
  readonly by: number;
  readonly severity: IncidentSeverity | '';
  readonly status: IncidentStatus | '';
  readonly lead: number;
};

/** `time`: of the message. */
export type MarkRecord = {
  readonly time: Time;
  readonly by: number;
  readonly update: boolean;
  readonly timeline: boolean;
  readonly followUp: boolean;
};

/** `time`: of the message. `number` stands for the alert in page tokens, which must not reveal its channel. */
export type AttachedRecord = { readonly time: Time; readonly by: number; readonly number: number };

export type ActiveRecord = {
  /** Of the latest attempt to declare or reopen the incident. */
  readonly time: Time;
  /** The accounts that may have a reminder. */
  readonly reminded: readonly string[];
  /** The end of the last interval for which all of them have one; 0: none. */
  readonly remindTime: Time;
};

const { text, number, flag, listOf, oneOf } = kinds;

export const incidentTables = {
  /** Every change of the next three tables checks and rewrites it. */
  incident: defineTable({
    key: keyIn.conversation('ic'),
    record: defineRecord<IncidentRecord>('incident', {
      severity: oneOf(...incidentSeverities),
      status: oneOf(...incidentStatuses),
      lead: number,
      declareTime: number,
      changeTime: number,
      resolveTime: number,
      resolveSeq: number,
      updateSeq: number,
      updateTime: number,
      intervalSeconds: number,
      announcementId: text,
      entryCount: number,
      lastNumber: number,
      requests: listOf(text),
      pageTime: since(2, number, 0),
      answerTime: since(2, number, 0),
    }),
    changeEvent: {
      list: 'incidents',
      members: true,
      catchUp: false,
      live: ({ parts: [conversationId] }) =>
        featureEvent(conversationId, { case: 'incidentChanged', value: { conversationId } }),
    },
  }),
  change: defineTable({
    key: keyIn.conversation<[number: number]>('icc'),
    record: defineRecord<ChangeRecord>('change of an incident', {
      time: number,
      by: number,
      severity: oneOf('', ...incidentSeverities),
      status: oneOf('', ...incidentStatuses),
      lead: number,
    }),
  }),
  mark: defineTable({
    key: keyIn.conversation<[seq: number]>('icm'),
    record: defineRecord<MarkRecord>('marked message of an incident', {
      time: number,
      by: number,
      update: flag,
      timeline: flag,
      followUp: flag,
    }),
  }),
  attached: defineTable({
    key: keyIn.conversation<[alertConversationId: string, seq: number]>('ica'),
    record: defineRecord<AttachedRecord>('alert of an incident', { time: number, by: number, number }),
  }),

  // The rest only helps to find incidents. The rows above decide.

  /** Written before an incident is declared or reopened, and deleted once its resolution is carried out. */
  active: defineTable({
    key: keyIn.service<[incidentId: string]>('ico'),
    record: defineRecord<ActiveRecord>('active incident', {
      time: number,
      reminded: listOf(text),
      remindTime: number,
    }),
  }),
  /** Written before `active` is deleted. It stays if the incident is reopened. */
  past: defineTable({
    key: keyIn.service<[declareTime: Time, incidentId: string]>('icp'),
    record: defineRecord<object>('past incident', {}),
  }),
  /** Written before the alert is attached, and kept when it is detached. Without an incident, it is a reservation. */
  link: defineTable({
    key: keyIn.service<[alertConversationId: string, seq: number, incidentId: string]>('icl'),
    record: defineRecord<{ readonly time: Time }>('link from an alert to an incident', { time: number }),
  }),
  /** Written with each `link`. */
  linkHead: defineTable({
    key: keyIn.service('icn'),
    record: defineRecord<object>('head of links to incidents', {}),
  }),
};
