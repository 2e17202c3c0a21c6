import { isGroupId } from '../../../../chat/context/ids.js';
import type { Message } from '../../../../chat/context/types.js';
import { isEncryptedDirect } from '../../../../model/content/encryption.js';
import type { PushPayload } from '../../../../model/push-payload.js';

/** The field of a push that names the thread in which the message is a reply, if any. */
export function pushThread({
  conversationId,
  threadSeq,
}: Pick<Message, 'conversationId' | 'threadSeq'>): Pick<PushPayload, 'thread' | 'directThread'> {
  if (!threadSeq) return {};
  return isGroupId(conversationId) && !isEncryptedDirect(conversationId)
    ? { thread: threadSeq }
    : { directThread: threadSeq };
}

/** The field that names the message's conversation. `title`: of its group. */
export function pushPlace(
  { conversationId, sender }: Pick<Message, 'conversationId' | 'sender'>,
  title: string | undefined,
): Pick<PushPayload, 'with' | 'group'> {
  // `with` would open the unencrypted conversation of the same two people.
  if (isEncryptedDirect(conversationId)) return {};
  return title === undefined ? { with: sender } : { group: title };
}
