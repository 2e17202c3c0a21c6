import type { ListedConversation } from '../../../../src/client/conversations/conversation-list.js';
import { isEncryptedDirect } from '../../../../src/model/content/encryption.js';
import { useOpenGroups } from '../../groups/use-found-groups.js';
import { asDirect, personIn } from '../../../../src/client/rules/conversation-names.js';
import { isFoundIn, nameMatcher } from '../../../../src/client/rules/name-match.js';
import { maxSuggestions } from '../../../../src/client/input/name-suggestions.js';
import { EncryptedMark } from '../../model/conversations/encrypted-mark.js';
import type { Suggestion } from '../../ui/menus/suggestion-menu.js';
import { groupPicture } from '../../model/conversations/group-picture.js';
import { FullName } from '../../people/full-name.js';
import { usePeopleSearch } from '../../people/use-name-search.js';
import { useChat, usePeople, useSession } from '../../session/session-context.js';
import { Avatar } from '../../people/avatar.js';
import { t } from '../../i18n/translate.js';

/** Number of latest conversations that are looked through. */
const recent = 60;

/** People, and for `in` also the groups that the user can read, whose names match. Those of the latest conversations come first. */
export function useNameOptions(filter: 'from' | 'in', value: string): readonly Suggestion[] {
  const { saved } = useSession();
  const { conversations } = useChat();
  const people = usePeople();
  const typed = value.replace(/^[@＠]/, '');
  const isGroupName = /^[#＃]/.test(typed);
  const { found } = usePeopleSearch(isGroupName ? undefined : typed);
  const matches = nameMatcher(typed);
  const open = useOpenGroups(filter === 'in' && !/^[@＠]/.test(value) ? typed : undefined).found;

  const known = conversations.slice(0, recent).flatMap((conversation) => {
    if (isEncryptedDirect(conversation.id)) {
      const { id, title: username } = asDirect(conversation, saved.username);
      if (filter !== 'in' || !matches({ username, displayName: people.plainName(username) })) return [];
      return [
        {
          name: id,
          view: (
            <>
              {personOption(username).view}
              <EncryptedMark id={id} />
            </>
          ),
        },
      ];
    }
    if (conversation.group) {
      return filter === 'in' && isCalled(conversation.title, conversation.group.handle, typed)
        ? [groupOption(conversation)]
        : [];
    }
    const username = personIn(conversation);
    if (username === undefined || isGroupName) return [];
    return matches({ username, displayName: people.plainName(username) }) ? [personOption(username)] : [];
  });
  const others = isGroupName ? [] : found.map(({ username }) => personOption(username));
  const unjoined = open
    .filter(({ joined, preview, title, handle }) => !joined && preview && isCalled(title, handle, typed))
    .map(({ title, handle }) => ({
      name: `#${handle}`,
      view: (
        <>
          <Avatar name={title} size="tiny" group />
          <bdi>{title}</bdi>
        </>
      ),
    }));
  const isMe = filter === 'from' && ['me', 'you'].some((one) => one.startsWith(typed.toLowerCase()));
  const me = isMe ? [{ ...personOption(saved.username, t('common.you')), name: 'me' }] : [];
  const all = new Map([...me, ...known, ...unjoined, ...others].map((option) => [option.name, option]));
  if (isMe) all.delete(saved.username);
  return [...all.values()].slice(0, maxSuggestions);
}

function isCalled(title: string, handle: string, typed: string): boolean {
  const name = typed.replace(/^[#＃]?["“„«]?|["“”»]$/g, '');
  return isFoundIn(title, name) || isFoundIn(handle, name);
}

function personOption(username: string, name?: string): Suggestion {
  return {
    name: username,
    view: (
      <>
        <Avatar name={username} of={username} size="tiny" />
        {name ?? <FullName username={username} />}
      </>
    ),
  };
}

/** Servers find a group by its handle. Without one, its id stands for it (`conversationIn`). */
function groupOption(conversation: ListedConversation): Suggestion {
  const { id, title, group } = conversation;
  return {
    name: group?.handle ? `#${group.handle}` : id,
    view: (
      <>
        <Avatar name={title} size="tiny" group picture={groupPicture(conversation)} />
        <bdi>{title}</bdi>
        <EncryptedMark id={id} />
      </>
    ),
  };
}
