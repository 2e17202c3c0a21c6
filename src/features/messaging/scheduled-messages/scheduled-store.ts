import type { Core } from '../../../chat/chat-host.js';
import { requireUnencrypted } from '../../../chat/context/ids.js';
import {
  maxScheduleDelay,
  maxScheduled,
  type ScheduledChange,
  type ScheduledMessage,
} from '../../../model/scheduled.js';
import { checkedTitle } from '../../../chat/commits/threads/thread-title.js';
import type { Caller, Target, Time } from '../../../chat/context/types.js';
import { afterCommit } from '../../../chat/errors/after-commit.js';
import { ChatError, knownReasons } from '../../../chat/errors/chat-error.js';
import { checkText } from '../../../chat/message-log/message-text.js';
import { callerProfile } from '../../../chat/people/account-lookup.js';
import { assertNotSilenced } from '../../../chat/people/restrictions.js';
import { tables } from '../../../chat/tables/tables.js';
import { scheduledTables, timerOf, type ScheduledRecord } from './tables.js';
import { optimistically } from '../../../chat/store-access/optimistic.js';
import { readRow, readRows } from '../../../chat/store-access/read-rows.js';
import { scheduledReasons } from './reasons.js';
import { isScheduledId } from './scheduled-id.js';
import type { ScheduledJob } from './scheduled-job.js';
import { ScheduledRows } from './scheduled-rows.js';

/** Milliseconds within which messages count as scheduled for the same time. */
const sameTime = 500;

export type ScheduleRequest = Pick<ScheduledMessage, 'id' | 'text'> &
  Partial<Pick<ScheduledMessage, 'replyTo' | 'threadSeq' | 'alsoToGroup' | 'title'>> & {
    readonly target: Target | undefined;
    readonly sendTime: Time | undefined;
  };

/**
 * Keeps the messages that people want to have sent later (ScheduledService in scheduled.proto). A message is in its
 * user's partition, and its timer in the service's, where `ScheduledJob` finds it.
 */
export class ScheduledStore {
  constructor(
    private readonly core: Pick<Core, 'context' | 'directs' | 'accesses'>,
    private readonly job: Pick<ScheduledJob, 'timers' | 'hurry'>,
  ) {}

  async schedule(caller: Caller, request: ScheduleRequest): Promise<ScheduledMessage> {
    const { id, text, sendTime = 0, replyTo = 0, threadSeq = 0, alsoToGroup = false } = request;
    assertNotSilenced(caller);
    checkText(text);
    const title = request.title ? checkedTitle(request.title) : '';
    const { conversationId, peerId = '' } = await this.core.directs.resolve(caller, request.target);
    requireUnencrypted(conversationId);
    if (peerId === '') await this.core.accesses.requireWritable(caller, conversationId);
    const content = { conversationId, peerId, text, sendTime, replyTo, threadSeq, alsoToGroup, title };
    const record = await optimistically(async () => {
      const rows = await this.rowsOf(caller, id);
      if (rows.record) {
        // The first call may have ended before its last commit.
        await this.job.timers.set(...timerOf(caller.accountId, id, rows.record));
        return rows.record;
      }
      // This also refuses a repetition that comes after the message was sent.
      this.checkTime(sendTime);
      if (rows.count >= maxScheduled) throw new ChatError(scheduledReasons.SCHEDULED_TOO_MANY);
      return this.replace(caller, id, rows, {
        ...content,
        sendTime: await this.lastAt(caller, sendTime),
        knownSeq: null,
      });
    });
    return afterCommit(async () => this.show(id, record));
  }

  async update(caller: Caller, id: string, change: ScheduledChange): Promise<ScheduledMessage> {
    assertNotSilenced(caller);
    if (change.text !== undefined) checkText(change.text);
    const isNow = change.sendTime === 'now';
    const record = await optimistically(async () => {
      const rows = await this.rowsOf(caller, id);
      const before = rows.record;
      if (!before) throw new ChatError(scheduledReasons.SCHEDULED_NOT_FOUND);
      if (before.state === 'sending') throw new ChatError(scheduledReasons.SCHEDULED_SENDING);
      const { text = before.text, sendTime: wanted = before.sendTime } = change;
      if (wanted !== 'now') this.checkTime(wanted);
      let sendTime = wanted === 'now' ? this.core.context.now() : wanted;
      if (!isNow && sendTime !== before.sendTime) sendTime = await this.lastAt(caller, sendTime);
      return this.replace(caller, id, rows, { ...before, text, sendTime });
    });
    if (isNow) this.job.hurry(caller.accountId, id, record);
    return afterCommit(async () => this.show(id, record));
  }

