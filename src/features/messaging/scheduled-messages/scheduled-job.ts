import type { Core } from '../../../chat/chat-host.js';
import { confirmedTime } from '../../../chat/context/confirmed-time.js';
import type { Caller, Time } from '../../../chat/context/types.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import { findAccount } from '../../../chat/people/account-lookup.js';
import { foldUsername } from '../../../chat/people/username.js';
import { isSuspended } from '../../../chat/service/suspension.js';
import { importUnfinished } from '../../../chat/store-access/import-state.js';
import { optimistically } from '../../../chat/store-access/optimistic.js';
import { readRow } from '../../../chat/store-access/read-rows.js';
import { deleteRows } from '../../../chat/store-access/transaction.js';
import type { Background } from '../../../chat/tasks/background.js';
import { DurableTimers, type TimerOutcome } from '../../../chat/tasks/durable-timers.js';
import { scheduledReasons } from './reasons.js';
import { scheduledTables, type ScheduledRecord, type TimerKey } from './tables.js';
import { clientMessageIdOf } from './scheduled-id.js';
import { ScheduledRows } from './scheduled-rows.js';

/** Milliseconds after its time from which a message is not sent any more: "good morning" must not come days later. */
const longestLateness = 24 * 3_600_000;

/**
 * Sends scheduled messages when their time has come. It marks a message as being sent, so that it can't change, sends
 * it like a client, and removes it. Any node can repeat these steps after an interruption, or run them beside another
 * node: a message that is sent again is stored once (G3).
 */
export class ScheduledJob implements Background {
  readonly timers: DurableTimers<TimerKey>;
  /** What `hurry` is sending. */
  private readonly sending = new Set<Promise<unknown>>();
  private startTime: Time = 0;
  private hasReopened = false;
  private closed = false;

  constructor(private readonly core: Pick<Core, 'context' | 'accesses' | 'messages' | 'sent' | 'isMyTurn'>) {
    this.timers = new DurableTimers({
      ...core,
      name: 'scheduled_messages',
      table: scheduledTables.timer,
      inOrder: true,
      fire: async (_, accountId, id, ticket) => this.finish(accountId, id, ticket),
      onReached: async (time) => this.endReopening(time),
    });
  }

  start(): void {
    this.startTime = this.core.context.now();
    this.timers.start();
  }

  /** Finishes what is being sent. Idempotent. */
  async close(): Promise<void> {
    this.closed = true;
    await Promise.all([this.timers.close(), ...this.sending]);
  }

  /** Sends a message now, without waiting for the node whose turn it is. If that fails, its timer remains. */
  hurry(accountId: string, id: string, { ticket }: ScheduledRecord): void {
    if (this.closed) return;
    const work = this.finish(accountId, id, ticket).catch(() => undefined);
    this.sending.add(work);
    void work.finally(() => this.sending.delete(work));
  }

  /**
   * Keeps later starts from holding restored messages, once everything that came due before this start has been looked
   * at. Without a later timer, there are none to hold.
   */
  private async endReopening(reached: Time): Promise<void> {
    const { store } = this.core.context;
    if (reached <= this.startTime || this.hasReopened || (await importUnfinished(store))) return;
    const reopening = await readRow(store, scheduledTables.reopening.at());
    if (reopening) await deleteRows(store, [reopening]);
    this.hasReopened = true;
  }

  /** Sends or refuses the message with this ticket. It is postponed if only a time in doubt makes it too late. */
  private async finish(accountId: string, id: string, ticket: string): Promise<TimerOutcome> {
    const { store, now } = this.core.context;
    return optimistically(async (): Promise<TimerOutcome | undefined> => {
      const rows = await ScheduledRows.read(store, accountId, id, this.startTime);
      const { record, profile } = rows;
      if (record?.ticket !== ticket) return 'missing';
      // The deletion of the account removes the message.
      if (record.state === 'refused' || !profile || profile.state === 'deleting') return 'done';
      const folded = foldUsername(profile.username);
      const end = async (left?: ScheduledRecord) => ((await rows.write(left)) ? 'done' : undefined);
      const refuse = async (refusal: string) => {
        const isSent = await this.isSent(accountId, folded, id, record);
        return end(isSent ? undefined : { ...record, state: 'refused', refusal });
      };
      if (rows.isInDoubt) return refuse(scheduledReasons.SCHEDULED_HELD.name);
      const caller = await this.callerOf(accountId, folded);
      if (!caller) return refuse('ACCOUNT_DISABLED');
      const latest = record.sendTime + longestLateness;
      if (now() > latest)
        return confirmedTime(this.core.context) > latest
          ? refuse(scheduledReasons.SCHEDULED_TOO_LATE.name)
          : 'later';
      // The person may only have to sign in again.
      if (await isSuspended(store, accountId)) return 'later';
      if (record.state === 'waiting') {
        const knownSeq = record.knownSeq ?? (await this.headOf(accountId, record));
        if (knownSeq === undefined) return refuse('CONVERSATION_NOT_FOUND');
        await rows.write({ ...record, state: 'sending', knownSeq });
        return undefined;
      }
      const refusal = await this.send(caller, id, record);
      return refusal ? refuse(refusal) : end();
    });
  }

  /** Whether an earlier attempt has sent the message, and was interrupted before it could remove it. */
  private async isSent(
    accountId: string,
    folded: string,
    id: string,
    record: ScheduledRecord,
  ): Promise<boolean> {
    const { sent } = this.core;
    const { conversationId, knownSeq } = record;
    if (knownSeq === null) return false;
    const number = await sent.numberOf(accountId, folded, conversationId);
    return number !== undefined && sent.has(conversationId, number, clientMessageIdOf(id), knownSeq);
  }

  /** Returns the reason if the message is refused for good. Throws if it may work later. */
  private async send(caller: Caller, id: string, record: ScheduledRecord): Promise<string | undefined> {
    const { conversationId, peerId, text, replyTo, threadSeq, alsoToGroup, title, knownSeq } = record;
    try {
      await this.core.messages.send(caller, {
        target: { conversationId },
        text,
        replyTo,
        threadSeq,
        alsoToGroup,
        title,
        ...(peerId !== '' && { peerId }),
        clientMessageId: clientMessageIdOf(id),
        knownSeq: knownSeq ?? 0,
      });
      return undefined;
    } catch (error) {
      if (!(error instanceof ChatError)) throw error;
      if (['UNAVAILABLE', 'RESOURCE_EXHAUSTED', 'INTERNAL'].includes(error.code)) throw error;
      // Its sentence would ask to check a spelling that was right.
      return error.reason === 'ACCOUNT_NOT_FOUND'
        ? scheduledReasons.SCHEDULED_PERSON_GONE.name
        : error.reason;
    }
  }

  /** The person with the rights of this moment. Undefined if the account is not active. */
  private async callerOf(accountId: string, folded: string): Promise<Caller | undefined> {
    const account = (await findAccount(this.core.context.store, folded))?.record;
    if (account?.id !== accountId) return undefined;
    return {
      accountId,
      sessionId: '',
      ...(account.silenced && { silenced: true }),
      ...(account.role === 'guest' && { guest: true }),
    };
  }

  /** Number of the last message. Undefined if the person is not in the conversation, and can't begin it. */
  private async headOf(
    accountId: string,
    { conversationId, peerId }: ScheduledRecord,
  ): Promise<number | undefined> {
    const { access } = await this.core.accesses.find(accountId, conversationId);
    return access?.head.seq ?? (peerId === '' ? undefined : 0);
  }
}
