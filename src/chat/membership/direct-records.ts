import type { Entry, Store } from '../../storage/kv/store.js';
import type { Conversation, Message, Notifications } from '../context/types.js';
import type { HeadRecord, InfoRecord, MessageRecord } from '../tables/tables.js';
import { tables } from '../tables/tables.js';
import type { Stored } from '../store-access/optimistic.js';

/** A direct conversation's records without its messages. */
export type DirectRecords = { readonly info: Stored<InfoRecord>; readonly head: Stored<HeadRecord> };

/** Undefined when the conversation does not exist. */
export function decodeDirect(info: Entry | undefined, head: Entry | undefined): DirectRecords | undefined {
  if (!info || !head) return undefined;
  return {
    info: { record: tables.info.decode(info.value), revision: info.revision },
    head: { record: tables.head.decode(head.value), revision: head.revision },
  };
}

export async function readDirect(store: Store, conversationId: string): Promise<DirectRecords | undefined> {
  const { results } = await store.read([
    { key: tables.info.key(conversationId) },
    { key: tables.head.key(conversationId) },
  ]);
  return decodeDirect(results[0]?.[0], results[1]?.[0]);
}

/** The records of a conversation. Undefined if the account is not a member. */
export async function readDirectOf(
  store: Store,
  conversationId: string,
  accountId: string,
): Promise<DirectRecords | undefined> {
  const state = await readDirect(store, conversationId);
  return state?.info.record.memberIds.includes(accountId) ? state : undefined;
}

/** Number of messages sent by the other member. */
export function countOfOthers({ info, head }: DirectRecords, accountId: string): number {
  const own = info.record.memberIds.indexOf(accountId);
  return head.record.seq - (head.record.counts[own] ?? 0);
}

/** Number of messages from the other member up to and including this one. */
export function othersUpTo(seq: number, message: MessageRecord, info: InfoRecord, accountId: string): number {
  const own = info.memberIds[message.sender] === accountId;
  return own ? seq - message.ordinal : message.ordinal;
}

export function toConversation(
  id: string,
  state: DirectRecords,
  accountId: string,
  counters: {
    readonly headSeq: number;
    readonly readSeq: number;
    readonly unreadCount: number;
    readonly lastMessage: Message | undefined;
    readonly blocked?: boolean;
    readonly notifications?: Notifications;
  } & Pick<
    Conversation,
    'section' | 'sectionTime' | 'markedUnread' | 'unreadFromSeq' | 'markVersion' | 'estimated'
  >,
): Conversation {
  const { memberIds, memberNames, memberDeleted } = state.info.record;
  const other = memberIds.length === 1 ? 0 : memberIds.findIndex((member) => member !== accountId);
  return {
    id,
    title: memberNames[other] ?? '',
    members: memberIds.map((member, i) => ({
      accountId: member,
      username: memberNames[i] ?? '',
      deleted: memberDeleted[i] ?? false,
    })),
    closed: state.head.record.closed,
    ...counters,
  };
}
