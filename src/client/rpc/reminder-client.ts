import { ReminderService } from '../../api/holdfast/v1/reminder_pb.js';
import type { Reminder, ReminderRequest, ReminderTarget } from '../../model/reminder.js';
import { decodeMessage } from '../codec/decode.js';
import { pick } from '../codec/pick.js';
import type { ExtensibleClient, RequestOptions } from '../transport/failover.js';
import { ServiceClient } from './service-client.js';

export { reminderTag } from '../../model/reminder.js';
export type { Reminder, ReminderRequest, ReminderTarget } from '../../model/reminder.js';

const rpc = ReminderService.method;

/** Reminders about messages. The event `remindersChanged` tells of changes. Methods throw as those of `ChatClient`. */
export class ReminderClient extends ServiceClient {
  static of(client: ExtensibleClient): ReminderClient {
    return client.extend((failover) => new ReminderClient(failover));
  }

  /** Replaces an earlier reminder about the same message. */
  async set(request: ReminderRequest, options: RequestOptions = {}): Promise<void> {
    await this.repeat(rpc.setReminder, request, options);
  }

  /** The earliest first. */
  async list(options: RequestOptions = {}): Promise<readonly Reminder[]> {
    const { reminders } = await this.repeat(rpc.listReminders, {}, options);
    return reminders.map((reminder) => ({
      ...pick(reminder, 'conversationId', 'seq', 'remindTime', 'due'),
      ...(reminder.message && { message: decodeMessage(reminder.message) }),
    }));
  }

  /** Cancels a reminder, or marks it as done. False if there is none. */
  async remove(target: ReminderTarget, options: RequestOptions = {}): Promise<boolean> {
    return (await this.repeat(rpc.removeReminder, target, options)).removed;
  }
}
