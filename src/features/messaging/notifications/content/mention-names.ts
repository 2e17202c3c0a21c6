import type { Message } from '../../../../chat/context/types.js';
import { mentionName } from '../../../../model/mention-name.js';
import type { MentionNames } from '../../../../model/markup/plain-text.js';

/** The display names of the people whom a message mentions by name. `displayName` falls back to the username. */
export async function mentionNames(
  { text, mentions = [] }: Message,
  displayName: (person: Pick<Message, 'senderId' | 'sender'>) => Promise<string>,
): Promise<MentionNames | undefined> {
  if (mentions.length === 0) return undefined;
  // `@here` and teams add people whom the text does not name.
  const folded = text.toLowerCase();
  const named = mentions.filter(({ username }) => username !== '' && folded.includes(username.toLowerCase()));
  const names = new Map<string, string>();
  for (const { accountId, username } of named)
    names.set(accountId, mentionName(username, await displayName({ senderId: accountId, sender: username })));
  return { mentions: named, nameOf: ({ accountId, username }) => names.get(accountId) ?? username };
}
