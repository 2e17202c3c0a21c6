import { yieldToEventLoop } from '../concurrency/yield-to-event-loop.js';
import type { ChatContext } from '../context/chat-context.js';
import { isGroupId } from '../context/ids.js';
import { findMember } from '../membership/find-member.js';
import { readMessages } from '../message-log/message-log.js';
import { readRow } from '../store-access/read-rows.js';
import { tables } from '../tables/tables.js';
import type { ConversationWriters } from '../writer/conversation-writers.js';

const together = 100;

/** Finds and deletes everything that an account has sent to a conversation. */
export class SentMessages {
  constructor(
    private readonly context: Pick<ChatContext, 'store'>,
    private readonly writers: ConversationWriters,
  ) {}

  /** The account's number in the conversation; undefined if it was never a member. */
  async numberOf(accountId: string, folded: string, id: string): Promise<number | undefined> {
    const { store } = this.context;
    if (isGroupId(id)) return (await findMember(store, id, { accountId, folded }))?.number;
    const at = (await readRow(store, tables.info.at(id)))?.record.memberIds.indexOf(accountId);
    return at === undefined || at < 0 ? undefined : at;
  }

  /** Whether the member with this number has sent a message with this client message id after message `seq`. */
  async has(id: string, number: number, clientMessageId: string, seq: number): Promise<boolean> {
    for (let from = seq + 1; ; from += together) {
      const [found = []] = (await readMessages(this.context.store, [{ id, from, to: from + together }]))
        .messages;
      if (found.length === 0) return false;
      if (found.some(({ record }) => record.sender === number && record.clientMessageId === clientMessageId))
        return true;
      await yieldToEventLoop();
    }
  }

  /** Deletes the account's messages for everyone. Idempotent. */
  async erase(id: string, number: number, requireGoing: () => void): Promise<void> {
    for (let from = 1; ; from += together) {
      requireGoing();
      const { messages } = await readMessages(this.context.store, [{ id, from, to: from + together }]);
      const [found = []] = messages;
      if (found.length === 0) return;
      const own = found.filter(({ record }) => {
        return record.sender === number && record.text !== null && record.event === '';
      });
      if (own.length > 0)
        await this.writers.get(id).delete(
          undefined,
          own.map(({ seq }) => seq),
        );
      await yieldToEventLoop();
    }
  }
}
