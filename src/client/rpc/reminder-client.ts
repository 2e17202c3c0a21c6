import { ListRemindersResponseSchema, ReminderService } from '../../api/holdfast/v1/reminder_pb.js';
import type {
  AnyReminder,
  AnyReminderTarget,
  Reminder,
  ReminderRequest,
  TextReminderRequest,
} from '../../model/reminder.js';
import { decodePlain } from '../../wire/decode-plain.js';
import { decodeOptionalMessage } from '../codec/decode.js';
import type { ExtensibleClient, RequestOptions } from '../transport/failover.js';
import { ServiceClient } from './service-client.js';

export { maxReminderText, reminderTag } from '../../model/reminder.js';
export type {
  AnyReminder,
  Reminder,
  ReminderRequest,
  ReminderTarget,
  TextReminder,
  TextReminderRequest,
} from '../../model/reminder.js';

const rpc = ReminderService.method;

/** The user's reminders. The event `remindersChanged` tells of changes. Methods throw as those of `ChatClient`. */
export class ReminderClient extends ServiceClient {
  static of(client: ExtensibleClient): ReminderClient {
    return client.extend((failover) => new ReminderClient(failover));
  }

  /** Replaces an earlier reminder about the same message. */
  async set(request: ReminderRequest, options: RequestOptions = {}): Promise<void> {
    await this.repeat(rpc.setReminder, request, options);
  }

  /** Sets a reminder that has its own text instead of a message. Replaces one with the same id. */
  async setText(request: TextReminderRequest, options: RequestOptions = {}): Promise<void> {
    await this.repeat(rpc.setTextReminder, request, options);
  }

  /** The reminders about messages, the earliest first. */
  async list(options: RequestOptions = {}): Promise<readonly Reminder[]> {
    return (await this.listAll(options)).filter((one) => 'seq' in one);
  }

  /** Also those with their own text. */
  async listAll(options: RequestOptions = {}): Promise<readonly AnyReminder[]> {
    const { reminders, textReminders } = decodePlain(
      ListRemindersResponseSchema,
      await this.repeat(rpc.listReminders, {}, options),
      { reminders: { remindTime: 0, message: decodeOptionalMessage }, textReminders: { remindTime: 0 } },
    );
    return [...reminders, ...textReminders].sort((a, b) => a.remindTime - b.remindTime);
  }

  /** Cancels a reminder, or marks it as done. False if there is none. */
  async remove(target: AnyReminderTarget, options: RequestOptions = {}): Promise<boolean> {
    return (await this.repeat(rpc.removeReminder, target, options)).removed;
  }
}
