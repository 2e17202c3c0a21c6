import type { ListedConversation } from '../../client/conversations/conversation-list.js';
import { printable } from '../../client/display-text/printable.js';
import { unreadText } from '../../client/display-text/unread-text.js';
import { inFolderOrder, shownFolder } from '../../client/folders/folder-order.js';
import { countedUnread, notificationLevel } from '../../client/notifications/notification-level.js';
import type { OutboxEntry } from '../../client/outbox/outbox-entry.js';
import type { People } from '../../client/people.js';
import {
  asDirect,
  isSameName,
  isWith,
  personIn,
  targetOfConversation,
} from '../../client/rules/conversation-names.js';
import type { ChatSnapshot } from '../../client/state/chat-snapshot.js';
import type { Notifications, OutboxTarget, Section, Target, ThreadNews, Time } from '../../client/types.js';
import { titleOf, titleOfTarget } from '../render/conversation-title.js';
import type { Row, Span } from '../render/row.js';
import { columnsOf, cutName, fit } from '../render/text.js';

/** A line of the list on the left. */
export type ConversationLine = {
  /** Stays the same while the line is in the list. */
  readonly id: string;
  readonly target: Target;
  readonly title: string;
  /** Who wrote the last message of a group; otherwise empty. */
  readonly writer: string;
  readonly isGroup: boolean;
  readonly unread: number;
  /** The person has marked it as unread. */
  readonly marked: boolean;
  /** Missing: 'main'. */
  readonly section?: Section;
  /** The name of its folder. */
  readonly folder?: string;
  /** Unread messages that mention the person. */
  readonly mentions: number;
  /** Followed threads with unread answers, and how many of these mention the person. */
  readonly threadNews?: ThreadNews | undefined;
  /** Unread messages that the person wants to know of. */
  readonly counted: number;
  readonly level: Notifications['level'];
  /** The numbers of waiting and of refused messages. */
  readonly waiting: number;
  readonly refused: number;
};

export type LinesOptions = {
  readonly outbox: readonly OutboxEntry[];
  readonly me: { readonly accountId: string; readonly username: string };
  /** The open conversation, which is in the list even before its first message. */
  readonly open: Target | undefined;
  readonly now: Time;
  /** Default: by the usernames. */
  readonly nameOf?: People['nameOf'];
};

const bare: People['nameOf'] = (person) => (typeof person === 'string' ? person : person.username);

const unknown = {
  writer: '',
  isGroup: false,
  unread: 0,
  marked: false,
  mentions: 0,
  counted: 0,
  level: 'all',
} as const;

/** People without a conversation come first, then conversations in the order of the folders and the model, archived ones last. */
export function conversationLines(
  { beginnings, conversations, folders = [] }: ChatSnapshot,
  { outbox, me, open, now, nameOf = bare }: LinesOptions,
): readonly ConversationLine[] {
  const begun = beginnings.map(({ username }) => username);
  const isListed = (username: string) =>
    conversations.some((conversation) => isWith(conversation, username)) ||
    begun.some((name) => isSameName(name, username));
  if (open?.username !== undefined && open.conversationId === undefined && !isListed(open.username)) {
    begun.unshift(open.username);
  }
  const unsent = (one: Target) => {
    const entries = outbox.filter(({ target }) => isFor(target, one));
    const refused = entries.filter(({ state }) => state === 'refused').length;
    return { waiting: entries.length - refused, refused };
  };
  const fresh = begun.map((username) => {
    const target = { username };
    const id = `with ${username.toLowerCase()}`;
    return { ...unknown, id, target, title: printable(nameOf(username)), ...unsent(target) };
  });
  // Conversations that are not loaded yet, but have messages in the outbox.
  const untold = new Map<string, Target>();
  for (const { target } of outbox) {
    const { conversationId: id } = target;
    if (id !== undefined && !conversations.some((one) => one.id === id)) untold.set(id, target);
  }
  const awaited = [...untold].map(([id, target]) => {
    return { ...unknown, id, target, title: titleOfTarget(target, nameOf), ...unsent(target) };
  });
  const known = inFolderOrder(conversations, folders).map((conversation) => {
    const folder = shownFolder(conversation, folders);
    const target = targetOfConversation(conversation);
    const isOwn = personIn(conversation) === me.username;
    return {
      id: conversation.id,
      target,
      title: isOwn
        ? `${titleOf(conversation, nameOf)} (you)`
        : titleOf(asDirect(conversation, me.username), nameOf),
      ...newsOf(conversation, me.accountId, now, nameOf),
      ...(conversation.section && { section: conversation.section }),
      ...(folder && { folder: printable(folder.name) }),
      ...unsent(target),
    };
  });
  const archived = known.filter(({ section }) => section === 'archive');
  return [...fresh, ...awaited, ...known.filter(({ section }) => section !== 'archive'), ...archived];
}

