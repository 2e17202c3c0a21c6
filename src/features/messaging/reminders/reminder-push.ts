import type { PushPayload } from '../../../model/push-payload.js';
import { reminderTag, type AnyReminder } from '../../../model/reminder.js';
import type { Core } from '../../../chat/chat-host.js';
import { isSuspended } from '../../../chat/service/suspension.js';
import { groupTitle } from '../notifications/content/group-title.js';
import { senderName } from '../notifications/content/sender-name.js';
import type { Dispatch } from '../notifications/outbox/dispatch.js';
import { pushContent } from '../notifications/push/push-content.js';
import { pushThread } from '../notifications/push/push-thread.js';

type Origin = Pick<NonNullable<PushPayload['reminder']>, 'sender' | 'group'>;

/** Seconds for which a push service keeps a reminder. */
const lifetime = 24 * 3_600;

/** Pushes a due reminder to a person's devices. The person has chosen the time, so muting does not apply. */
export class ReminderPush {
  constructor(private readonly core: Pick<Core, 'context' | 'profiles'>) {}

  async send(dispatch: Dispatch, accountId: string, reminder: AnyReminder): Promise<void> {
    if (await isSuspended(this.core.context.store, accountId)) return;
    const origin = await this.originOf(reminder);
    await dispatch.push(
      { accountIds: [accountId] },
      { lifetime, payload: ({ withText }) => payloadOf(reminder, origin, withText) },
    );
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
  const heading = { id: reminderTag(reminder), seq: reminder.remindTime };
  if ('id' in reminder) return { ...heading, textReminder: true, ...(withText && { text: reminder.text }) };
  const { conversationId, seq, message } = reminder;
  return {
    ...heading,
    reminder: { conversationId, seq, ...origin },
    ...(message && pushThread(message)),
    ...(message && !message.deleted && pushContent(message, withText)),
  };
}
