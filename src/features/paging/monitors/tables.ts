import type { Time } from '../../../chat/context/types.js';
import { keyIn } from '../../../chat/tables/partitions.js';
import { defineRecord, kinds } from '../../../chat/tables/record.js';
import { defineTable } from '../../../chat/tables/table.js';
import type { HeartbeatSettings } from '../../../model/content/monitors.js';

const { text, number, oneOf } = kinds;

/** A monitor's latest outage, until its end has been posted. */
export type Outage = {
  /** '': there is none. 'unsure': Holdfast was unavailable too, but has no excuses left. */
  readonly cause: '' | 'missed' | 'unsure' | 'failed';
  readonly downTime: Time;
  /** When it ended; 0: it lasts. */
  readonly upTime: Time;
  /** The last call before it; 0: none. */
  readonly lastSeenTime: Time;
  /** 'refused': the alert could not be posted, and the owners were told. */
  readonly report: 'due' | 'posted' | 'refused';
};

export type HeartbeatRecord = Omit<HeartbeatSettings, 'cron' | 'timeZone'> &
  Outage & {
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
    record: defineRecord<HeartbeatRecord>('heartbeat monitor', 1, {
      ...{ groupId: text, botId: text, name: text, periodSeconds: number, graceSeconds: number },
      ...{ secretHash: text, state: oneOf('waiting', 'called', 'paused', 'deleted') },
      ...{ lastCallTime: number, expectTime: number, excuses: number, outages: number },
      ...{ cause: oneOf('', 'missed', 'unsure', 'failed'), downTime: number, upTime: number },
      ...{ lastSeenTime: number, report: oneOf('due', 'posted', 'refused') },
    }),
    sinceSchema: 7,
  }),
  /** Written whenever a monitor gets a name, to guard the limits and keep names unique. */
  heartbeatHead: defineTable({
    key: keyIn.bots('hbh'),
    record: defineRecord<object>('head of heartbeat monitors', 1, {}),
    sinceSchema: 7,
    backup: false,
  }),
};
