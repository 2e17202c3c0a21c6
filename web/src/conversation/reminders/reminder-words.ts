import type { AnyReminder } from '../../../../src/client/rpc/reminder-client.js';
import { isEncryptedDirect } from '../../../../src/model/content/encryption.js';
import { t } from '../../i18n/translate.js';
import { channelName } from '../../model/conversations/channel-name.js';
import { previewOf } from '../../model/messages/preview.js';
import type { OpenSession } from '../../session/app.js';
import { isolated } from '../../ui/text/bidi-isolate.js';

/** `origin`: who has written the message, and where. Empty if there is no message to show. */
export type ReminderWords = { readonly origin: string; readonly text: string };

export function wordsOf(reminder: AnyReminder, { model, saved }: OpenSession): ReminderWords {
  if ('id' in reminder) return { origin: '', text: reminder.text };
  const { message, conversationId } = reminder;
  if (!message) return { origin: '', text: t('reminders.unavailable') };
  const text = previewOf(message, saved.accountId, model.people.nameOf);
  if (message.deleted) return { origin: '', text };
  const { senderId: accountId, sender: username, senderDeleted } = message;
  const named = senderDeleted ? t('common.deletedAccount') : model.people.nameOf({ accountId, username });
  const who = isolated(accountId === saved.accountId ? t('common.you') : named);
  const conversation = model.getSnapshot().conversations.find(({ id }) => id === conversationId);
  if (!conversation) return { origin: who, text };
  const origin =
    conversation.group && !isEncryptedDirect(conversationId)
      ? t('reminders.inChannel', { who, channel: isolated(channelName(conversation)) })
      : t('reminders.inDirect', { who });
  return { origin, text };
}
