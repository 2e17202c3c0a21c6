import { isEncryptedDirect } from '../../model/content/encryption.js';
import type { Conversation, GroupSummary, OutboxTarget, Target } from '../types.js';

// How conversations are named. A direct conversation has the username of the other person as its title, a group any text.
// Clients ask the functions below instead of taking a title for a username themselves.
//
// People write a group as '#' and its handle: #ops. If it has none, they write its title in quotes: #"Night shift". A word
// that can be a handle is never taken for a title. Otherwise, whoever creates a group with that handle would get the
// messages for the group with that title.

type Titled = Pick<Conversation, 'title' | 'group'>;
type Named = Pick<Conversation, 'id' | 'title' | 'group'>;

/** Without differences that nobody can see or that don't count: case, and how Unicode composes accents. */
export function foldCase(name: string): string {
  return name.normalize('NFC').toLowerCase();
}

/** Usernames are unique without regard to case. */
export function isSameName(one: string | undefined, other: string | undefined): boolean {
  return one !== undefined && other !== undefined && foldCase(one) === foldCase(other);
}

/** Username of the other person in a direct conversation; undefined if that account was deleted. */
export function personIn({ title, group }: Titled): string | undefined {
  return group || title === '' ? undefined : title;
}

/**
 * For display: an encrypted direct conversation in the form of a plain one, without `group` and with the other person's
 * username as its title. Never make a target or an address from the result, which would lead to the plain conversation.
 * `me`: the user's username.
 */
export function asDirect<T extends Named & Pick<Conversation, 'members'>>(conversation: T, me: string): T {
  if (!isEncryptedDirect(conversation.id)) return conversation;
  const { members, title } = conversation;
  // After somebody has left, only the title has their name.
  const names = [...members.map(({ username }) => username), ...title.split(', ')];
  return { ...conversation, group: undefined, title: names.find((name) => !isSameName(name, me)) ?? '' };
}

export function isWith(conversation: Titled, username: string | undefined): boolean {
  return isSameName(personIn(conversation), username);
}

/** The name of a group as people write it. */
export function groupName({ handle, title }: Pick<GroupSummary, 'handle' | 'title'>): string {
  return handle === '' ? `#"${title}"` : `#${handle}`;
}

/** Like `groupName`; undefined for a direct conversation. */
export function groupNameOf({ title, group }: Titled): string | undefined {
  return group && groupName({ handle: group.handle, title });
}

/** Parses the name of a group. The '#' may be missing. */
export function parseGroupName(name: string): { readonly handle: string } | { readonly title: string } {
  const text = name.replace(/^#/, '');
  if (/^[A-Za-z0-9._-]+$/.test(text)) return { handle: text };
  return { title: /^"(.+)"$/su.exec(text)?.[1] ?? text };
}

/** Names a conversation by its id and, if possible, by the other person or the group's name. */
export function targetOfConversation(conversation: Named): Target {
  const username = personIn(conversation);
  const group = groupNameOf(conversation);
  return {
    conversationId: conversation.id,
    ...(username !== undefined && { username }),
    ...(group !== undefined && { group }),
  };
}

/** False for a group whose id has to be found first. */
export function isFound(target: OutboxTarget): target is Target {
  return target.conversationId !== undefined || target.username !== undefined;
}