function newsOf(conversation: ListedConversation, accountId: string, now: Time, nameOf: People['nameOf']) {
  const { group, lastMessage, unreadCount: unread } = conversation;
  const { senderId = '', sender: username = '', event } = lastMessage ?? {};
  const writer =
    !group || event
      ? ''
      : senderId === accountId
        ? 'you'
        : printable(nameOf({ accountId: senderId, username }));
  return {
    writer,
    isGroup: group !== undefined,
    unread,
    marked: conversation.markedUnread ?? false,
    mentions: group?.mentionCount ?? 0,
    threadNews: conversation.threadNews,
    counted: countedUnread(conversation, now),
    level: notificationLevel(conversation, now),
  };
}

/** Whether a message in the outbox is for this conversation. Names only count as long as the id is unknown. */
function isFor({ conversationId, username, group }: OutboxTarget, one: Target): boolean {
  if (conversationId !== undefined) return conversationId === one.conversationId;
  return isSameName(username, one.username) || isSameName(group, one.group);
}

/** The line of a conversation. If the other account was deleted, only the id identifies it. */
export function lineFor(
  lines: readonly ConversationLine[],
  { conversationId: id, username }: Target,
): ConversationLine | undefined {
  const byId = id === undefined ? undefined : lines.find(({ target }) => target.conversationId === id);
  return byId ?? lines.find(({ target }) => isSameName(target.username, username));
}

export function lineRow(
  line: ConversationLine,
  columns: number,
  {
    isHere,
    isOpen,
    hasFocus,
  }: { readonly isHere: boolean; readonly isOpen: boolean; readonly hasFocus: boolean },
): Row {
  const { unread, mentions, level, writer, counted } = line;
  const isMuted = level === 'none';
  const isLoud = !line.isGroup && level === 'all';
  const marks: Span[] = [];
  if (line.section === 'pinned') marks.push({ text: ' ↑', dim: true });
  if (line.section === 'archive') marks.push({ text: ' ↓', dim: true });
  if (line.refused > 0) marks.push({ text: ' !', bold: true, tone: 'bad' });
  if (line.waiting > 0) marks.push({ text: ' …' });
  const { threadCount = 0, mentionCount = 0 } = line.threadNews ?? {};
  if (threadCount > 0) marks.push({ text: ` ↳${unreadText(threadCount)}`, dim: true });
  if (mentions + mentionCount > 0) marks.push({ text: ' @', bold: !isMuted, dim: isMuted });
  if (unread > 0) {
    marks.push({ text: ` ${unreadText(unread)}`, bold: isLoud, dim: !isLoud });
  } else if (line.marked) marks.push({ text: ' •', bold: isLoud });
  const used = marks.reduce((sum, { text }) => sum + columnsOf(text), 0);
  const isMarked = isHere && hasFocus;
  const room = Math.max(1, columns - 2 - used);
  const title = cutName(line.title, room);
  const left = room - columnsOf(title);
  // A shorter part of the name says nothing.
  const by = writer === '' || left < 3 + Math.min(3, writer.length) ? '' : ` · ${writer}`;
  return [
    { text: isMarked ? '▌' : isOpen ? '›' : ' ', bold: true },
    { text: title, bold: isOpen || counted > 0 || line.marked, dim: isMuted && !isMarked, inverse: isMarked },
    { text: fit(by, left), dim: !isMarked, inverse: isMarked },
    ...marks,
    { text: ' ' },
  ];
}
