import type { PushPayload } from '../../../model/push-payload.js';
import { reminderTag } from '../../../model/reminder.js';
import type { AnyReminder } from '../../../model/reminder.js';
import { lruCache } from '../../../chat/concurrency/lru-cache.js';
import type { Core } from '../../../chat/chat-host.js';
import { isSuspended } from '../../../chat/service/suspension.js';
import { groupTitle } from '../notifications/content/group-title.js';
import { senderName } from '../notifications/content/sender-name.js';
import type { DevicePush } from '../notifications/push/device-push.js';
import { pushContent } from '../notifications/push/push-content.js';
import { pushThread } from '../notifications/push/push-thread.js';

type Origin = Pick<NonNullable<PushPayload['reminder']>, 'sender' | 'group'>;

/** Seconds for which a push service keeps a reminder. */
const lifetime = 24 * 3_600;

/** Pushes a due reminder to a person's devices. The person has chosen the time, so muting and quiet hours do not apply. */
export class ReminderPush {
  /** Keeps the retries for one device from reaching the others. */
  private readonly sent = lruCache<string, string>(10_000);

  constructor(
    private readonly core: Pick<Core, 'context' | 'profiles'>,
    private readonly push: DevicePush,
  ) {}

  /** False if a device has to be tried again. */
  async send(accountId: string, reminder: AnyReminder): Promise<boolean> {
    const devices = await this.push.devices(accountId);
    if (devices.length === 0 || (await isSuspended(this.core.context.store, accountId))) return true;
    const origin = await this.originOf(reminder);
    const outcomes = await Promise.all(
      devices.map(async (to) => {
        const id = `${to.sessionId} ${reminderTag(reminder)} ${reminder.remindTime}`;
        if (this.sent.get(id) !== undefined) return true;
        const outcome = await this.push.send(to, payloadOf(reminder, origin, to.withText), {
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

  /** Who has written the message, and in which group. Nothing if the person can no longer read it. */
  private async originOf(reminder: AnyReminder): Promise<Origin> {
    if ('id' in reminder || !reminder.message || reminder.message.deleted) return {};
    const { conversationId: id, message } = reminder;
    const group = await groupTitle(this.core.context.store, id);
    return {
      ...(!message.senderDeleted && { sender: await senderName(this.core.profiles, message) }),
      ...(group !== undefined && { group }),
    };
  }
}

function payloadOf(reminder: AnyReminder, origin: Origin, withText: boolean): PushPayload {
  // Older workers show `sender` as the title.
  const heading = { id: reminderTag(reminder), seq: reminder.remindTime, sender: 'Reminder' };
  if ('id' in reminder) {
    // Workers of 0.4.0 would take the tag for a conversation's id. An empty one makes them open the start page.
    const nowhere = { conversationId: '', seq: 0 };
    return { ...heading, textReminder: true, reminder: nowhere, ...(withText && { text: reminder.text }) };
  }
  const { conversationId, seq, message } = reminder;
  return {
    ...heading,
    reminder: { conversationId, seq, ...origin },
    ...(message && pushThread(message)),
    ...(message && !message.deleted && pushContent(message, withText)),
  };
}
