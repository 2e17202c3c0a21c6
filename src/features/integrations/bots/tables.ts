import type { Time } from '../../../chat/context/types.js';
import { keyIn } from '../../../chat/tables/partitions.js';
import { defineRecord, kinds, type RecordOf } from '../../../chat/tables/record.js';
import { defineTable, type RowOf } from '../../../chat/tables/table.js';
import { hookEvents, type HookSettings } from '../../../model/bots.js';

const { text, number, time, flag, bytes, listOf, oneOf } = kinds;

/** An address for events, and how far they were sent. */
export type HookRecord = HookSettings & {
  /** Of the bot. The hook sees what the bot may read. */
  readonly accountId: string;
  readonly secret: Uint8Array;
  readonly createTime: Time;
  /** The last message and the last entry of the change log that were looked at. */
  readonly seq: number;
  readonly change: number;
  /** Number of the last event that is done. */
  readonly lastNumber: number;
  /** The events with the next numbers: numbers of new messages, and negative ones of changed messages. */
  readonly queue: readonly number[];
  /** Since when the first of them fails; 0: it does not. */
  readonly failTime: Time;
  readonly retryTime: Time;
  readonly problem: string;
  readonly stopped: boolean;
  /** Number of bots' messages in a row, and the time of the last one. */
  readonly botRun: number;
  readonly botTime: Time;
};

export type HookRow = RowOf<typeof botTables.hook>;

/** Who has made the bot, the token or the hook with this id and time. */
export type BotMakerRecord = RecordOf<typeof botMakerRecord>;
const botMakerRecord = defineRecord('maker of a bot', { id: text, createTime: time, makerId: text });

const lastUse = defineRecord('last use of a bot', { time });

export const botTables = {
  hook: defineTable({
    key: keyIn.bots<[groupId: string, id: string]>('h'),
    record: defineRecord<HookRecord>('hook', {
      accountId: text,
      url: text,
      events: listOf(oneOf(...hookEvents)),
      command: text,
      withBots: flag,
      secret: bytes,
      createTime: number,
      seq: number,
      change: number,
      lastNumber: number,
      queue: listOf(number),
      failTime: number,
      retryTime: number,
      problem: text,
      stopped: flag,
      botRun: number,
      botTime: number,
    }),
  }),
  maker: defineTable({
    key: keyIn.user<[id: string, createTime: string]>('bmk'),
    record: botMakerRecord,
    export: 'custom',
  }),
  lastUse: defineTable({ key: keyIn.user('bus'), record: lastUse, export: 'custom' }),
  /** `groupId`: '' for all the bot's groups. */
  lastRead: defineTable({
    key: keyIn.user<[groupId: string]>('brd'),
    record: lastUse,
    backup: false,
  }),
};
