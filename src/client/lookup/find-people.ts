import type { ChatClient } from '../chat-client.js';
import { profileOf } from '../people.js';
import type { RequestOptions } from '../transport/failover.js';
import type { Page, PageRequest, Profile } from '../types.js';

/**
 * Finds people by the beginnings of words in their names, by any part of them (`*kafor*`), or by a username with other
 * wildcards.
 */
export async function findPeople(
  client: Pick<ChatClient, 'people' | 'listAccounts'>,
  { text, ...page }: PageRequest & { readonly text: string; readonly withBots?: boolean },
  options: RequestOptions = {},
): Promise<Page<Profile>> {
  const [, within] = /^\*([^*?]+)\*$/.exec(text) ?? [];
  if (within !== undefined) return client.people.find({ text: within, withinWords: true, ...page }, options);
  if (!/[*?]/.test(text)) return client.people.find({ text, ...page }, options);
  const { items, nextPageToken } = await client.listAccounts({ pattern: text, ...page }, options);
  return { items: items.map(profileOf), nextPageToken };
}
