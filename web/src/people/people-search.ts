import type { ChatClient } from '../../../src/client/chat-client.js';
import { findPeople } from '../../../src/client/lookup/find-people.js';
import type { People } from '../../../src/client/people.js';
import type { Profile } from '../../../src/client/types.js';
import { bareName, type Named } from './name-search.js';

/** A search for people by name. `self`: the user. `known`: receives the profiles that were found. */
export function peopleOf(
  client: Pick<ChatClient, 'people' | 'listAccounts'>,
  self?: Profile,
  known?: Pick<People, 'learn'>,
  withBots = false,
): Named<Profile> {
  return {
    read: async ({ pattern, ...page }, options) => {
      // Searches for the beginning of a name also find display names.
      const text = /^[^*?]+(?=\*$)/.exec(pattern)?.[0] ?? pattern;
      const found = await findPeople(client, { text, ...page, ...(withBots && { withBots }) }, options);
      known?.learn(found.items);
      return found;
    },
    idOf: ({ accountId }) => accountId,
    rank: (found, query) => rank(found, query, self),
  };
}

/** Puts a person with exactly this name first. */
function rank(people: readonly Profile[], query: string, self: Profile | undefined): readonly Profile[] {
  const name = bareName(query).toLowerCase();
  const isExact = ({ username }: Profile) => username.toLowerCase() === name;
  const notes = self && meansNotes(name) ? [self] : [];
  const others = notes.length > 0 ? people.filter(({ accountId }) => accountId !== self?.accountId) : people;
  return [...others.filter(isExact), ...notes, ...others.filter((one) => !isExact(one))];
}

/** Whether the text may refer to the conversation with oneself. */
function meansNotes(query: string): boolean {
  if (query === '') return true;
  // With fewer letters, it is more likely the beginning of a name.
  return (
    query.length > 3 &&
    ['notes to yourself', 'yourself', 'myself', 'self'].some((one) => one.startsWith(query))
  );
}
