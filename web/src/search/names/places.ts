import type { ListedConversation } from '../../../../src/client/conversations/conversation-list.js';
import type { People } from '../../../../src/client/people.js';
import { asDirect, personIn } from '../../../../src/client/rules/conversation-names.js';
import type { GroupSummary, Profile } from '../../../../src/client/types.js';
import { isEncryptedDirect } from '../../../../src/model/content/encryption.js';
import { t } from '../../i18n/translate.js';
import type { Route } from '../../navigation/route.js';

/** A person or a group that the user can go to. */
export type Place = {
  /** The same, whether it comes from the user's conversations or from a server's list. */
  readonly key: string;
  readonly route: Route;
  /** What it can be found by. */
  readonly names: readonly string[];
  /** Missing if it is not in the user's list. */
  readonly conversation?: ListedConversation;
} & (
  | { readonly kind: 'person'; readonly username: string; readonly isSelf: boolean }
  | { readonly kind: 'group'; readonly group: GroupSummary; readonly isPrivate: boolean }
);

/** Undefined for a conversation with a deleted account. `me`: the user's username. */
export function placeOfConversation(
  conversation: ListedConversation,
  people: People,
  me: string,
): Place | undefined {
  const { id, title, group } = asDirect(conversation, me);
  if (isEncryptedDirect(id)) {
    const person = placeOfPerson({ username: title, displayName: people.plainName(title) }, me);
    return title === ''
      ? undefined
      : { ...person, key: id, route: { page: 'conversation', id }, conversation };
  }
  if (group) {
    const { handle, topic, memberCount, join } = group;
    const summary = { id, title, handle, topic, memberCount, joined: true };
    return { ...placeOfGroup(summary, join !== 'open'), conversation };
  }
  const username = personIn(conversation);
  if (!username) return undefined;
  return { ...placeOfPerson({ username, displayName: people.plainName(username) }, me), conversation };
}

export function placeOfPerson(
  { username, displayName }: Pick<Profile, 'username' | 'displayName'>,
  me: string,
): Place {
  const isSelf = username.toLowerCase() === me.toLowerCase();
  return {
    kind: 'person',
    key: `@${username.toLowerCase()}`,
    route: { page: 'with', username },
    names: [username, displayName, ...(isSelf ? [t('common.notes')] : [])],
    username,
    isSelf,
  };
}

export function placeOfGroup(group: GroupSummary, isPrivate = false): Place {
  const { id, title, handle, joined, preview = false } = group;
  const route: Route = joined || preview ? { page: 'conversation', id } : { page: 'join', code: handle };
  return { kind: 'group', key: id, route, names: [title, handle], group, isPrivate };
}
