import { rightsIn } from '../../../../src/client/rules/group-rights.js';
import { aliasesOfAll, mentionedIn, online } from '../../../../src/client/rules/text-validation.js';
import type { Conversation, Message } from '../../../../src/client/types.js';
import { isEncrypted } from '../../../../src/model/content/encryption.js';

/**
 * Names that the newest message mentions with `@` but that are not members of the group. Empty unless the
 * user has written the message and can add people. Does not check whether the accounts exist.
 */
export function mentionedNonMembers(
  message: Message | undefined,
  { group }: Pick<Conversation, 'group'>,
  accountId: string,
): readonly string[] {
  if (!group || !rightsIn(group).add || message?.senderId !== accountId || message.deleted) return [];
  // Looking them up would send words of the text to a server.
  if (isEncrypted(message.conversationId)) return [];
  const called = new Set(message.mentions?.map(({ username }) => username.toLowerCase()));
  for (const { name } of message.teams ?? []) called.add(name);
  return mentionedIn(message.text).filter(
    (name) => name !== '' && name !== online && !aliasesOfAll.includes(name) && !called.has(name),
  );
}