  /** False if there is no such message. */
  async cancel(caller: Caller, id: string): Promise<boolean> {
    return optimistically(async () => {
      const rows = await this.rowsOf(caller, id);
      if (!rows.record) return false;
      if (rows.record.state === 'sending') throw new ChatError(scheduledReasons.SCHEDULED_SENDING);
      if (!(await rows.write(undefined))) return undefined;
      await this.job.timers.cancel(...timerOf(caller.accountId, id, rows.record));
      return true;
    });
  }

  /** The earliest first. */
  async list({ accountId }: Caller): Promise<readonly ScheduledMessage[]> {
    await callerProfile(this.core.context.store, accountId);
    const rows = await readRows(this.core.context.store, scheduledTables.message.range(accountId));
    const all = await Promise.all(rows.map(async ({ parts: [, id], record }) => this.show(id, record)));
    return all.sort((a, b) => a.sendTime - b.sendTime);
  }

  /** A millisecond after the person's other messages for this time, so that they are sent in order. */
  private async lastAt({ accountId }: Caller, time: Time): Promise<Time> {
    const rows = await readRows(this.core.context.store, scheduledTables.message.range(accountId));
    const times = rows.map(({ record }) => record.sendTime + 1);
    return Math.max(time, ...times.filter((one) => one <= time + sameTime));
  }

  /**
   * The timer is written before the message, so that no interruption leaves a message without one. It is written
   * again afterwards, because after a long delay it may have been removed in between.
   */
  private async replace(
    caller: Caller,
    id: string,
    rows: ScheduledRows,
    content: Omit<ScheduledRecord, 'state' | 'refusal' | 'ticket'>,
  ): Promise<ScheduledRecord | undefined> {
    const ticket = Buffer.from(this.core.context.random(9)).toString('base64url');
    const record = { ...content, state: 'waiting', refusal: '', ticket } as const;
    const { timers } = this.job;
    const timer = timerOf(caller.accountId, id, record);
    await timers.set(...timer);
    if (!(await rows.write(record))) {
      await timers.cancel(...timer);
      return undefined;
    }
    await afterCommit(async () => timers.set(...timer));
    if (rows.record) await timers.cancel(...timerOf(caller.accountId, id, rows.record));
    return record;
  }

  private async rowsOf({ accountId }: Caller, id: string): Promise<ScheduledRows> {
    if (!isScheduledId(id)) throw new ChatError(scheduledReasons.SCHEDULED_ID_INVALID);
    const rows = await ScheduledRows.read(this.core.context.store, accountId, id);
    if (rows.profile?.state !== 'active') throw new ChatError('SESSION_ENDED');
    return rows;
  }

  private checkTime(time: Time): void {
    const delay = time - this.core.context.now();
    if (!(delay > 0 && delay <= maxScheduleDelay)) throw new ChatError('SCHEDULED_TIME_INVALID');
  }

  private async show(id: string, record: ScheduledRecord): Promise<ScheduledMessage> {
    const { conversationId, peerId, text, sendTime, replyTo, threadSeq, alsoToGroup, title, state } = record;
    const peer =
      peerId === '' ? undefined : await readRow(this.core.context.store, tables.profile.at(peerId));
    // A newer node may have stored a reason that this one does not know.
    const error = state === 'refused' && new ChatError(knownReasons.get(record.refusal) ?? 'INTERNAL');
    return {
      id,
      conversationId,
      text,
      sendTime,
      replyTo,
      threadSeq,
      alsoToGroup,
      title,
      username: peer?.record.username ?? '',
      sending: state === 'sending',
      ...(error && { refusal: { reason: error.reason, message: error.message } }),
    };
  }
}
