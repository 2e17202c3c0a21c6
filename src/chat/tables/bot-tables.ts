import { keyIn } from './partitions.js';
import { defineRecord, kinds, optionalSince, type RecordOf } from './record.js';
import { defineTable } from './table.js';

const { text, time, flag } = kinds;

/**
 * Says that an account belongs to a group. It is written before the account and stays when the bot is
 * removed. Only the group's row of the member decides whether the bot is there.
 */
export type BotRecord = RecordOf<typeof bot>;
const bot = defineRecord('bot', {
  accountId: text,
  username: text,
  createTime: time,
  /** The bot's webhook has reported the end of an alert, so it is trusted to report all. */
  resolves: flag,
  /** Other groups can add the bot. */
  available: optionalSince(2, flag, false),
  /** The group is not the bot's home. */
  external: optionalSince(2, flag, false),
});

/** The core needs it for the reach of tokens, and to decide who may write to a bot. */
export const botTables = {
  bot: defineTable({ key: keyIn.bots<[groupId: string, folded: string]>('b'), record: bot }),
};
