import { timestampFromMs } from '@bufbuild/protobuf/wkt';
import { createClient } from '@connectrpc/connect';
import type { CallOptions, Client } from '@connectrpc/connect';
import { ReminderService } from '../../api/holdfast/v1/reminder_pb.js';
import type { Reminder, ReminderRequest, ReminderTarget } from '../../model/reminder.js';
import { decodeTime } from '../codec/decode-time.js';
import { decodeMessage } from '../codec/decode.js';
import type { ExtensibleClient, Failover, RequestOptions } from '../transport/failover.js';

export { reminderTag } from '../../model/reminder.js';
export type { Reminder, ReminderRequest, ReminderTarget } from '../../model/reminder.js';

/** Reminders about messages. The event `remindersChanged` tells of changes. Methods throw as those of `ChatClient`. */
export class ReminderClient {
  /** Private at run time too, because it contains the token. */
  readonly #failover: Failover;

  private constructor(failover: Failover) {
    this.#failover = failover;
  }

  static of(client: ExtensibleClient): ReminderClient {
    return client.extend((failover) => new ReminderClient(failover));
  }

  /** Replaces an earlier reminder about the same message. */
  async set(
    { conversationId, seq, remindTime }: ReminderRequest,
    options: RequestOptions = {},
  ): Promise<void> {
    const request = { conversationId, seq: BigInt(seq), remindTime: timestampFromMs(Math.round(remindTime)) };
    await this.repeat((service, call) => service.setReminder(request, call), options);
  }

  /** The earliest first. */
  async list(options: RequestOptions = {}): Promise<readonly Reminder[]> {
    const { reminders } = await this.repeat((service, call) => service.listReminders({}, call), options);
    return reminders.map(({ conversationId, seq, remindTime, due, message }) => ({
      conversationId,
      seq: Number(seq),
      remindTime: decodeTime(remindTime),
      due,
      ...(message && { message: decodeMessage(message) }),
    }));
  }

  /** Cancels a reminder, or marks it as done. False if there is none. */
  async remove({ conversationId, seq }: ReminderTarget, options: RequestOptions = {}): Promise<boolean> {
    const request = { conversationId, seq: BigInt(seq) };
    return (await this.repeat((service, call) => service.removeReminder(request, call), options)).removed;
  }

  private async repeat<T>(
    request: (service: Client<typeof ReminderService>, call: CallOptions) => Promise<T>,
    options: RequestOptions,
  ): Promise<T> {
    return this.#failover.repeat(
      ({ transport }, call) => request(createClient(ReminderService, transport), call),
      options,
    );
  }
}
