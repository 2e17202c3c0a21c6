import type { ButtonPress, CommandInput, EphemeralReply } from '../../../../model/content/interactions.js';
import { onlyGroupOf, reaches } from '../../../../chat/context/reach.js';
import { keyIn } from '../../../../chat/tables/partitions.js';
import { defineRecord, kinds, type RecordOf } from '../../../../chat/tables/record.js';
import { fieldsOf, isButton } from '../../../../chat/tables/stored-content.js';
import { defineTable } from '../../../../chat/tables/table.js';

const { text, number, listOf } = kinds;

export type Expiring = RecordOf<typeof expiringRecord>;
const expiringRecord = defineRecord('tombstone of an interaction', { expireTime: number });

/** In the bot's partition. Optional fields are '' or 0. */
export type PressRecord = Required<Omit<ButtonPress, 'username'>> & Expiring;

/** In the recipient's partition. `threadSeq` is 0 outside threads. */
export type EphemeralRecord = Required<EphemeralReply>;

/** `commands` are for its home group, `sharedCommands` for all other conversations. */
const commandsRecord = defineRecord('commands of a bot', {
  commands: listOf(isCommand),
  sharedCommands: listOf(isCommand),
});

function isCommand(value: unknown): value is CommandInput {
  const { name, description } = fieldsOf(value);
  return text(name) && text(description);
}

/** Written for the event streams. */
const interactionHead = defineRecord('head of interactions', {});

export const interactionTables = {
  press: defineTable({
    key: keyIn.user<[id: string]>('ip'),
    record: defineRecord<PressRecord>('press of a button', {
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
      concerns: (caller, row) =>
        onlyGroupOf(caller) === undefined || reaches(caller, row.record.conversationId),
    },
  }),
  ephemeral: defineTable({
    key: keyIn.user<[id: string]>('ie'),
    record: defineRecord<EphemeralRecord>('ephemeral reply', {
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
  /** Keeps a retry from bringing back a confirmed press or a dismissed reply. */
  tombstone: defineTable({
    key: keyIn.user<[id: string]>('it'),
    record: expiringRecord,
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
  /** Some of the account's rows have expired by this time, which is a full hour. */
  timer: defineTable({
    key: keyIn.service<[time: number, accountId: string]>('ix'),
    record: defineRecord('timer of interactions', {}),
    backup: false,
  }),
  commands: defineTable({
    key: keyIn.user('ic'),
    record: commandsRecord,
    export: 'custom',
  }),
};
