import { checkGroupId } from '../../../chat/context/ids.js';
import type { GroupHandles } from '../../../chat/conversations/group-handles.js';

export type GroupSubject = { readonly conversationId: string } | { readonly handle: string };

/** Throws NOT_A_GROUP, or an error about the handle or the id. */
export async function findGroupId(handles: GroupHandles, wanted: GroupSubject): Promise<string> {
  const id = 'handle' in wanted ? await handles.require(wanted.handle) : wanted.conversationId;
  checkGroupId(id);
  return id;
}
