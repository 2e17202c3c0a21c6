import type { Conversation } from '../../../../src/client/types.js';

/**
 * The group in which a newcomer begins: the largest of those that it has just joined. Undefined for somebody who has
 * direct conversations, or has read or written in a group since.
 */
export function arrivalGroup(
  conversations: readonly Conversation[],
  accountId: string,
): Conversation | undefined {
  const joined = conversations.filter(
    ({ lastMessage }) => lastMessage?.event?.kind === 'joined' && lastMessage.senderId === accountId,
  );
  const isUntouched = (one: Conversation) =>
    one.group?.role === 'member' && (one.unreadCount > 0 || one.lastMessage?.event !== undefined);
  if (!conversations.every(isUntouched)) return undefined;
  return joined.sort((one, other) => (other.group?.memberCount ?? 0) - (one.group?.memberCount ?? 0))[0];
}
