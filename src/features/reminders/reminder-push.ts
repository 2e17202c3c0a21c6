import type { PushPayload } from '../../model/push-payload.js';
import { reminderTag } from '../../model/reminder.js';
import type { Reminder } from '../../model/reminder.js';
import { lruCache } from '../../chat/concurrency/lru-cache.js';
import type { ChatContext } from '../../chat/context/chat-context.js';
import { isSuspended } from '../../chat/service/suspension.js';
import type { DevicePush } from '../notifications/push/device-push.js';
import { pushContent } from '../notifications/push/push-content.js';

/** Seconds for which a push service keeps a reminder. */
const lifetime = 24 * 3_600;

/** Pushes a due reminder to a person's devices. The person has chosen the time, so muting and quiet hours do not apply. */
export class ReminderPush {
  /** Keeps the retries for one device from reaching the others. */
  private readonly sent = lruCache<string, string>(10_000);

  constructor(
    private readonly context: ChatContext,
    private readonly push: DevicePush,
  ) {}

  /** False if a device has to be tried again. */
  async send(accountId: string, reminder: Reminder): Promise<boolean> {
    const devices = await this.push.devices(accountId);
    if (devices.length === 0 || (await isSuspended(this.context.store, accountId))) return true;
    const outcomes = await Promise.all(
      devices.map(async (to) => {
        const id = `${to.sessionId} ${reminderTag(reminder)} ${reminder.remindTime}`;
        if (this.sent.get(id) !== undefined) return true;
        const outcome = await this.push.send(to, payloadOf(reminder, to.withText), {
          urgent: true,
          lifetime,
        });
        if (typeof outcome === 'number') return false;
        this.sent.set(id, outcome);
        return true;
      }),
    );
    return outcomes.every(Boolean);
  }
}

function payloadOf(reminder: Reminder, withText: boolean): PushPayload {
  const { conversationId, seq, remindTime, message } = reminder;
  return {
    id: reminderTag(reminder),
    seq: remindTime,
    reminder: { conversationId, seq },
    ...(message?.threadSeq !== undefined && { thread: message.threadSeq }),
    // Workers of 0.3 show this as the title.
    sender: 'Reminder',
    ...(message && !message.deleted && pushContent(message, withText)),
  };
}
