import type { Core } from '../../chat/chat-host.js';
import { confirmedTime } from '../../chat/context/confirmed-time.js';
import { checkConversationId } from '../../chat/context/ids.js';
import type { Caller, Time } from '../../chat/context/types.js';
import { afterCommit } from '../../chat/errors/after-commit.js';
import { ChatError } from '../../chat/errors/chat-error.js';
import { requireMessage } from '../../chat/message-views/require-message.js';
import { callerProfile, transactAs } from '../../chat/people/account-lookup.js';
import { readRows } from '../../chat/store-access/read-rows.js';
import { requireSchema } from '../../chat/store-access/schema.js';
import { transact } from '../../chat/store-access/transaction.js';
import { tables } from '../../chat/tables/tables.js';
import { DurableTimers } from '../../chat/tasks/durable-timers.js';
import type { TimerOutcome } from '../../chat/tasks/durable-timers.js';
import { maxReminders } from '../../model/reminder.js';
import type { Reminder, ReminderRequest, ReminderTarget } from '../../model/reminder.js';
import { maxScheduleDelay } from '../../model/scheduled.js';
import { reminderReasons } from './reasons.js';
import type { ReminderPush } from './reminder-push.js';
import { reminderTables } from './tables.js';
import type { ReminderRecord } from './tables.js';

/** Milliseconds after a reminder's time until which a failed push is retried. */
const pushTimeout = 3_600_000;

const { reminder, head, timer } = reminderTables;

/** Reminders about messages. When its timer fires, a reminder is marked as due and pushed. Devices drop repeated pushes. */
export class Reminders {
  readonly timers: DurableTimers<Parameters<typeof timer.key>>;

  constructor(
    private readonly core: Pick<Core, 'context' | 'views' | 'isMyTurn'>,
    private readonly push: ReminderPush | undefined,
  ) {
    const fire = this.fire.bind(this);
    this.timers = new DurableTimers({ ...core, name: 'reminders', table: timer, fire });
  }

  async set({ accountId }: Caller, { conversationId, seq, remindTime }: ReminderRequest): Promise<void> {
    const { store, now } = this.core.context;
    const record = { conversationId, seq, remindTime, due: false };
    checkConversationId(conversationId);
    await requireSchema(store, reminder.sinceSchema);
    await requireMessage(store, this.core.views, accountId, record);
    const delay = remindTime - now();
    if (!(delay > 0 && delay <= maxScheduleDelay)) throw new ChatError('SCHEDULED_TIME_INVALID');
    const place = reminder.at(accountId, conversationId, seq);
    const setTimer = async () => this.timers.set(remindTime, accountId, conversationId, seq);
    await transactAs(store, accountId, async (tx) => {
      const [existing, all] = await tx.read([place, reminder.range(accountId), head.at(accountId)]);
      if (!existing && all.length >= maxReminders) throw new ChatError(reminderReasons.REMINDERS_TOO_MANY);
      await setTimer();
      tx.put(place, record);
      tx.put(head.at(accountId), {});
    });
    // After a long delay, a round may have deleted the timer in between.
    await afterCommit(setTimer);
  }

  /** False if there is no such reminder. */
  async remove({ accountId }: Caller, { conversationId, seq }: ReminderTarget): Promise<boolean> {
    checkConversationId(conversationId);
    return transactAs(this.core.context.store, accountId, async (tx) => {
      const row = await tx.readRow(reminder.at(accountId, conversationId, seq));
      if (!row) return false;
      tx.delete(row);
      tx.put(head.at(accountId), {});
      tx.useReserve();
      return true;
    });
  }

  /** The earliest first. */
  async list({ accountId }: Caller): Promise<readonly Reminder[]> {
    const { store } = this.core.context;
    await callerProfile(store, accountId);
    const rows = await readRows(store, reminder.range(accountId));
    const all = await Promise.all(rows.map(async ({ record }) => this.withMessage(accountId, record)));
    return all.sort((a, b) => a.remindTime - b.remindTime);
  }

  private async fire(
    time: Time,
    accountId: string,
    conversationId: string,
    seq: number,
  ): Promise<TimerOutcome> {
    const { context } = this.core;
    const due = { conversationId, seq, remindTime: time, due: true };
    const exists = await transact(context.store, async (tx) => {
      const [profile, row] = await tx.read([
        tables.profile.at(accountId),
        reminder.at(accountId, conversationId, seq),
      ]);
      if (!profile || profile.record.state === 'deleting' || row?.record.remindTime !== time) return false;
      if (row.record.due) return true;
      tx.put(row, due);
      tx.put(head.at(accountId), {});
      tx.useReserve();
      return true;
    });
    if (!exists) return 'missing';
    const isPushed = !this.push || (await this.push.send(accountId, await this.withMessage(accountId, due)));
    return isPushed || confirmedTime(context) >= time + pushTimeout ? 'done' : 'later';
  }

  private async withMessage(accountId: string, record: ReminderRecord): Promise<Reminder> {
    const [message] = (await this.core.views.read(accountId, record.conversationId, [record.seq])) ?? [];
    return { ...record, ...(message && { message }) };
  }
}
