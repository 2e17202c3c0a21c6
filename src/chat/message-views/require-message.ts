import type { Store } from '../../storage/kv/store.js';
import type { MessageRequest } from '../context/types.js';
import { ChatError } from '../errors/chat-error.js';
import { callerProfile } from '../people/account-lookup.js';
import type { MessageViews } from './message-views.js';

/** Throws CONVERSATION_NOT_FOUND, MESSAGE_NOT_FOUND, MESSAGE_DELETED or EVENT_NOT_CHANGEABLE. */
export async function requireMessage(
  store: Store,
  views: MessageViews,
  accountId: string,
  { conversationId, seq }: MessageRequest,
): Promise<void> {
  const found = await views.read(accountId, conversationId, [seq]);
  if (!found) {
    await callerProfile(store, accountId);
    throw new ChatError('CONVERSATION_NOT_FOUND');
  }
  const [message] = found;
  if (!message) throw new ChatError('MESSAGE_NOT_FOUND');
  if (message.deleted) throw new ChatError('MESSAGE_DELETED');
  if (message.event) throw new ChatError('EVENT_NOT_CHANGEABLE');
}
