import { ReminderClient } from '../../../../src/client/rpc/reminder-client.js';
import type { Reminder } from '../../../../src/client/rpc/reminder-client.js';
import { formatRoute } from '../../navigation/route.js';
import { sessionList } from '../../session/session-list.js';

export const useReminders = sessionList('remindersChanged', async (client) =>
  ReminderClient.of(client).list(),
);

export function linkOf({ conversationId, seq, message }: Reminder): string {
  return formatRoute({ page: 'conversation', id: conversationId, thread: message?.threadSeq, at: seq });
}
