import { checkConversationId, isGroupId } from '../../../chat/context/ids.js';
import type { GroupHandles } from '../../../chat/conversations/group-handles.js';
import { ChatError } from '../../../chat/errors/chat-error.js';

export type GroupSubject = { readonly conversationId: string } | { readonly handle: string };

/** Throws NOT_A_GROUP, or an error about the handle or the id. */
export async function findGroupId(handles: GroupHandles, wanted: GroupSubject): Promise<string> {
  const id = 'handle' in wanted ? await handles.require(wanted.handle) : wanted.conversationId;
  checkConversationId(id);
  if (!isGroupId(id)) throw new ChatError('NOT_A_GROUP');
  return id;
}
