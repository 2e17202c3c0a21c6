import { ReminderClient, type AnyReminder } from '../../../../src/client/rpc/reminder-client.js';
import type { ChatEvent } from '../../../../src/client/types.js';
import { formatRoute } from '../../navigation/route.js';
import type { ListSource } from '../../session/use-live-list.js';

let listed: readonly AnyReminder[] = [];

/** Also loads again when a listed message is edited or deleted, or the user loses access to it. */
export const reminderList: ListSource<AnyReminder> = {
  load: async (client, signal) => (listed = await ReminderClient.of(client).listAll({ signal })),
  changed: (event) => event.type === 'remindersChanged' || listed.some((one) => isChangedBy(event, one)),
};

export const sharedReminders: ListSource<AnyReminder> = { ...reminderList, isShared: true };

function isChangedBy(event: ChatEvent, reminder: AnyReminder): boolean {
  if ('id' in reminder) return false;
  const { conversationId, seq } = reminder;
  if (event.type === 'messageChanged')
    return event.message.conversationId === conversationId && event.message.seq === seq;
  if (event.type === 'messageDeleted')
    return event.conversationId === conversationId && event.seqs.includes(seq);
  return (
    (event.type === 'conversationLeft' || event.type === 'accountDeleted') &&
    event.conversationId === conversationId
  );
}

/** Whether its message was deleted, or the user can no longer read it. */
export function isGone(reminder: AnyReminder): boolean {
  return !('id' in reminder) && (!reminder.message || reminder.message.deleted);
}

/** The address of its message. Undefined if it has none that can be shown. */
export function linkOf(reminder: AnyReminder): string | undefined {
  if ('id' in reminder || isGone(reminder)) return undefined;
  const { conversationId: id, seq, message } = reminder;
  return formatRoute({ page: 'conversation', id, thread: message?.threadSeq, at: seq });
}
