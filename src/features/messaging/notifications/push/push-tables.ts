import type { Time } from '../../../../chat/context/types.js';
import { keyIn } from '../../../../chat/tables/partitions.js';
import { defineRecord, kinds, type RecordOf } from '../../../../chat/tables/record.js';
import { defineTable } from '../../../../chat/tables/table.js';
import type { PushKeyPair, PushSubscription } from './push-service.js';

const { text, number, time, bytes, flag } = kinds;

export type PushSubscriptionRecord = PushSubscription & { readonly createTime: Time };

/** A session's browser or app that receives notifications. */
export type Device = RecordOf<typeof deviceRecord>;
const deviceRecord = defineRecord('push endpoint', { accountId: text, sessionId: text });

/** What a device shows of a conversation. */
export type AlertRecord = RecordOf<typeof alertRecord>;
const alertRecord = defineRecord('alert', {
  /** Number of the message; 0: nothing yet. */
  seq: number,
  /** `editTime` of the message as it is shown. */
  editTime: time,
  /** Number of a message of which the device has to be told as soon as its push service allows it; 0: none. */
  waiting: number,
});

/** How far the messages of the store have been handed over to push services. */
const pushPositionRecord = defineRecord('position of push', {
  revision: number,
  /** The node that does this now; '': none. */
  node: text,
});

export const pushTables = {
  keys: defineTable({
    key: keyIn.push('k'),
    record: defineRecord<PushKeyPair>('key pair for push services', {
      publicKey: bytes,
      privateKey: bytes,
    }),
  }),
  subscription: defineTable({
    key: keyIn.push<[accountId: string, sessionId: string]>('s'),
    record: defineRecord<PushSubscriptionRecord>('push subscription', {
      endpoint: text,
      key: bytes,
      secret: bytes,
      withText: flag,
      createTime: number,
    }),
  }),
  /** The session that uses an endpoint. `hash`: of the endpoint. */
  endpoint: defineTable({ key: keyIn.push<[hash: string]>('e'), record: deviceRecord }),
  alert: defineTable({
    key: keyIn.push<[accountId: string, sessionId: string, conversationId: string]>('a'),
    record: alertRecord,
  }),
  position: defineTable({ key: keyIn.store('push'), record: pushPositionRecord }),
};
