import type { ChatContext } from '../../../../chat/context/chat-context.js';
import type { Message } from '../../../../chat/context/types.js';
import { isOnCall } from '../../../../chat/people/schedule-lookup.js';
import { readRow } from '../../../../chat/store-access/read-rows.js';
import { tables } from '../../../../chat/tables/tables.js';
import { quietEffect } from '../../../../model/quiet/quiet-hours.js';
import { isQuiet } from './is-quiet.js';
import { quietRules } from './quiet-periods.js';
import { quietTables } from './quiet-tables.js';

/**
 * Whether an urgent message may ring now. Unlike other messages, it rings once the quiet hours are over. A drill has no
 * message, so no exception for a conversation, a person or a word applies to it. Somebody who is on call has no quiet hours
 * for urgent messages.
 */
export async function mayRing(
  context: Pick<ChatContext, 'store' | 'now'>,
  accountId: string,
  message?: Message,
): Promise<boolean> {
  if (!message) return !(await isQuiet(context, accountId, { isUrgent: true }));
  const { store } = context;
  const quiet = (await readRow(store, quietTables.quiet.at(accountId)))?.record;
  if (!quiet || quiet.urgent === true) return true;
  const now = context.now();
  const rules = quietRules(quiet, now, now, message.conversationId);
  const username = (await readRow(store, tables.profile.at(accountId)))?.record.username ?? '';
  const effect = quietEffect(rules, { ...message, editTime: now }, { username, now });
  return effect !== 'silent' || isOnCall(store, accountId, now);
}
