import type { ButtonPress, CommandInput, EphemeralReply } from '../../model/content/interactions.js';
import { onlyGroupOf, reaches } from '../context/reach.js';
import { keyIn } from './partitions.js';
import { defineRecord, kinds } from './record.js';
import { fieldsOf, isButton } from './stored-content.js';
import { defineTable } from './table.js';

const { text, number, listOf } = kinds;

export type Expiring = { readonly expireTime: number };

/** Partition user, of a bot. Optional fields are '' or 0. */
export type PressRecord = Required<Omit<ButtonPress, 'username'>> & Expiring;

/** Partition user, of the recipient. `threadSeq` is 0 outside threads. */
export type EphemeralRecord = Required<EphemeralReply>;

/** Partition user, of a bot. `commands` are for its home group, `sharedCommands` for all other conversations. */
export type CommandsRecord = Readonly<Record<'commands' | 'sharedCommands', readonly CommandInput[]>>;

function isCommand(value: unknown): value is CommandInput {
  const { name, description } = fieldsOf(value);
  return text(name) && text(description);
}

/** Partition user: written for the event streams. */
const interactionHead = defineRecord<object>('head of interactions', 1, {});

export const interactionTables = {
  press: defineTable({
    key: keyIn.user<[id: string]>('ip'),
    record: defineRecord<PressRecord>('press of a button', 1, {
      id: text,
      conversationId: text,
      seq: number,
      ephemeralId: text,
      threadSeq: number,
      button: isButton,
      accountId: text,
      pressTime: number,
      expireTime: number,
    }),
    backup: false,
    changeEvent: {
      list: 'presses',
      concerns: (caller, { conversationId }) => reaches(caller, conversationId),
    },
  }),
  ephemeral: defineTable({
    key: keyIn.user<[id: string]>('ie'),
    record: defineRecord<EphemeralRecord>('ephemeral reply', 1, {
      id: text,
      conversationId: text,
      threadSeq: number,
      botId: text,
      bot: text,
      text,
      buttons: listOf(isButton),
      createTime: number,
      expireTime: number,
    }),
    backup: false,
  }),
  /** Partition user: keeps a retry from bringing back a confirmed press or a dismissed reply. */
  interactionTombstone: defineTable({
    key: keyIn.user<[id: string]>('it'),
    record: defineRecord<Expiring>('tombstone of an interaction', 1, { expireTime: number }),
    backup: false,
  }),
  pressHead: defineTable({
    key: keyIn.user('ipn'),
    record: interactionHead,
    backup: false,
    changeEvent: { list: 'presses', concerns: (caller) => onlyGroupOf(caller) === undefined },
  }),
  replyHead: defineTable({
    key: keyIn.user('ien'),
    record: interactionHead,
    backup: false,
    changeEvent: 'ephemeral',
  }),
  /** Partition service: its key says when rows of which account have expired. */
  interactionTimer: defineTable({
    key: keyIn.service<[time: number, accountId: string]>('ix'),
    record: defineRecord<object>('timer of interactions', 1, {}),
    backup: false,
  }),
  botCommands: defineTable({
    key: keyIn.user('ic'),
    record: defineRecord<CommandsRecord>('commands of a bot', 1, {
      commands: listOf(isCommand),
      sharedCommands: listOf(isCommand),
    }),
  }),
};
