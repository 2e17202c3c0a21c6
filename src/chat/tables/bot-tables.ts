import { hookEvents } from '../../model/bots.js';
import type { HookSettings } from '../../model/bots.js';
import type { Time } from '../context/types.js';
import { keyIn } from './partitions.js';
import { defineRecord, kinds } from './record.js';
import { defineTable } from './table.js';

const { text, number, flag, bytes, listOf, oneOf } = kinds;

/**
 * Partition bots: says that an account belongs to a group. It is written before the account and stays when the bot is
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

/** Partition bots: an address for events, and how far they were sent. */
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

/** Of a subject whose alerts are urgent. */
export type AlertUrgency = {
  /** What the record's step has yet to do: make its message or reply urgent, or resolve `urgentSeq`. */
  readonly urgentAction: '' | 'ring' | 'resolve';
  /** The latest urgent or merged message; 0: none. No earlier one is open. */
  readonly urgentSeq: number;
  /** The alerts that need not ring again: hashes of their ids or, if the sender has none, their number. */
  readonly urgentIds: readonly string[];
  readonly urgentCount: number;
};

/** Partition user, of a bot: a message of its webhook that later requests can concern. */
export type PostRecord = Partial<AlertUrgency> & {
  /** Names the steps of this record in the ids of messages and edits. */
  readonly id: string;
  /** Increases with each step. */
  readonly step: number;
  /** Number of the message; 0: not sent yet. */
  readonly seq: number;
  /** The group's last message before this step. */
  readonly knownSeq: number;
  /** The first message of its thread; 0: none. */
  readonly thread: number;
  /** The text that this step has yet to send or to edit in, and a reply that it has yet to send; '': none. */
  readonly text: string;
  readonly reply: string;
  /** Hash of the latest text. */
  readonly hash: string;
  readonly resolved: boolean;
  /** See `Alert` in src/features/bots/incoming-webhooks/incoming-post.ts. */
  readonly labels: readonly string[];
  readonly count: number;
  /** Of all alerts that the message has reported as firing. */
  readonly known: readonly string[];
  /** Time of the last request that was noted, and of the last message or reply. */
  readonly time: Time;
  readonly wakeTime: Time;
};

/** Partition bots: the page that a bot's merged alerts share. */
export type StormRecord = {
  /** The group's last message when the page was planned. */
  readonly knownSeq: number;
  /** Number of the page; 0: not sent yet. */
  readonly pageSeq: number;
  /** The page stands for the merged alerts up to this message; 0: no page is planned or open. */
  readonly lastSeq: number;
  /** The numbers that the page shows: all its alerts, and those that have not recovered. */
  readonly count: number;
  readonly firing: number;
  /** The `lastSeq` of the latest page that nobody answered. */
  readonly expiredSeq: number;
  /** Time of the latest page, and of the last change to this record. */
  readonly pageTime: Time;
  readonly time: Time;
};

/** Partition user, of a bot: who has made the bot, the token or the hook with this id and time. */
export type BotMakerRecord = { readonly id: string; readonly createTime: Time; readonly makerId: string };

const botUse = defineRecord<{ readonly time: Time }>('last use of a bot', 1, { time: number });

export const botTables = {
  botMaker: defineTable({
    key: keyIn.user<[id: string, createTime: string]>('bmk'),
    record: defineRecord<BotMakerRecord>('maker of a bot', 1, {
      id: text,
      createTime: number,
      makerId: text,
    }),
  }),
  storm: defineTable({
    key: keyIn.bots<[groupId: string, botId: string, audience: string]>('s'),
    record: defineRecord<StormRecord>('storm of alerts', 1, {
      ...{ knownSeq: number, pageSeq: number, lastSeq: number, count: number, firing: number },
      ...{ expiredSeq: number, pageTime: number, time: number },
    }),
  }),
  /** Partition bots: an alert that waits for a storm's page, or whose page is open. The key says all. */
  merged: defineTable({
    key: keyIn.bots<[groupId: string, botId: string, audience: string, seq: number]>('m'),
    record: defineRecord<object>('merged alert', 1, {}),
  }),
  botUse: defineTable({
    key: keyIn.user('bus'),
    record: botUse,
  }),
  /** `groupId`: '' for all the bot's groups. */
  botRead: defineTable({
    key: keyIn.user<[groupId: string]>('brd'),
    record: botUse,
    backup: false,
  }),
  bot: defineTable({
    key: keyIn.bots<[groupId: string, folded: string]>('b'),
    record: defineRecord<BotRecord>(
      'bot',
      2,
      {
        accountId: text,
        username: text,
        createTime: number,
        resolves: flag,
        available: flag,
        external: flag,
      },
      { available: { since: 2, before: undefined }, external: { since: 2, before: undefined } },
    ),
  }),
  hook: defineTable({
    key: keyIn.bots<[groupId: string, id: string]>('h'),
    record: defineRecord<HookRecord>('hook', 1, {
      ...{ accountId: text, url: text, events: listOf(oneOf(...hookEvents)), command: text, withBots: flag },
      ...{ secret: bytes, createTime: number, seq: number, change: number, lastNumber: number },
      ...{ queue: listOf(number), failTime: number, retryTime: number, problem: text, stopped: flag },
      ...{ botRun: number, botTime: number },
    }),
  }),
  /** `subject`, `id`: hashes (src/features/bots/incoming-webhooks/tracked-posts.ts). */
  webhookPost: defineTable({
    key: keyIn.user<[subject: string, id: string]>('wa'),
    record: defineRecord<PostRecord>(
      'post of a webhook',
      2,
      {
        ...{
          id: text,
          step: number,
          seq: number,
          knownSeq: number,
          thread: number,
          text,
          reply: text,
          hash: text,
        },
        ...{
          resolved: flag,
          labels: listOf(text),
          count: number,
          known: listOf(text),
          time: number,
          wakeTime: number,
        },
        urgentAction: oneOf('', 'ring', 'resolve'),
        urgentSeq: number,
        urgentIds: listOf(text),
        urgentCount: number,
      },
      {
        urgentAction: { since: 2, before: undefined },
        urgentSeq: { since: 2, before: undefined },
        urgentIds: { since: 2, before: undefined },
        urgentCount: { since: 2, before: undefined },
      },
    ),
  }),
};

/** Uses the oldest version that holds the record. */
export function encodeBotRecord({ available = false, external = false, ...bot }: BotRecord): Uint8Array {
  return botTables.bot.encode(available || external ? { ...bot, available, external } : bot);
}
