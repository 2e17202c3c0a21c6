import type { Time } from '../context/types.js';
import { keyIn } from './partitions.js';
import { defineRecord, kinds, optionalSince } from './record.js';
import { defineTable } from './table.js';

const { text, number, flag } = kinds;

/**
 * Says that an account belongs to a group. It is written before the account and stays when the bot is
 * removed. Only the group's row of the member decides whether the bot is there.
 */
export type BotRecord = {
  readonly accountId: string;
  readonly username: string;
  readonly createTime: Time;
  /** The bot's webhook has reported the end of an alert, so it is trusted to report all. */
  readonly resolves: boolean;
  /** Other groups can add the bot. */
  readonly available?: boolean;
  /** The group is not the bot's home. */
  readonly external?: boolean;
};

const bot = defineRecord<BotRecord>('bot', {
  accountId: text,
  username: text,
  createTime: number,
  resolves: flag,
  available: optionalSince(2, flag, false),
  external: optionalSince(2, flag, false),
});

/** The core needs it for the reach of tokens, and to decide who may write to a bot. */
export const botTables = {
  bot: defineTable({
    key: keyIn.bots<[groupId: string, folded: string]>('b'),
    record: bot,
  }),
};
