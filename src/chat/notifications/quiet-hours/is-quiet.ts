import { quietEnd } from '../../../model/quiet-end.js';
import type { ChatContext } from '../../context/chat-context.js';
import { records } from '../../records/records.js';
import { readRecord } from '../../store-access/optimistic.js';
import { keys } from '../../store-keys/keys.js';
import { quietRules } from './quiet-periods.js';

/**
 * Whether quiet hours hold back a notification that has no message, so that no exception for a person or a word applies.
 * With a conversation, its own quiet hours replace those of the person.
 */
export async function isQuiet(
  context: Pick<ChatContext, 'store' | 'now'>,
  accountId: string,
  { isUrgent, conversationId = '' }: { readonly isUrgent: boolean; readonly conversationId?: string },
): Promise<boolean> {
  const quiet = (await readRecord(context.store, keys.quiet(accountId), records.quiet))?.record;
  if (!quiet || (isUrgent && quiet.urgent === true)) return false;
  const now = context.now();
  return quietEnd(quietRules(quiet, now, now, conversationId), now, conversationId) !== undefined;
}
