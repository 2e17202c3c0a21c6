import type { Time } from '../../../chat/context/types.js';
import type { Transaction } from '../../../chat/store-access/transaction.js';
import { keyIn } from '../../../chat/tables/partitions.js';
import { defineRecord, kinds, since } from '../../../chat/tables/record.js';
import { defineTable } from '../../../chat/tables/table.js';
import type { HeartbeatSettings } from '../../../model/content/monitors.js';

const { text, number, oneOf } = kinds;

/** A monitor's latest outage, until its end has been posted. */
export type Outage = {
  /** '': there is none. 'unsure': Holdfast was unavailable too, but has no excuses left. 'unfinished': a run didn't end. */
  readonly cause: '' | 'missed' | 'unsure' | 'failed' | 'unfinished';
  readonly downTime: Time;
  /** When it ended; 0: it lasts. */
  readonly upTime: Time;
  /** The last call before it, or the start of the unfinished run; 0: none. */
  readonly lastSeenTime: Time;
  /** 'refused': the alert could not be posted, and the owners were told. */
  readonly report: 'due' | 'posted' | 'refused';
  /** Of the latest failure; 0: unknown. */
  readonly exitCode: number;
  /** The end of the latest failure's log, until it is posted. Write rows with `putMonitor`, which erases it. */
  readonly log: string;
};

export type HeartbeatRecord = Omit<HeartbeatSettings, 'cron' | 'timeZone'> &
  Outage & {
    /** '': calls are expected every `periodSeconds`. Otherwise that is the longest time between two runs. */
    readonly cron: string;
    /** Of the cron line; '': UTC. */
    readonly timeZone: string;
    /** When the run began that hasn't reported its end; 0: none. */
    readonly startTime: Time;
    readonly groupId: string;
    /** The bot that posts its alerts. */
    readonly botId: string;
    readonly secretHash: string;
    /** A deleted monitor stays until its alert is resolved. */
    readonly state: 'waiting' | 'called' | 'paused' | 'deleted';
    /** 0: never. */
    readonly lastCallTime: Time;
    /** When the next call is due, without the grace time. */
    readonly expectTime: Time;
    /** Deadlines since the last call that were excused. */
    readonly excuses: number;
    /** Counts the outages, and so identifies the latest. */
    readonly outages: number;
  };

export const monitorTables = {
  heartbeat: defineTable({
    key: keyIn.bots<[id: string]>('hb'),
    record: defineRecord<HeartbeatRecord>('heartbeat monitor', {
      groupId: text,
      botId: text,
      name: text,
      periodSeconds: number,
      graceSeconds: number,
      secretHash: text,
      state: oneOf('waiting', 'called', 'paused', 'deleted'),
      lastCallTime: number,
      expectTime: number,
      excuses: number,
      outages: number,
      cause: oneOf('', 'missed', 'unsure', 'failed', 'unfinished'),
      downTime: number,
      upTime: number,
      lastSeenTime: number,
      report: oneOf('due', 'posted', 'refused'),
      cron: since(2, text, ''),
      timeZone: since(2, text, ''),
      startTime: since(2, number, 0),
      exitCode: since(2, number, 0),
      log: since(2, text, ''),
    }),
  }),
  /** Written whenever a monitor gets a name, to guard the limits and keep names unique. */
  heartbeatHead: defineTable({
    key: keyIn.bots('hbh'),
    record: defineRecord('head of heartbeat monitors', {}),
    backup: false,
  }),
};

/** Replaces a monitor, and erases the log that it had (G8). It works in a full store, which must not make every monitor page. */
export function putMonitor(
  tx: Transaction,
  id: string,
  before: HeartbeatRecord,
  after: HeartbeatRecord,
): void {
  tx.put(monitorTables.heartbeat.at(id), after, { erase: before.log !== '' });
  tx.useReserve();
}
