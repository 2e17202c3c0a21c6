import { printable } from '../../client/display-text/printable.js';
import { parseGroupName } from '../../client/rules/conversation-names.js';
import type { Conversation, GroupSummary, Target } from '../../client/types.js';
import { isEncrypted, isEncryptedDirect } from '../../model/content/encryption.js';

/** `#ops`, or `# Night shift` without a handle: the space excludes a handle, and the '#' a person of the same name. */
export function groupTitle({ handle, title }: Pick<GroupSummary, 'handle' | 'title'>): string {
  return printable(handle === '' ? `# ${title}` : `#${handle}`);
}

/** What the person with a username is called. */
export type NameOfUser = (username: string) => string;

const bare: NameOfUser = (username) => username;

/** A conversation as the screen names it. */
export function titleOf(
  { id, title, group }: Pick<Conversation, 'title' | 'group'> & { readonly id?: string },
  nameOf = bare,
): string {
  if (isEncryptedDirect(id)) return marked(id, printable(group ? title : nameOf(title)));
  if (group) return marked(id, groupTitle({ handle: group.handle, title }));
  return title === '' ? '(deleted account)' : marked(id, printable(nameOf(title)));
}

/** Only the ID earns a lock. Nobody gets one by putting it into a name. */
function marked(id: string | undefined, name: string): string {
  return (isEncrypted(id) ? '🔒 ' : '') + name.replace(/[🔏🔐🔒]/gu, '');
}

/** The same for a conversation that is not loaded. */
export function titleOfTarget(
  { conversationId: id, username, group }: Partial<Pick<Target, 'conversationId' | 'username' | 'group'>>,
  nameOf = bare,
): string {
  if (group !== undefined) return marked(id, groupTitle({ handle: '', title: '', ...parseGroupName(group) }));
  if (isEncrypted(id)) return marked(id, 'encrypted conversation');
  return username === undefined ? '(deleted account)' : marked(id, printable(nameOf(username)));
}
