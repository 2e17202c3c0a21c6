import type { Time } from '../../../chat/context/types.js';
import { keyIn } from '../../../chat/tables/partitions.js';
import { defineRecord, kinds } from '../../../chat/tables/record.js';
import { defineTable } from '../../../chat/tables/table.js';

const { text, number } = kinds;

export type DeviceKeys = { readonly deviceId: string; readonly keys: string; readonly fallbackKey: string };

export type IdentityRecord = {
  readonly id: string;
  /** The public cross-signing keys. */
  readonly keys: string;
  /** The private keys, encrypted with the recovery key. */
  readonly secrets: string;
  readonly proofHash: string;
};

export type DehydratedRecord = DeviceKeys & { readonly data: string; readonly createTime: Time };

/** `deviceId` and `data` are those of the identity's last dehydrated device. */
export type ReplacedRecord = Pick<IdentityRecord, 'secrets' | 'proofHash'> &
  Pick<DehydratedRecord, 'deviceId' | 'data'> & {
    /** The last item that the history inbox had at the time, or ''. */
    readonly historyItemId: string;
    readonly replaceTime: Time;
    readonly expireTime: Time;
  };

export type DeviceRecord = DeviceKeys & {
  /** The identity whose proof the device has presented. '': none. */
  readonly identityId: string;
  /** When it asked for approval. 0: it isn't waiting. */
  readonly requestTime: Time;
};

/** Checked and written with every change of an inbox. `last`: the number of its latest item. */
export type InboxHeadRecord = { readonly last: number; readonly count: number; readonly bytes: number };

export type ItemRecord = {
  readonly senderId: string;
  readonly conversationId: string;
  readonly content: string;
};

export type RosterEntry = { readonly statement: string; readonly signature: string };

const deviceFields = { deviceId: text, keys: text, fallbackKey: text };
const inboxHead = defineRecord<InboxHeadRecord>('head of an inbox', {
  last: number,
  count: number,
  bytes: number,
});
const item = defineRecord<ItemRecord>('inbox item', {
  senderId: text,
  conversationId: text,
  content: text,
});
const usage = defineRecord<{ readonly bytes: number }>('size of stored keys', { bytes: number });

export const encryptionTables = {
  identity: defineTable({
    key: keyIn.user('ei'),
    record: defineRecord<IdentityRecord>('encryption identity', {
      id: text,
      keys: text,
      secrets: text,
      proofHash: text,
    }),
  }),
  dehydrated: defineTable({
    key: keyIn.user('eh'),
    record: defineRecord<DehydratedRecord>('dehydrated device', {
      ...deviceFields,
      data: text,
      createTime: number,
    }),
  }),
  /** See replaced-identities.ts. */
  replaced: defineTable({
    key: keyIn.user<[identityId: string]>('ep'),
    record: defineRecord<ReplacedRecord>('replaced identity', {
      secrets: text,
      proofHash: text,
      deviceId: text,
      data: text,
      historyItemId: text,
      replaceTime: number,
      expireTime: number,
    }),
  }),
  /** It counts only while its session lasts. After a restore, each device publishes its current keys again. */
  device: defineTable({
    key: keyIn.user<[sessionId: string]>('ed'),
    record: defineRecord<DeviceRecord>('encryption device', {
      ...deviceFields,
      identityId: text,
      requestTime: number,
    }),
    backup: false,
  }),
  /** See `AdvanceDevice` in encryption.proto. */
  deviceMark: defineTable({
    key: keyIn.user<[sessionId: string]>('ek'),
    record: defineRecord<{ readonly mark: string }>('mark of a device', { mark: text }),
    backup: false,
  }),
  /** How many devices the person has ever had, approved or not. */
  deviceCount: defineTable({
    key: keyIn.user('ev'),
    record: defineRecord<{ readonly count: number }>('number of devices', { count: number }),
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
  accountItem: defineTable({
    key: keyIn.user<[inbox: string, itemId: string]>('em'),
    record: item,
  }),
  /** How much each sender has in such an inbox. Like `backupUsage`, it starts at zero after an import. */
  accountShare: defineTable({
    key: keyIn.user<[inbox: string, senderId: string]>('eq'),
    record: usage,
    export: false,
  }),
  /** Keys of earlier identities stay, so that replacing the identity with a stolen password destroys nothing. */
  backupKey: defineTable({
    key: keyIn.user<[conversationId: string, keyId: string, identityId: string]>('eb'),
    record: defineRecord<{ readonly firstIndex: number; readonly data: string }>('backed-up key', {
      firstIndex: number,
      data: text,
    }),
    backup: 'lasting',
  }),
  backupUsage: defineTable({
    key: keyIn.user<[conversationId: string, identityId: string]>('eu'),
    record: usage,
    export: false,
  }),
  signature: defineTable({
    key: keyIn.user<[otherId: string]>('es'),
    record: defineRecord<{ readonly signature: string }>('signature of an identity', { signature: text }),
  }),
  /** A copy of what the person's devices know. They upload it again after an import. */
  trust: defineTable({
    key: keyIn.user<[identityId: string, part: number]>('et'),
    record: defineRecord<RosterEntry>('trusted keys', { statement: text, signature: text }),
    export: false,
  }),
  /** Written to tell the person's devices of a change. */
  change: defineTable({
    key: keyIn.user('en'),
    record: defineRecord<object>('change of encryption keys', {}),
    changeEvent: 'encryption',
    backup: false,
  }),
  rosterEntry: defineTable({
    key: keyIn.conversation<[position: number]>('er'),
    record: defineRecord<RosterEntry>('roster entry', { statement: text, signature: text }),
  }),
};
