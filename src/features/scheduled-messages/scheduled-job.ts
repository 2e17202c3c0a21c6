import { Job } from '../../platform/jobs/job.js';
import type { JobResult } from '../../platform/jobs/job.js';
import { decodeKey } from '../../storage/kv/key-codec.js';
import { StoreError } from '../../storage/kv/store-error.js';
import type { Entry } from '../../storage/kv/store.js';
import type { ChatContext } from '../../chat/context/chat-context.js';
import { confirmedTime } from '../../chat/context/confirmed-time.js';
import type { Caller, Time } from '../../chat/context/types.js';
import { ChatError } from '../../chat/errors/chat-error.js';
import type { Accesses } from '../../chat/membership/access.js';
import type { Messages } from '../../chat/messages/messages.js';
import type { SentMessages } from '../../chat/messages/sent-messages.js';
import { findAccount } from '../../chat/people/account-lookup.js';
import { foldUsername } from '../../chat/people/username.js';
import type { ScheduledRecord } from './tables.js';
import { isSuspended } from '../../chat/service/suspension.js';
import { importUnfinished } from '../../chat/store-access/import-state.js';
import { optimistically } from '../../chat/store-access/optimistic.js';
import { readPages } from '../../chat/store-access/read-pages.js';
import { scheduledReasons } from './reasons.js';
import { scheduledTables } from './tables.js';
import { clientMessageIdOf } from './scheduled-id.js';
import { ScheduledRows } from './scheduled-rows.js';

/** Milliseconds after its time from which a message is not sent any more: "good morning" must not come days later. */
const longestLateness = 24 * 3_600_000;
/** Milliseconds for which a due reminder waits for its message, which is written after it. */
const reminderPatience = 60_000;
/** Milliseconds between two looks for new reminders. */
const interval = 5_000;
const pageSize = 50;

export type ScheduledJobDependencies = {
  readonly context: ChatContext;
  readonly accesses: Accesses;
  readonly messages: Pick<Messages, 'send'>;
  readonly sent: Pick<SentMessages, 'numberOf' | 'has'>;
  /** Whether it is this node's turn. Two nodes can think so for a moment. */
  readonly isMyTurn: () => boolean;
};

/**
 * Sends scheduled messages when their time has come. It marks a message as being sent, so that it can't change, sends
 * it like a client, and removes it. Any node can repeat these steps after an interruption, or run them beside another
 * node: a message that is sent again is stored once (G3).
 */
export class ScheduledJob {
  /** What `hurry` is sending. */
  private readonly sending = new Set<Promise<unknown>>();
  /** The time of the next reminder. */
  private next: Time = Infinity;
  private startTime: Time = 0;
  private hasReopened = false;
  private readonly job: Job;

  constructor(private readonly parts: ScheduledJobDependencies) {
    this.job = new Job({
      name: 'scheduled_messages',
      observer: parts.context.jobObserver,
      interval: () => Math.max(1, Math.min(interval, this.next - parts.context.now())),
      run: async () => this.run(),
      // While the store does not answer, the requests of clients report it.
      onError: () => undefined,
    });
  }

  start(): void {
    this.startTime = this.parts.context.now();
    this.job.start();
  }

  /** Finishes what is being sent. Idempotent. */
  async close(): Promise<void> {
    await Promise.all([this.job.close(), ...this.sending]);
  }

  /** Sends a message now. If that fails, its reminder remains. */
  hurry(accountId: string, id: string, { ticket }: ScheduledRecord): void {
    if (this.job.closed) return;
    const work = this.finish(accountId, id, ticket).catch(() => undefined);
    this.sending.add(work);
    void work.finally(() => this.sending.delete(work));
  }

  /** Sends what is due, in the order of the times. Returns the time of the next reminder. */
  async round(): Promise<Time> {
    const { store, now, logger } = this.parts.context;
    let hasFailed = false;
    for await (const { entries } of readPages(store, scheduledTables.timer.range(), pageSize)) {
      for (const entry of entries) {
        const time = Number(decodeKey(entry.key)[3]);
        // Everything that came due before the start has been looked at.
        if (time > this.startTime && !hasFailed) await this.endReopening();
        if (time > now() || this.job.closed) return time;
        // The message's conversation may be missing still.
        if (await importUnfinished(store)) return Infinity;
        try {
          await this.follow(entry);
        } catch (error) {
          // A problem with one message must not hold up the others.
          if (error instanceof StoreError && error.retryable) throw error;
          hasFailed = true;
          logger.warn({ err: error }, 'a scheduled message cannot be sent for the moment');
        }
      }
    }
    return Infinity;
  }

