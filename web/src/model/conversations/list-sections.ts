import type { ListedConversation } from '../../../../src/client/conversations/conversation-list.js';
import type { Folder } from '../../../../src/client/folders/folder-client.js';
import type { Time } from '../../../../src/client/types.js';
import { isEncryptedDirect } from '../../../../src/model/content/encryption.js';
import type { StoredRecord } from '../../browser/use-stored-record.js';
import type { Alphabet } from './alphabet.js';
import { isGroupChat } from './group-chat.js';
import type { ListState } from './list-view.js';
import { hasUnread, mentionsIn, standsOut } from './listed.js';

/** How the user wants to see a section on this device. The servers store whether a folder is collapsed. */
export type SectionOptions = {
  readonly collapsed?: boolean;
  readonly byActivity?: boolean;
  readonly onlyUnread?: boolean;
};

export type ListSection = SectionOptions & {
  /** The kind, or a folder's id. */
  readonly key: string;
  readonly kind: 'favorites' | 'folder' | 'channels' | 'direct';
  readonly folder?: Folder;
  /** In their order, including those that collapsing or a filter hides. */
  readonly conversations: readonly ListedConversation[];
  readonly rows: readonly ListedConversation[];
  /** Number of unread conversations that have no row. */
  readonly hiddenUnread: number;
  /** Older direct conversations are left out. */
  readonly hasOlder: boolean;
};

export type Arrangement = {
  readonly folders: readonly Folder[];
  readonly moves: ListState['moves'];
  /** By the sections' keys. */
  readonly options: StoredRecord<SectionOptions>;
  /** Number of recent direct conversations that are listed even if they are read. */
  readonly directLimit: number;
  readonly openId: string | undefined;
  /** The calls that are going on, by conversation id. */
  readonly calls: ReadonlyMap<string, unknown>;
  /** The conversations in which an urgent message waits for the user. */
  readonly pagedIds: readonly string[];
  readonly now: Time;
  readonly alphabet: Alphabet;
  readonly nameOf: (conversation: ListedConversation) => string;
};

export type ListSections = {
  /** Favorites, the folders, channels and direct messages, even if they are empty. */
  readonly sections: readonly ListSection[];
  readonly archived: readonly ListedConversation[];
};

/** Divides the model's conversations, which have the latest activity first, into the sidebar's sections. */
export function listSections(all: readonly ListedConversation[], how: Arrangement): ListSections {
  const { folders, moves } = how;
  const folderIds = new Map(
    folders.flatMap(({ id, conversationIds }) => conversationIds.map((one) => [one, id] as const)),
  );
  const members = new Map<string, ListedConversation[]>(
    ['favorites', 'channels', 'direct', 'archive', ...folders.map(({ id }) => id)].map((key) => [key, []]),
  );
  for (const one of all) {
    const move = moves.get(one.id);
    const { section } = move ?? one;
    const folderId = move?.folderId ?? folderIds.get(one.id) ?? '';
    const key = section === 'pinned' ? 'favorites' : section === 'archive' ? section : folderId;
    (members.get(key) ?? members.get(homeOf(one)))?.push(one);
  }
  const isAlwaysListed = (one: ListedConversation) =>
    one.id === how.openId || how.calls.has(one.id) || how.pagedIds.includes(one.id) || needsUser(one);
  const section = (kind: ListSection['kind'], folder?: Folder): ListSection => {
    const key = folder?.id ?? kind;
    const options = { ...how.options[key], ...(folder && { collapsed: folder.collapsed }) };
    const own = members.get(key) ?? [];
    const listed =
      kind === 'direct' ? own.filter((one, at) => at < how.directLimit || isAlwaysListed(one)) : own;
    const conversations = options.byActivity ? listed.toSorted(byActivity) : byName(listed, how);
    const isUnread = (one: ListedConversation) => standsOut(one, how.now);
    const stays = (one: ListedConversation) => isAlwaysListed(one) || (!options.collapsed && isUnread(one));
    const hides = options.collapsed === true || options.onlyUnread === true;
    return {
      ...options,
      ...(folder && { folder }),
      key,
      kind,
      conversations,
      rows: hides ? conversations.filter(stays) : conversations,
      hiddenUnread: hides ? conversations.filter((one) => isUnread(one) && !stays(one)).length : 0,
      hasOlder: !hides && listed.length < own.length,
    };
  };
  return {
    sections: [
      section('favorites'),
      ...folders.map((folder) => section('folder', folder)),
      section('channels'),
      section('direct'),
    ],
    archived: members.get('archive') ?? [],
  };
}

/** The section of a conversation that is neither a favorite nor in a folder. */
export function homeOf(
  conversation: Pick<ListedConversation, 'id' | 'title' | 'group'>,
): 'channels' | 'direct' {
  return conversation.group && !isGroupChat(conversation) && !isEncryptedDirect(conversation.id)
    ? 'channels'
    : 'direct';
}

/** Channels come before people. */
function byName(all: readonly ListedConversation[], { alphabet, nameOf }: Arrangement): ListedConversation[] {
  const sorted = alphabet.sorted(all, nameOf);
  return [
    ...sorted.filter((one) => homeOf(one) === 'channels'),
    ...sorted.filter((one) => homeOf(one) === 'direct'),
  ];
}

function byActivity(a: ListedConversation, b: ListedConversation): number {
  const timeOf = ({ activity, pending, activityBeforeEvents = activity }: ListedConversation) =>
    pending ? activity : activityBeforeEvents;
  return timeOf(b) - timeOf(a) || (a.id < b.id ? -1 : 1);
}

/** A mention, an unread direct message, a waiting urgent message or a refused message. Also if the conversation is muted. */
function needsUser(conversation: ListedConversation): boolean {
  if (conversation.pending?.state === 'refused') return true;
  const { content, deleted } = conversation.lastMessage ?? {};
  if (content?.type === 'urgent' && content.state === 'open' && !deleted) return true;
  return homeOf(conversation) === 'channels' ? mentionsIn(conversation) > 0 : hasUnread(conversation);
}
