import { useEffect, useState } from 'react';
import { mentionedByAll } from '../../../../src/client/rules/group-rights.js';
import {
  memberRequest,
  suggestedMentionsOfAll,
  suggestedMembers,
  suggestedTeams,
  typedFirst,
} from '../../../../src/client/input/name-suggestions.js';
import type { Person } from '../../../../src/client/display-text/people-text.js';
import type { Conversation, Message } from '../../../../src/client/types.js';
import { encryptionLimits, isEncrypted } from '../../../../src/model/content/encryption.js';
import { FullName } from '../../people/full-name.js';
import { useTeams } from '../../people/use-teams.js';
import { usePeople, useSession } from '../../session/session-context.js';
import { PresentAvatar } from '../../people/present-avatar.js';
import { PeopleIcon } from '../../ui/icons/icons.js';
import { SuggestionMenu, type SuggestingProps, type Suggestion } from '../../ui/menus/suggestion-menu.js';
import { t } from '../../i18n/translate.js';
import styles from '../../ui/menus/suggestion-menu.module.css';

type MentionMenuProps = SuggestingProps & {
  readonly conversation: Conversation | undefined;
  readonly messages: readonly Message[];
};

/** Milliseconds to wait after the last key. */
const pause = 80;

/** Suggests members to mention while the user types a name. Recent authors come first. */
export function MentionMenu({ conversation, messages, ...typing }: MentionMenuProps) {
  const { query } = typing;
  const { saved } = useSession();
  const people = usePeople();
  const teams = suggestedTeams(query, useTeams());
  // In an encrypted conversation, the typed letters stay on the device, which filters all members itself.
  const members = useMembers(conversation?.id, isEncrypted(conversation?.id) ? undefined : query);
  const names = suggestedMembers(query, { messages, found: members, me: saved.accountId, people });
  const options = names.map((name): Suggestion => ({
    name,
    view: (
      <>
        <PresentAvatar username={name} size="tiny" />
        <FullName username={name} />
        <span className={styles.status} dir="auto">
          {people.called(name)?.status}
        </span>
      </>
    ),
  }));
  const group = conversation?.group;
  const called = group ? mentionedByAll(group) - 1 : 0;
  // `@all` and `@here` come after people, because without a letter, most users look for a person.
  const several = [
    ...teams.map(({ name, memberCount, isSchedule }) => ({
      name,
      note: isSchedule ? t('teams.schedule') : t('teams.size', { count: memberCount }),
    })),
    ...suggestedMentionsOfAll(query, group, names).map((name) => ({
      name,
      note: name === 'here' ? t('messages.allOnline') : t('messages.everybody', { others: called }),
    })),
  ];
  for (const { name, note } of several) {
    const view = (
      <>
        <span className={styles.all}>
          <PeopleIcon size={15} />
        </span>
        {name} <span className={styles.note}>{note}</span>
      </>
    );
    options.push({ name, view });
  }
  const ordered = typedFirst(query, options, ({ name }) => name);
  return <SuggestionMenu {...typing} label={t('messages.toMention')} options={ordered} sendsComplete />;
}

/** Members whose names match. The previous ones stay until the new ones are loaded. `query`: undefined for all. */
function useMembers(conversationId: string | undefined, query: string | undefined): readonly Person[] {
  const { session, model } = useSession();
  const { client } = session;
  const [found, setFound] = useState<readonly Person[]>([]);
  useEffect(() => {
    if (conversationId === undefined) return;
    const stop = new AbortController();
    const find = async () => {
      const request =
        query === undefined
          ? { conversationId, pageSize: encryptionLimits.members }
          : memberRequest(conversationId, query);
      const asked = client.groups.listMembers(request, { signal: stop.signal });
      setFound((await model.people.with(asked, ({ accountId }) => [accountId])).items);
    };
    // If the request fails, recent authors remain in the list.
    const timer = setTimeout(() => void find().catch(() => undefined), pause);
    return () => {
      clearTimeout(timer);
      stop.abort();
    };
  }, [client, model, conversationId, query]);
  return found;
}
