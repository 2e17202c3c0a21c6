import type { ButtonPress, CommandInput, EphemeralReply } from '../../model/content/interactions.js';
import { defineRecord, kinds } from './record.js';
import { fieldsOf, isButton } from './stored-content.js';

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

export const interactionRecords = {
  press: defineRecord<PressRecord>('press of a button', 1, {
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
  ephemeral: defineRecord<EphemeralRecord>('ephemeral reply', 1, {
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
  /** Partition user: keeps a retry from bringing back a confirmed press or a dismissed reply. */
  interactionTombstone: defineRecord<Expiring>('tombstone of an interaction', 1, { expireTime: number }),
  /** Partition user: written for the event streams. */
  interactionHead: defineRecord<object>('head of interactions', 1, {}),
  /** Partition service: its key says when rows of which account have expired. */
  interactionTimer: defineRecord<object>('timer of interactions', 1, {}),
  botCommands: defineRecord<CommandsRecord>('commands of a bot', 1, {
    commands: listOf(isCommand),
    sharedCommands: listOf(isCommand),
  }),
};
