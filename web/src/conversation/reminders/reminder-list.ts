import { ReminderClient } from '../../../../src/client/rpc/reminder-client.js';
import type { Reminder } from '../../../../src/client/rpc/reminder-client.js';
import { formatRoute } from '../../navigation/route.js';
import type { ListSource } from '../../session/use-live-list.js';

export const reminderList: ListSource<Reminder> = {
  load: async (client, signal) => ReminderClient.of(client).list({ signal }),
  changed: 'remindersChanged',
};

export function linkOf({ conversationId, seq, message }: Reminder): string {
  return formatRoute({ page: 'conversation', id: conversationId, thread: message?.threadSeq, at: seq });
}
