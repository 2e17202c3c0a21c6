import { useMemo, useState, useSyncExternalStore } from 'react';
import type { ListedConversation } from '../../../../src/client/conversations/conversation-list.js';
import { FolderClient } from '../../../../src/client/folders/folder-client.js';
import { asDirect } from '../../../../src/client/rules/conversation-names.js';
import type { Time } from '../../../../src/client/types.js';
import { useStoredRecord } from '../../browser/use-stored-record.js';
import { useLiveCalls } from '../../calls/live-calls.js';
import { usePaged } from '../../connection/use-paged.js';
import { locale } from '../../i18n/language.js';
import { t } from '../../i18n/translate.js';
import { Alphabet } from '../../model/conversations/alphabet.js';
import { groupName } from '../../model/conversations/group-chat.js';
import {
  listSections,
  type ListSection,
  type ListSections,
  type SectionOptions,
} from '../../model/conversations/list-sections.js';
import { isShown } from '../../model/conversations/routes.js';
import { useListed } from '../../model/conversations/use-listed.js';
import { useNow } from '../../model/conversations/use-now.js';
import { useRoute } from '../../navigation/route.js';
import { accountKeys } from '../../session/storage/account-keys.js';
import { useChat, useSession } from '../../session/session-context.js';
import { attempt } from '../../ui/feedback/attempt.js';

export type Sections = ListSections & {
  /** The conversation that is shown beside the list. */
  readonly open: ListedConversation | undefined;
  readonly now: Time;
  readonly setOptions: (section: ListSection, change: SectionOptions) => void;
  /** Lists more of the older direct conversations. */
  readonly showOlder: () => void;
};

/** Numbers of read direct conversations that are listed at first, and that "Show more" adds. */
const directs = { first: 25, more: 50 };

/** The sidebar's sections, arranged as the user has chosen. */
export function useSections(): Sections {
  const { saved, session, model } = useSession();
  const { people } = model;
  const names = useSyncExternalStore(people.subscribe, people.getSnapshot);
  const { conversations, folders } = useChat();
  const { moves } = useListed();
  const [options, store] = useStoredRecord<SectionOptions>(accountKeys(saved.accountId).sections);
  const [directLimit, setDirectLimit] = useState(directs.first);
  const [alphabet] = useState(() => new Alphabet(locale));
  const now = useNow(conversations);
  const calls = useLiveCalls();
  const pagedIds = usePaged().conversationIds;
  const route = useRoute();
  const open = conversations.find((one) => isShown(one, route));
  const openId = open?.id;

  const listed = useMemo(() => {
    // Requests no profiles of others: they come with the pages of the list, and the rows in sight refresh theirs.
    const nameOf = (conversation: ListedConversation): string => {
      const { group, title, members } = asDirect(conversation, saved.username);
      if (group) return groupName(conversation, saved.username, people);
      const other = members.find(({ accountId }) => accountId !== saved.accountId);
      if (!other) return t('common.notes');
      const displayName = people.known([other.accountId])[0]?.displayName ?? '';
      return displayName || title || t('common.deletedAccount');
    };
    const how = { folders: folders ?? [], moves, options, directLimit, openId, now, alphabet, nameOf };
    return listSections(conversations, { ...how, calls, pagedIds });
  }, [
    conversations,
    folders,
    moves,
    options,
    directLimit,
    openId,
    calls,
    pagedIds,
    now,
    alphabet,
    people,
    names,
    saved,
  ]);

  const setOptions = ({ key, folder }: ListSection, change: SectionOptions) => {
    const { collapsed } = change;
    if (!folder || !folders || collapsed === undefined) {
      store({ ...options, [key]: { ...options[key], ...change } });
      return;
    }
    // Shown at once, so that a folder also opens without a connection.
    model.showFolders(folders.map((one) => (one.id === key ? { ...one, collapsed } : one)));
    void attempt(FolderClient.of(session.client).update(key, { collapsed }));
  };
  return { ...listed, open, now, setOptions, showOlder: () => setDirectLimit(directLimit + directs.more) };
}
