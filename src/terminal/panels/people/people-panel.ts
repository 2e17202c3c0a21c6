import type { ChatClient } from '../../../client/chat-client.js';
import { textOfPattern, wildcard } from '../../../client/input/wildcard.js';
import { listOwnGroups } from '../../../client/lookup/find-group.js';
import { findPeople } from '../../../client/lookup/find-people.js';
import type { People } from '../../../client/people.js';
import { groupNameOf, isSameName, targetOfConversation } from '../../../client/rules/conversation-names.js';
import { nameMatcher } from '../../../client/rules/name-match.js';
import type { Conversation, Profile, Target } from '../../../client/types.js';
import type { Key } from '../../input/key-parser.js';
import type { PanelHost } from '../../widgets/panel.js';
import { SearchPanel, isPattern } from '../../widgets/search-panel.js';

/** Whether servers find a person by what is typed. */
export function isFoundBy(typed: string, person: Parameters<ReturnType<typeof nameMatcher>>[0]): boolean {
  return isPattern(typed) ? wildcard(typed, person.username) : nameMatcher(typed)(person);
}

type Found = Profile | Conversation;

function nameOf(found: Found): string {
  if ('username' in found) return found.username;
  const handle = found.group?.handle ?? '';
  return handle === '' ? found.title : handle;
}

/** A leading '#' finds only groups, and '@' only people. */
function matches(found: Found, typed: string): boolean {
  if ('username' in found) return !typed.startsWith('#') && isFoundBy(typed, found);
  const names = { username: nameOf(found), displayName: found.title };
  return (
    typed === '#' || (typed !== '' && !typed.startsWith('@') && isFoundBy(typed.replace(/^#/, ''), names))
  );
}

/** Finds people and the user's groups, and opens the conversation with one of them. */
export class PeoplePanel extends SearchPanel<Found> {
  constructor(
    host: PanelHost,
    {
      client,
      people,
      onChosen,
    }: {
      readonly client: ChatClient;
      readonly people: People;
      /** `keys`: typed after the choice, for the conversation. */
      readonly onChosen: (target: Target, keys: readonly Key[]) => void;
    },
  ) {
    let groups: readonly Conversation[] | undefined;
    super(host, {
      title: 'Find people and channels',
      hints: [
        ['↑↓', 'choose'],
        ['Enter', 'open'],
        ['Esc', 'back'],
      ],
      label: 'Name',
      nothing: 'No people or joined channels match this name.',
      load: async ({ pattern, text, ...page }, options) => {
        if (text !== '') groups ??= await listOwnGroups(client, options);
        const own = page.pageToken ? [] : (groups ?? []).filter((group) => matches(group, text));
        const found = text.startsWith('#')
          ? { items: [], nextPageToken: '' }
          : await findPeople(
              client,
              { ...page, text: textOfPattern(pattern) || pattern, withBots: true },
              options,
            );
        people.learn(found.items);
        // Enter takes the first, so a name that was typed in full comes before longer ones.
        const all: readonly Found[] = [...found.items, ...own];
        const exact = all.filter((one) => isSameName(nameOf(one), textOfPattern(pattern)));
        return { items: [...new Set<Found>([...exact, ...own, ...all])], nextPageToken: found.nextPageToken };
      },
      nameOf: (one) => ('username' in one ? one.username : one.id),
      matches,
      textOf: (one) => {
        const parts =
          'username' in one
            ? [people.fullName(one.username), one.status]
            : [groupNameOf(one), one.group?.handle && one.title];
        return parts.filter(Boolean).join(' · ');
      },
      choose: (one, later) =>
        onChosen('username' in one ? { username: one.username } : targetOfConversation(one), later()),
    });
  }
}
