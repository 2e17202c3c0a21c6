import type { Caller, Message } from '../../../src/chat/context/types.js';
import type { CreateGroupRequest } from '../../../src/chat/groups/groups.js';
import type { Chat } from '../../../src/features/create-chat.js';
import { allPages } from './test-chat.js';

/** A request for a group; what is not given has its default. */
export function groupOf(request: Partial<CreateGroupRequest> = {}): CreateGroupRequest {
  return {
    title: 'Ops',
    usernames: [],
    clientGroupId: '',
    ...request,
  };
}

let sent = 0;

/** Sends a text to a conversation. */
export async function write(
  chat: Chat,
  caller: Caller,
  conversationId: string,
  text: string,
): Promise<Message> {
  sent += 1;
  const clientMessageId = `g${sent}`;
  return chat.messages.send(caller, {
    target: { conversationId },
    text,
    clientMessageId,
    knownSeq: undefined,
  });
}

/** All members, as `NAME ROLE`, by name. */
export async function membersOf(chat: Chat, caller: Caller, conversationId: string): Promise<string[]> {
  const members = await allPages((pageToken) =>
    chat.groups.listMembers(caller, { conversationId, pageToken, pageSize: 200, pattern: '', banned: false }),
  );
  return members.map(({ username, role }) => `${username} ${role}`);
}

/** All that somebody may read, in order: texts, and `WHO EVENT` for what has happened. */
export async function textsOf(chat: Chat, caller: Caller, conversationId: string): Promise<string[]> {
  const query = { pageSize: 200, beforeSeq: undefined, afterSeq: 0, target: { conversationId } };
  const messages = await allPages((pageToken) => chat.messages.list(caller, { ...query, pageToken }));
  return messages.map(({ text, event, sender }) => (event ? `${sender} ${event.kind}` : text));
}
