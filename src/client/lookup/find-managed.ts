import { Code } from '@connectrpc/connect';
import { ClientError } from '../client-error.js';
import { membersText } from '../display-text/people-text.js';
import type { AdminClient, GroupSubject, HoldSubject } from '../rpc/admin-client.js';
import { allPages } from '../rpc/all-pages.js';
import { isSameName, parseGroupName } from '../rules/conversation-names.js';
import { namePattern } from '../rules/limits.js';

type Calls = Pick<AdminClient, 'listGroups'>;

/**
 * What an administrator means by a name: a group as `findManagedGroup` takes it, if it begins with '#' or 'id:', or is no
 * username; otherwise an account. Throws the same errors.
 */
export async function findManaged(admin: Calls, name: string): Promise<HoldSubject> {
  return namePattern.test(name) ? { username: name } : findManagedGroup(admin, name);
}

/**
 * Any group of the service: 'id:ID', '#HANDLE', or '#"TITLE"', without the '#' too. Throws ClientError, for example
 * GROUP_NOT_FOUND, or GROUP_AMBIGUOUS if several groups have the title.
 */
export async function findManagedGroup(admin: Calls, name: string): Promise<GroupSubject> {
  if (name.startsWith('id:')) return { conversationId: name.slice(3) };
  const wanted = parseGroupName(name);
  if ('handle' in wanted) return wanted;
  const title = wanted.title.trim();
  const similar = await allPages((page) => admin.listGroups({ text: title, ...page }));
  const found = similar.filter((one) => isSameName(one.title.trim(), title));
  const [group] = found;
  if (!group) {
    throw new ClientError(
      Code.NotFound,
      'GROUP_NOT_FOUND',
      `There is no channel called “${title}”. Check the spelling.`,
    );
  }
  if (found.length === 1) return { conversationId: group.id };
  const choices = found.map(({ id, memberCount }) => `id:${id} (${membersText(memberCount)})`).join('; ');
  const message = `Several channels are called “${title}”. Choose one by its ID: ${choices}.`;
  throw new ClientError(Code.FailedPrecondition, 'GROUP_AMBIGUOUS', message);
}
