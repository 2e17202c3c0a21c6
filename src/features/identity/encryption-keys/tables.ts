import { keyIn } from '../../../chat/tables/partitions.js';
import { defineRecord, kinds, type RecordOf } from '../../../chat/tables/record.js';
import { defineTable } from '../../../chat/tables/table.js';

const { text, number, time } = kinds;

export type DeviceKeys = Pick<DeviceRecord, keyof typeof deviceFields>;
const deviceFields = { deviceId: text, keys: text, fallbackKey: text };

export type IdentityRecord = RecordOf<typeof identityRecord>;
const identityRecord = defineRecord('encryption identity', {
  id: text,
  /** The public cross-signing keys. */
  keys: text,
  /** The private keys, encrypted with the recovery key. */
  secrets: text,
  proofHash: text,
});

export type DehydratedRecord = RecordOf<typeof dehydratedRecord>;
const dehydratedRecord = defineRecord('dehydrated device', { ...deviceFields, data: text, createTime: time });

/** `deviceId` and `data` are those of the identity's last dehydrated device. */
export type ReplacedRecord = RecordOf<typeof replacedRecord>;
const replacedRecord = defineRecord('replaced identity', {
  /** As in `IdentityRecord`. */
  secrets: text,
  proofHash: text,
  deviceId: text,
  data: text,
  /** The last item that the history inbox had at the time, or ''. */
  historyItemId: text,
  replaceTime: time,
  expireTime: time,
});

export type DeviceRecord = RecordOf<typeof deviceRecord>;
const deviceRecord = defineRecord('encryption device', {
  ...deviceFields,
  /** The identity whose proof the device has presented. '': none. */
  identityId: text,
  /** When it asked for approval. 0: it isn't waiting. */
  requestTime: time,
});

/** Checked and written with every change of an inbox. `last`: the number of its latest item. */
export type InboxHeadRecord = RecordOf<typeof inboxHead>;
const inboxHead = defineRecord('head of an inbox', { last: number, count: number, bytes: number });

export type ItemRecord = RecordOf<typeof item>;
const item = defineRecord('inbox item', { senderId: text, conversationId: text, content: text });

export type RosterEntry = RecordOf<typeof rosterEntry>;
const signedFields = { statement: text, signature: text };
const rosterEntry = defineRecord('roster entry', signedFields);

const usage = defineRecord('size of stored keys', { bytes: number });

export const encryptionTables = {
  identity: defineTable({ key: keyIn.user('ei'), record: identityRecord }),
  dehydrated: defineTable({ key: keyIn.user('eh'), record: dehydratedRecord }),
  /** See replaced-identities.ts. */
  replaced: defineTable({ key: keyIn.user<[identityId: string]>('ep'), record: replacedRecord }),
  /** It counts only while its session lasts. After a restore, each device publishes its current keys again. */
  device: defineTable({
    key: keyIn.user<[sessionId: string]>('ed'),
    record: deviceRecord,
    backup: false,
  }),
  /** See `AdvanceDevice` in encryption.proto. */
  deviceMark: defineTable({
    key: keyIn.user<[sessionId: string]>('ek'),
    record: defineRecord('mark of a device', { mark: text }),
    backup: false,
  }),
  /** How many devices the person has ever had, approved or not. */
  deviceCount: defineTable({
    key: keyIn.user('ev'),
    record: defineRecord('number of devices', { count: number }),
    backup: false,
  }),
  deviceInbox: defineTable({
    key: keyIn.user<[inbox: string]>('ex'),
    record: inboxHead,
    backup: false,
  }),
  deviceItem: defineTable({
    key: keyIn.user<[inbox: string, itemId: string]>('ey'),
    record: item,
    backup: false,
  }),
  /** The dehydrated device's inbox and the history inbox. They can hold the only copy of a key. */
  accountInbox: defineTable({ key: keyIn.user<[inbox: string]>('ea'), record: inboxHead }),
  accountItem: defineTable({ key: keyIn.user<[inbox: string, itemId: string]>('em'), record: item }),
  /** How much each sender has in such an inbox. Like `backupUsage`, it starts at zero after an import. */
  accountShare: defineTable({
    key: keyIn.user<[inbox: string, senderId: string]>('eq'),
    record: usage,
    export: false,
  }),
  /** Keys of earlier identities stay, so that replacing the identity with a stolen password destroys nothing. */
  backupKey: defineTable({
    key: keyIn.user<[conversationId: string, keyId: string, identityId: string]>('eb'),
    record: defineRecord('backed-up key', { firstIndex: number, data: text }),
    backup: 'lasting',
  }),
  backupUsage: defineTable({
    key: keyIn.user<[conversationId: string, identityId: string]>('eu'),
    record: usage,
    export: false,
  }),
  signature: defineTable({
    key: keyIn.user<[otherId: string]>('es'),
    record: defineRecord('signature of an identity', { signature: text }),
  }),
  /** A copy of what the person's devices know. They upload it again after an import. */
  trust: defineTable({
    key: keyIn.user<[identityId: string, part: number]>('et'),
    record: defineRecord('trusted keys', signedFields),
    export: false,
  }),
  /** Written to tell the person's devices of a change. */
  change: defineTable({
    key: keyIn.user('en'),
    record: defineRecord('change of encryption keys', {}),
    changeEvent: 'encryption',
    backup: false,
  }),
  rosterEntry: defineTable({ key: keyIn.conversation<[position: number]>('er'), record: rosterEntry }),
};
