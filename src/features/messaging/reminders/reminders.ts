import type { Core } from '../../../chat/chat-host.js';
import { checkConversationId } from '../../../chat/context/ids.js';
import type { Caller, Time } from '../../../chat/context/types.js';
import { afterCommit } from '../../../chat/errors/after-commit.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import { requireMessage } from '../../../chat/message-views/require-message.js';
import { callerProfile, transactAs } from '../../../chat/people/account-lookup.js';
import { readRows } from '../../../chat/store-access/read-rows.js';
import { transact } from '../../../chat/store-access/transaction.js';
import type { RowRef } from '../../../chat/tables/table.js';
import { tables } from '../../../chat/tables/tables.js';
import { DurableTimers, type TimerOutcome } from '../../../chat/tasks/durable-timers.js';
import { clientIdPattern } from '../../../model/limits.js';
import {
  isReminderText,
  maxReminders,
  type AnyReminderTarget,
  type Reminder,
  type ReminderRequest,
  type TextReminder,
  type TextReminderRequest,
} from '../../../model/reminder.js';
import { maxScheduleDelay } from '../../../model/scheduled.js';
import type { KeyPart } from '../../../storage/kv/key-codec.js';
import type { Dispatch } from '../notifications/outbox/dispatch.js';
import type { Outbox } from '../notifications/outbox/outbox.js';
import { reminderReasons } from './reasons.js';
import { ReminderPush } from './reminder-push.js';
import { reminderTables, type ReminderRecord } from './tables.js';

const { reminder, textReminder, head, timer } = reminderTables;

type TimerKey = Parameters<typeof timer.key>;

type Dependencies = Pick<Core, 'context' | 'views' | 'profiles' | 'isMyTurn'> & { readonly outbox: Outbox };

/** Reminders about messages, and reminders with their own text. When its timer fires, a reminder is marked as due and pushed. Devices drop repeated pushes. */
export class Reminders {
  readonly timers: DurableTimers<TimerKey>;
  private readonly push: ReminderPush;

  constructor(private readonly core: Dependencies) {
    this.push = new ReminderPush(core);
    const fire = this.fire.bind(this);
    this.timers = new DurableTimers({ ...core, name: 'reminders', table: timer, fire });
  }

  async set({ accountId }: Caller, { conversationId, seq, remindTime }: ReminderRequest): Promise<void> {
    const { store } = this.core.context;
    const record = { conversationId, seq, remindTime, due: false };
    checkConversationId(conversationId);
    await requireMessage(store, this.core.views, accountId, record);
    await this.put(reminder.at(accountId, conversationId, seq), record, [
      remindTime,
      accountId,
      conversationId,
      seq,
    ]);
  }

  async setText({ accountId }: Caller, { id, text, remindTime }: TextReminderRequest): Promise<void> {
    if (!clientIdPattern.test(id) || !isReminderText(text))
      throw new ChatError(reminderReasons.REMINDER_INVALID);
    await this.put(textReminder.at(accountId, id), { id, text, remindTime, due: false }, [
      remindTime,
      accountId,
      id,
      0,
    ]);
  }

  /** False if there is no such reminder. */
  async remove({ accountId }: Caller, target: AnyReminderTarget): Promise<boolean> {
    if (!('id' in target)) checkConversationId(target.conversationId);
    else if (!clientIdPattern.test(target.id)) return false;
    return transactAs(this.core.context.store, accountId, async (tx) => {
      const row = await ('id' in target
        ? tx.readRow(textReminder.at(accountId, target.id))
        : tx.readRow(reminder.at(accountId, target.conversationId, target.seq)));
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

  /** The earliest first. */
  async listTexts({ accountId }: Caller): Promise<readonly TextReminder[]> {
    const rows = await readRows(this.core.context.store, textReminder.range(accountId));
    return rows.map(({ record }) => record).sort((a, b) => a.remindTime - b.remindTime);
  }

  private async put<K extends KeyPart[], T>(
    place: RowRef<K, T>,
    record: T,
    timerKey: TimerKey,
  ): Promise<void> {
    const { store, now } = this.core.context;
    const [remindTime, accountId] = timerKey;
    const delay = remindTime - now();
    if (!(delay > 0 && delay <= maxScheduleDelay)) throw new ChatError('SCHEDULED_TIME_INVALID');
    const setTimer = async () => this.timers.set(...timerKey);
    await transactAs(store, accountId, async (tx) => {
      const [existing, ofMessages, ofTexts] = await tx.read([
        place,
        reminder.range(accountId),
        textReminder.range(accountId),
        head.at(accountId),
      ]);
      if (!existing && ofMessages.length + ofTexts.length >= maxReminders)
        throw new ChatError(reminderReasons.REMINDERS_TOO_MANY);
      await setTimer();
      // A text that is replaced must not stay on the disk.
      tx.put(place, record, { erase: timerKey[3] === 0 && !!existing });
      tx.put(head.at(accountId), {});
    });
    // After a long delay, a round may have deleted the timer in between.
    await afterCommit(setTimer);
  }

  private async fire(...timerKey: TimerKey): Promise<TimerOutcome> {
    const [time, accountId, id, seq] = timerKey;
    const markDue = async () =>
      seq === 0
        ? this.markDue(accountId, textReminder.at(accountId, id), time)
        : this.markDue(accountId, reminder.at(accountId, id, seq), time);
    const send = async (dispatch: Dispatch): Promise<void> => {
      const due = await markDue();
      if (due)
        await this.push.send(dispatch, accountId, 'id' in due ? due : await this.withMessage(accountId, due));
    };
    if (!(await markDue())) return 'missing';
    return async (onEnd) =>
      this.core.outbox.add({ kind: 'reminder', id: `reminder ${timerKey.join(' ')}`, time, send, onEnd });
  }

  /** Undefined if the reminder was removed, or has another time. */
  private async markDue<K extends KeyPart[], T extends Pick<Reminder, 'remindTime' | 'due'>>(
    accountId: string,
    place: RowRef<K, T>,
    time: Time,
  ): Promise<T | undefined> {
    return transact(this.core.context.store, async (tx) => {
      const [profile, row] = await tx.read([tables.profile.at(accountId), place]);
      if (!profile || profile.record.state === 'deleting' || row?.record.remindTime !== time)
        return undefined;
      const due = { ...row.record, due: true };
      if (row.record.due) return due;
      tx.put(place, due);
      tx.put(head.at(accountId), {});
      tx.useReserve();
      return due;
    });
  }

  private async withMessage(accountId: string, record: ReminderRecord): Promise<Reminder> {
    const [message] = (await this.core.views.read(accountId, record.conversationId, [record.seq])) ?? [];
    return { ...record, ...(message && { message }) };
  }
}
