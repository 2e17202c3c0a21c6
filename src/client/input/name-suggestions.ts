import { aliasesOfAll } from '../../model/markup/mentions.js';
import type { TeamSummary } from '../../model/teams.js';
import type { Person } from '../display-text/people-text.js';
import type { People } from '../people.js';
import { mentionedByAll } from '../rules/group-rights.js';
import { nameMatcher } from '../rules/name-match.js';
import type { Group, Message } from '../types.js';

// What clients suggest while somebody types `@` and the name of a member, or `#` and that of a group.

/** Maximum number of people or groups to choose from. */
export const maxSuggestions = 8;

/** Asks servers for open groups whose handle or title has such a word. */
export function groupRequest(query: string) {
  return { pattern: `${query}*`, text: query, pageSize: maxSuggestions };
}

/** Asks servers for members whose username or display name begins so. */
export function memberRequest(conversationId: string, query: string) {
  return { conversationId, pattern: `${query}*`, text: query, pageSize: maxSuggestions + 1 };
}

/**
 * Usernames of members to mention, those who wrote last first. `messages`: the newest ones, oldest first. `found`: the
 * answer to `memberRequest`, or to an earlier one.
 */
export function suggestedMembers(
  query: string,
  {
    messages,
    found,
    me,
    people,
  }: {
    readonly messages: readonly Message[];
    readonly found: readonly Person[];
    readonly me: string;
    readonly people: Pick<People, 'of'>;
  },
): readonly string[] {
  const matches = nameMatcher(query);
  const isCalledSo = ({ accountId, username }: Person, otherwise: boolean) => {
    const profile = people.of(accountId);
    // Whoever can't log in would not see the mention.
    if (profile?.disabled === true) return false;
    return matches({ username, displayName: profile?.displayName }) || (!profile && otherwise);
  };
  const speakers = speakersIn(messages).filter((one) => isCalledSo(one, false));
  // Servers know names that are not loaded here yet.
  const others = found.filter((one) => isCalledSo(one, true));
  const names = [...speakers, ...others]
    .filter(({ accountId, username }) => accountId !== me && username !== '')
    .map(({ username }) => username)
    // Nobody can mention a member called `all` or `here`: these are several.
    .filter((name) => !['all', 'here'].includes(name.toLowerCase()));
  return typedFirst(query, [...new Set(names)], (name) => name).slice(0, maxSuggestions);
}

/** Fewer letters of `@channel` or `@everyone` are more likely a person, such as Chan or Eve. */
const minAliasLetters = 5;

/**
 * `all`, its aliases and `here`, if the person may call everybody, and if there is anybody else. `members`: the
 * suggested usernames.
 */
export function suggestedMentionsOfAll(
  query: string,
  group: Pick<Group, 'role' | 'memberCount'> | undefined,
  members: readonly string[] = [],
): readonly string[] {
  if (!group || mentionedByAll(group) < 2) return [];
  const aliases = aliasesOfAll.filter(
    (alias) => query.length >= minAliasLetters && !members.some((name) => name.toLowerCase() === alias),
  );
  return ['all', 'here', ...aliases].filter((name) => name.startsWith(query.toLowerCase()));
}

/**
 * Groups whose handle or title has such a word, each once, those whose handle begins so first. `groups`: the person's own
 * first.
 */
export function suggestedGroups<T extends { readonly handle: string; readonly title: string }>(
  query: string,
  groups: readonly T[],
): readonly T[] {
  const matches = nameMatcher(query);
  const begins = ({ handle }: T) => handle.toLowerCase().startsWith(query.toLowerCase());
  const byHandle = new Map<string, T>();
  for (const group of groups) {
    const { handle, title } = group;
    const isCalledSo = begins(group) || matches({ username: handle, displayName: title });
    if (handle !== '' && isCalledSo && !byHandle.has(handle)) byHandle.set(handle, group);
  }
  // `#2` is the number of something, and Enter must not replace it by the group "Trip 2026".
  const found = [...byHandle.values()].filter(({ handle }) => !/^\d+$/.test(query) || handle === query);
  const ordered = [...found.filter(begins), ...found.filter((group) => !begins(group))];
  return typedFirst(query, ordered, ({ handle }) => handle).slice(0, maxSuggestions);
}

/** Moves a name that is typed in full to the front, where Enter takes it: `@ben` is not the beginning of `@benjamin`. */
export function typedFirst<T>(query: string, all: readonly T[], nameOf: (one: T) => string): readonly T[] {
  const isTyped = (one: T) => nameOf(one).toLowerCase() === query.toLowerCase();
  return [...all.filter(isTyped), ...all.filter((one) => !isTyped(one))];
}

/** Who has written these messages and has not left the group since; those who wrote last come first. */
export function speakersIn(messages: readonly Message[]): readonly Person[] {
  const speakers = new Map<string, Person>();
  for (const { senderId: accountId, sender: username, senderDeleted, event } of messages) {
    speakers.delete(accountId);
    if (!senderDeleted && event?.kind !== 'left') speakers.set(accountId, { accountId, username });
    if (event?.kind === 'removed') for (const member of event.members) speakers.delete(member.accountId);
  }
  return [...speakers.values()].reverse();
}

/** The first few teams whose names begin with what was typed. */
export function suggestedTeams(query: string, teams: readonly TeamSummary[]): readonly TeamSummary[] {
  return teams.filter(({ name }) => name.startsWith(query.toLowerCase())).slice(0, 4);
}
