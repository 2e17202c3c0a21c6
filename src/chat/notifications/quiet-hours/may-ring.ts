import { quietEffect } from '../../../model/quiet-hours.js';
import type { ChatContext } from '../../context/chat-context.js';
import type { Message } from '../../context/types.js';
import { records } from '../../records/records.js';
import { readRecord } from '../../store-access/optimistic.js';
import { keys } from '../../store-keys/keys.js';
import { isQuiet } from './is-quiet.js';
import { quietRules } from './quiet-periods.js';

/**
 * Whether an urgent message may ring now. Unlike other messages, it rings once the quiet hours are over. A drill has no
 * message, so no exception for a conversation, a person or a word applies to it.
 */
export async function mayRing(
  context: Pick<ChatContext, 'store' | 'now'>,
  accountId: string,
  message?: Message,
): Promise<boolean> {
  if (!message) return !(await isQuiet(context, accountId, { isUrgent: true }));
  const { store } = context;
  const quiet = (await readRecord(store, keys.quiet(accountId), records.quiet))?.record;
  if (!quiet || quiet.urgent === true) return true;
  const now = context.now();
  const rules = quietRules(quiet, now, now, message.conversationId);
  const username = (await readRecord(store, keys.profile(accountId), records.profile))?.record.username ?? '';
  return quietEffect(rules, { ...message, editTime: now }, { username, now }) !== 'silent';
}
