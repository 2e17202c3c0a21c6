import { keyIn } from '../../../chat/tables/partitions.js';
import { defineRecord, kinds, type RecordOf } from '../../../chat/tables/record.js';
import { defineTable, type RowOf } from '../../../chat/tables/table.js';
import { alertSourceKinds } from '../../../model/content/monitors.js';
import { alertRecord } from './alert-record.js';

const { text, number, time, oneOf } = kinds;

/** The page that a bot's merged alerts share. */
export type StormRecord = RecordOf<typeof stormRecord>;
const stormRecord = defineRecord('storm of alerts', {
  /** The group's last message when the page was planned. */
  knownSeq: number,
  /** Number of the page; 0: not sent yet. */
  pageSeq: number,
  /** The page stands for the merged alerts up to this message; 0: no page is planned or open. */
  lastSeq: number,
  /** The numbers that the page shows: all its alerts, and those that have not recovered. */
  count: number,
  firing: number,
  /** The `lastSeq` of the latest page that nobody answered. */
  expiredSeq: number,
  /** Time of the latest page, and of the last change to this record. */
  pageTime: time,
  time,
});

/** A maintenance window. Its alerts are posted without a page. */
export type WindowRecord = RecordOf<typeof windowRecord>;
const windowRecord = defineRecord('maintenance window', {
  sourceKind: oneOf(...alertSourceKinds),
  /** Of the bot's account or the heartbeat monitor; '' for the whole channel. */
  sourceId: text,
  startTime: time,
  /** 0: it was ended early. */
  endTime: time,
  reason: text,
  creatorId: text,
});

/** `audience`: a hash of the people whom the storm's alerts mention; '': nobody. */
export type StormId = [groupId: string, botId: string, audience: string];

export type AlertRow = RowOf<typeof alertTables.post>;

export const alertTables = {
  /** `subject`, `id`: hashes (find-alert.ts). */
  post: defineTable({
    key: keyIn.user<[subject: string, id: string]>('wa'),
    record: alertRecord,
    export: false,
  }),
  storm: defineTable({ key: keyIn.bots<StormId>('s'), record: stormRecord }),
  /** An alert that waits for a storm's page, or whose page is open. */
  merged: defineTable({
    key: keyIn.bots<[...StormId, seq: number]>('m'),
    record: defineRecord('merged alert', {}),
  }),
  /** A merged or held alert that no longer needs a page. It keeps a slow node from merging the alert. */
  ended: defineTable({
    key: keyIn.bots<[groupId: string, botId: string, seq: number]>('me'),
    record: defineRecord('ended alert', {}),
    backup: false,
  }),
  /** Written by the feature `monitors`, and declared here because all alerts obey it. */
  window: defineTable({ key: keyIn.bots<[groupId: string, id: string]>('mw'), record: windowRecord }),
  /** An alert that pages once no window covers it. The key ends with that of its `post` row. `monitorId`: '' for none. */
  held: defineTable({
    key: keyIn.bots<[groupId: string, botId: string, subject: string, id: string]>('mh'),
    record: defineRecord('held alert', { monitorId: text }),
  }),
  /** An alert that still fires after its storm's page has stopped ringing. That page covers `firstSeq` to `lastSeq`. */
  covered: defineTable({
    key: keyIn.bots<[...StormId, seq: number]>('mc'),
    record: defineRecord('covered alert', { pageSeq: number, firstSeq: number, lastSeq: number, time }),
  }),
};