  private async run(): Promise<JobResult> {
    this.next = Infinity;
    if (!this.parts.isMyTurn()) return 'skipped';
    this.next = await this.round();
  }

  /** Keeps later starts from holding restored messages. Without a later reminder, there are none to hold. */
  private async endReopening(): Promise<void> {
    const { store } = this.parts.context;
    if (this.hasReopened || (await importUnfinished(store))) return;
    const key = scheduledTables.reopening.key();
    const { results } = await store.read([{ key }]);
    if (results[0]?.[0]) await store.commit({ reserve: true, checks: [], writes: [{ type: 'delete', key }] });
    this.hasReopened = true;
  }

  private async follow({ key, revision }: Entry): Promise<void> {
    const { store } = this.parts.context;
    const [, , , time, accountId, id, ticket] = decodeKey(key);
    const outcome = await this.finish(String(accountId), String(id), String(ticket));
    if (outcome === 'postponed') return;
    if (!outcome && confirmedTime(this.parts.context) < Number(time) + reminderPatience) return;
    // If the reminder was written again meanwhile, its message may be there now.
    const checks = [{ key, revision }];
    await store.commit({ reserve: true, checks, writes: [{ type: 'delete', key }] });
  }

  /** Returns when the message with this ticket is sent or refused; false if there is none. It is postponed if only a time in doubt makes it too late. */
  private async finish(accountId: string, id: string, ticket: string): Promise<boolean | 'postponed'> {
    const { store, now } = this.parts.context;
    return optimistically(async () => {
      const rows = await ScheduledRows.read(store, accountId, id, this.startTime);
      const { record, profile } = rows;
      if (record?.ticket !== ticket) return false;
      // The deletion of the account removes the message.
      if (record.state === 'refused' || !profile || profile.state === 'deleting') return true;
      const folded = foldUsername(profile.username);
      const refuse = async (refusal: string) => {
        const isSent = await this.isSent(accountId, folded, id, record);
        return rows.commit(isSent ? undefined : { ...record, state: 'refused', refusal });
      };
      if (rows.isInDoubt) return refuse(scheduledReasons.SCHEDULED_HELD.name);
      const caller = await this.callerOf(accountId, folded);
      if (!caller) return refuse('ACCOUNT_DISABLED');
      const latest = record.sendTime + longestLateness;
      if (now() > latest)
        return confirmedTime(this.parts.context) > latest
          ? refuse(scheduledReasons.SCHEDULED_TOO_LATE.name)
          : 'postponed';
      // The person may only have to sign in again.
      if (await isSuspended(store, accountId)) return 'postponed';
      if (record.state === 'waiting') {
        const knownSeq = record.knownSeq ?? (await this.headOf(accountId, record));
        if (knownSeq === undefined) return refuse('CONVERSATION_NOT_FOUND');
        await rows.commit({ ...record, state: 'sending', knownSeq });
        return undefined;
      }
      const refusal = await this.send(caller, id, record);
      return refusal ? refuse(refusal) : rows.commit(undefined);
    });
  }

  /** Whether an earlier attempt has sent the message, and was interrupted before it could remove it. */
  private async isSent(
    accountId: string,
    folded: string,
    id: string,
    record: ScheduledRecord,
  ): Promise<boolean> {
    const { sent } = this.parts;
    const { conversationId, knownSeq } = record;
    if (knownSeq === null) return false;
    const number = await sent.numberOf(accountId, folded, conversationId);
    return number !== undefined && sent.has(conversationId, number, clientMessageIdOf(id), knownSeq);
  }

  /** Returns the reason if the message is refused for good. Throws if it may work later. */
  private async send(caller: Caller, id: string, record: ScheduledRecord): Promise<string | undefined> {
    const { conversationId, peerId, text, replyTo, threadSeq, alsoToGroup, title, knownSeq } = record;
    try {
      await this.parts.messages.send(caller, {
        ...{ target: { conversationId }, text, replyTo, threadSeq, alsoToGroup, title },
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
    const account = (await findAccount(this.parts.context.store, folded))?.record;
    if (account?.id !== accountId) return undefined;
    return {
      ...{ accountId, sessionId: '' },
      ...(account.silenced && { silenced: true }),
      ...(account.role === 'guest' && { guest: true }),
    };
  }

  /** Number of the last message. Undefined if the person is not in the conversation, and can't begin it. */
  private async headOf(
    accountId: string,
    { conversationId, peerId }: ScheduledRecord,
  ): Promise<number | undefined> {
    const { context, accesses } = this.parts;
    const { results } = await context.store.read(await accesses.requests(accountId, conversationId));
    return accesses.decode(accountId, conversationId, results)?.head.seq ?? (peerId === '' ? undefined : 0);
  }
}
