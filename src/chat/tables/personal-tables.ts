import type { Draft, EventBody, Time } from '../context/types.js';
import { keyIn } from './partitions.js';
import { defineRecord, kinds } from './record.js';
import { defineTable } from './table.js';

const { text, number } = kinds;

/** Partition user: the user's draft in a conversation. */
export type DraftRecord = { readonly text: string; readonly version: number; readonly saveTime: Time };

/** Partition user: written with every change to a draft. It stays when there are no drafts. */
export type DraftingRecord = {
  /** Number of the last change. It is also the version of the draft that was changed. */
  readonly lastVersion: number;
  /** The conversation whose draft was removed by the last change; '': a draft was written. */
  readonly removed: string;
};

/** Partition user: a message that the user has saved. The key identifies the message. */
export type SavedRecord = {
  /** Increases with each saved message. */
  readonly order: number;
  readonly saveTime: Time;
};

/** Partition user: written with every change to the saved messages. It stays when there are none. */
export type SavingRecord = {
  /** Number of saved messages. */
  readonly count: number;
  readonly lastOrder: number;
};

function draftEvent(draft: Draft): { readonly conversationId: string; readonly body: EventBody } {
  return { conversationId: draft.conversationId, body: { type: 'draft', draft } };
}

export const personalTables = {
  draft: defineTable({
    key: keyIn.user<[conversationId: string]>('d'),
    record: defineRecord<DraftRecord>('draft', 1, { text, version: number, saveTime: number }),
    changeEvent: {
      list: 'drafts',
      live: ({ parts: [, conversationId], record }) => draftEvent({ conversationId, ...record }),
      catchUp: false,
    },
  }),
  drafting: defineTable({
    key: keyIn.user('dn'),
    record: defineRecord<DraftingRecord>('count of drafts', 1, { lastVersion: number, removed: text }),
    changeEvent: {
      list: 'drafts',
      live: ({ record: { removed, lastVersion } }) =>
        removed === ''
          ? undefined
          : draftEvent({ conversationId: removed, text: '', version: lastVersion, saveTime: 0 }),
    },
  }),
  saved: defineTable({
    key: keyIn.user<[conversationId: string, seq: number]>('k'),
    record: defineRecord<SavedRecord>('saved message', 1, { order: number, saveTime: number }),
  }),
  saving: defineTable({
    key: keyIn.user('kn'),
    record: defineRecord<SavingRecord>('count of saved messages', 1, { count: number, lastOrder: number }),
    changeEvent: 'saved',
  }),
};

/**
 * A user's mark of a conversation as unread. Reading the conversation changes it to 'ended', so that the
 * user's other devices learn of it. Sending a message also ends it, but writes nothing, because that would
 * need a second commit.
 */
export type UnreadMark = '' | 'unread' | 'ended';
