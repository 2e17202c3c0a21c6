import { Code } from '@connectrpc/connect';
import type { ChatClient } from '../chat-client.js';
import { ClientError } from '../client-error.js';
import { groupEventText } from '../display-text/group-event-text.js';
import { membersText } from '../display-text/people-text.js';
import { plainTextOf } from '../markup/plain-text.js';
import { allPages } from '../rpc/all-pages.js';
import { foldCase, groupNameOf, isSameName, parseGroupName } from '../rules/conversation-names.js';
import type { RequestOptions } from '../transport/failover.js';
import type { Conversation } from '../types.js';

type Lookup = Pick<ChatClient, 'getConversation' | 'listConversations'>;

/**
 * The user's group with a name as people write it. Throws ClientError, for example GROUP_NOT_FOUND, GROUP_NOT_JOINED, or
 * GROUP_AMBIGUOUS if several of the user's groups have the title.
 */
export async function findGroup(
  client: Lookup & Partial<Pick<ChatClient, 'extend'>>,
  name: string,
  options: RequestOptions = {},
): Promise<Conversation> {
  const found = await resolve(client, name, options);
  await client.extend?.(async ({ encryption }) => encryption.names?.check(name, found.id));
  return found;
}

async function resolve(client: Lookup, name: string, options: RequestOptions): Promise<Conversation> {
  const wanted = parseGroupName(name);
  if ('handle' in wanted) return client.getConversation(wanted, options);
  const title = wanted.title.trim();
  const own = await listOwnGroups(client, options);
  const found = own.filter((one) => isSameName(one.title.trim(), title));
  const [group] = found;
  if (!group) {
    const message = 'None of your channels has this title. Check the spelling.';
    throw new ClientError(Code.NotFound, 'GROUP_NOT_FOUND', message);
  }
  if (found.length === 1) return group;
  const choices = found.map(described).join('; ');
  const message = `Several of your channels have this title. Choose one by its ID: ${choices}.`;
  throw new ClientError(Code.FailedPrecondition, 'GROUP_AMBIGUOUS', message);
}

/** Describes a group, to tell groups with the same name apart. */
function described({ id, group, lastMessage: last }: Conversation): string {
  const count = group?.memberCount ?? 0;
  const said = last && !last.event && !last.deleted ? `${last.sender}: ${plainTextOf(last.text, 40)}` : '';
  const what = last?.event ? groupEventText(last, last.event) : said;
  return `id:${id} (${[membersText(count), what].filter(Boolean).join(', last: ')})`;
}

/** The groups in a list that share their name with another one, so that only their ids tell them apart. */
export function namedAlike(conversations: readonly Conversation[]): ReadonlySet<Conversation> {
  const byName = new Map<string, Conversation[]>();
  for (const one of conversations) {
    const name = foldCase(groupNameOf(one) ?? '');
    if (name !== '') byName.set(name, [...(byName.get(name) ?? []), one]);
  }
  return new Set([...byName.values()].filter((all) => all.length > 1).flat());
}

/** All groups of the user. */
export async function listOwnGroups(
  client: Pick<ChatClient, 'listConversations'>,
  options: RequestOptions = {},
): Promise<readonly Conversation[]> {
  return allPages((page) => client.listConversations({ kinds: ['group'], ...page }, options));
}
