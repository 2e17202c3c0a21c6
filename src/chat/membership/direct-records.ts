import type { Store } from '../../storage/kv/store.js';
import type { Conversation, Message, Notifications } from '../context/types.js';
import { read } from '../store-access/read-rows.js';
import type { RowOf } from '../tables/table.js';
import type { MessageRecord } from '../tables/message-record.js';
import { tables, type InfoRecord } from '../tables/tables.js';

/** A direct conversation's records without its messages. */
export type DirectRecords = {
  readonly info: Pick<RowOf<typeof tables.info>, 'record' | 'revision'>;
  readonly head: Pick<RowOf<typeof tables.head>, 'record' | 'revision'>;
};

/** Undefined when the conversation does not exist. */
export async function readDirect(store: Store, conversationId: string): Promise<DirectRecords | undefined> {
  const [info, head] = await read(store, [tables.info.at(conversationId), tables.head.at(conversationId)]);
  return info && head && { info, head };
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
    | 'section'
    | 'sectionTime'
    | 'markedUnread'
    | 'unreadFromSeq'
    | 'markVersion'
    | 'estimated'
    | 'threadCounts'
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
