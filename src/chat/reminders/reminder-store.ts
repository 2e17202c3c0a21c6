import { maxReminders } from '../../model/reminder.js';
import type { Reminder, ReminderRequest, ReminderTarget } from '../../model/reminder.js';
import { maxScheduleDelay } from '../../model/scheduled.js';
import type { Write } from '../../storage/kv/store.js';
import type { ChatContext } from '../context/chat-context.js';
import { checkConversationId } from '../context/ids.js';
import type { Caller } from '../context/types.js';
import { afterCommit } from '../errors/after-commit.js';
import { ChatError } from '../errors/chat-error.js';
import type { MessageViews } from '../message-views/message-views.js';
import { requireMessage } from '../message-views/require-message.js';
import { callerProfile, profileCheck } from '../people/account-lookup.js';
import { records } from '../records/records.js';
import type { ReminderRecord } from '../records/reminder-records.js';
import { applied, optimistically, readRecord, storedRecord } from '../store-access/optimistic.js';
import { firstSchemaWith, requireSchema } from '../store-access/schema.js';
import { keys } from '../store-keys/keys.js';
import { reminderKeys } from '../store-keys/reminder-keys.js';

/**
 * Reminders about messages. A reminder is in its user's partition, and its timer in the service's, where `ReminderJob`
 * finds it. Only the job deletes timers: a request that did could delete the timer of a concurrent one.
 */
export class ReminderStore {
  constructor(
    private readonly context: ChatContext,
    private readonly views: MessageViews,
  ) {}

  async set({ accountId }: Caller, { conversationId, seq, remindTime }: ReminderRequest): Promise<void> {
    const { store, now } = this.context;
    const record = { conversationId, seq, remindTime, due: false };
    checkConversationId(conversationId);
    await requireSchema(store, firstSchemaWith.reminders);
    await requireMessage(store, this.views, accountId, record);
    const delay = remindTime - now();
    if (!(delay > 0 && delay <= maxScheduleDelay)) throw new ChatError('SCHEDULED_TIME_INVALID');
    const [key, headKey] = [reminderKeys.reminder(accountId, record), reminderKeys.head(accountId)];
    await optimistically(async () => {
      const profile = await callerProfile(store, accountId);
      const { results } = await store.read([{ key }, { key: headKey }, reminderKeys.all(accountId)]);
      const [[existing] = [], [head] = [], all = []] = results;
      if (!existing && all.length >= maxReminders) throw new ChatError('REMINDERS_TOO_MANY');
      // The timer comes first, so that no interruption leaves a reminder without one.
      await this.putTimer(accountId, record);
      const checks = [profileCheck(accountId, profile), { key: headKey, revision: head?.revision ?? null }];
      return applied(await store.commit({ checks, writes: writesOf(accountId, record) }));
    });
    // After a long delay, the job may have deleted the timer in between.
    await afterCommit(async () => this.putTimer(accountId, record));
  }

  /** False if there is no such reminder. */
  async remove({ accountId }: Caller, target: ReminderTarget): Promise<boolean> {
    const { store } = this.context;
    checkConversationId(target.conversationId);
    const key = reminderKeys.reminder(accountId, target);
    return optimistically(async () => {
      const profile = await callerProfile(store, accountId);
      if (!(await readRecord(store, key, records.messageReminder))) return false;
      const writes: Write[] = [{ type: 'delete', key }, headWrite(accountId)];
      return applied(
        await store.commit({ reserve: true, checks: [profileCheck(accountId, profile)], writes }),
      );
    });
  }

  /** The earliest first. */
  async list({ accountId }: Caller): Promise<readonly Reminder[]> {
    const { store } = this.context;
    await callerProfile(store, accountId);
    const [entries = []] = (await store.read([reminderKeys.all(accountId)])).results;
    const all = await Promise.all(
      entries.map(async ({ value }) => this.withMessage(accountId, records.messageReminder.decode(value))),
    );
    return all.sort((a, b) => a.remindTime - b.remindTime);
  }

  /** Idempotent. Undefined if the timer has no reminder. */
  async markDue(accountId: string, timer: ReminderRequest): Promise<Reminder | undefined> {
    const { store } = this.context;
    const wanted = [keys.profile(accountId), reminderKeys.reminder(accountId, timer)];
    const due = { ...timer, due: true };
    const exists = await optimistically(async () => {
      const { results } = await store.read(wanted.map((key) => ({ key })));
      const profile = storedRecord(results[0]?.[0], records.profile)?.record;
      const reminder = storedRecord(results[1]?.[0], records.messageReminder)?.record;
      if (!profile || profile.state === 'deleting' || reminder?.remindTime !== timer.remindTime) return false;
      const checks = wanted.map((key, i) => ({ key, revision: results[i]?.[0]?.revision ?? null }));
      return (
        reminder.due ||
        applied(await store.commit({ reserve: true, checks, writes: writesOf(accountId, due) }))
      );
    });
    return exists ? this.withMessage(accountId, due) : undefined;
  }

  private async withMessage(accountId: string, record: ReminderRecord): Promise<Reminder> {
    const [message] = (await this.views.read(accountId, record.conversationId, [record.seq])) ?? [];
    return { ...record, ...(message && { message }) };
  }

  private async putTimer(accountId: string, record: ReminderRecord): Promise<void> {
    const key = reminderKeys.timer(accountId, record);
    await this.context.store.commit({
      checks: [],
      writes: [{ type: 'put', key, value: records.reminderTimer.encode({}) }],
    });
  }
}

function writesOf(accountId: string, record: ReminderRecord): Write[] {
  const key = reminderKeys.reminder(accountId, record);
  return [{ type: 'put', key, value: records.messageReminder.encode(record) }, headWrite(accountId)];
}

function headWrite(accountId: string): Write {
  return { type: 'put', key: reminderKeys.head(accountId), value: records.reminderHead.encode({}) };
}
