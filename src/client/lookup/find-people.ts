import type { ChatClient } from '../chat-client.js';
import { profileOf } from '../people.js';
import { isUnsupported, unless } from '../rpc/older-servers.js';
import type { RequestOptions } from '../transport/failover.js';
import type { Page, PageRequest, Profile } from '../types.js';

/**
 * Finds people by the beginnings of words in their names, by any part of them (`*kafor*`), or by a username with other
 * wildcards. Older servers without display names find usernames only.
 */
export async function findPeople(
  client: Pick<ChatClient, 'people' | 'listAccounts'>,
  { text, ...page }: PageRequest & { readonly text: string; readonly withBots?: boolean },
  options: RequestOptions = {},
): Promise<Page<Profile>> {
  const [, within] = /^\*([^*?]+)\*$/.exec(text) ?? [];
  const isPattern = /[*?]/.test(text);
  if (!isPattern || within !== undefined) {
    const query = within === undefined ? { text } : { text: within, withinWords: true };
    const found = await unless(isUnsupported, client.people.find({ ...query, ...page }, options));
    if (found) return found;
  }
  const pattern = isPattern ? text : `${text}*`;
  const { items, nextPageToken } = await client.listAccounts({ pattern, ...page }, options);
  return { items: items.map(profileOf), nextPageToken };
}
