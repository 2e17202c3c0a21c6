import { isEncryptedDirect } from '../../model/content/encryption.js';
import { senderText } from '../display-text/people-text.js';
import type { Message, Time } from '../types.js';
import { timeTextIn } from './message-fields.js';
import type { Outline, Post } from './outline.js';
import type { Period } from './period.js';
import { PostBuilder } from './post-builder.js';
import { callersIn, type DetailedMessage, type PeriodContent } from './read-period.js';

/** `reader`: the username of the person who exports. */
export type OutlineRequest = Period & {
  readonly reader: string;
  readonly timeZone: string;
  readonly now: Time;
};

/** A message outside threads with its replies. `root`: undefined if the reader can't see it. `time`: of its place in the period. */
type Entry = {
  readonly root: DetailedMessage | undefined;
  readonly time: Time;
  readonly replies: DetailedMessage[];
};

/** Milliseconds within which an author's messages share one heading. */
const closeEnough = 5 * 60_000;

export function buildOutline(
  content: PeriodContent,
  { since, until, reader, timeZone, now }: OutlineRequest,
): Outline {
  const { conversation, messages } = content;
  const builder = new PostBuilder(content, timeZone);
  const days: { readonly name: string; readonly posts: Post[] }[] = [];
  let before: Entry | undefined;
  for (const entry of entriesOf(content)) {
    const { root, time, replies } = entry;
    const name = builder.day(time);
    const isSameDay = days.at(-1)?.name === name;
    if (!isSameDay) days.push({ name, posts: [] });
    const previous =
      isSameDay && before?.replies.length === 0 && replies.length === 0 ? before.root : undefined;
    const post = root ? builder.post(root, time, continues(root, previous)) : builder.missingRoot(time);
    const isOlder = root !== undefined && root.message.createTime < since;
    days.at(-1)?.posts.push({
      ...post,
      context: [...(isOlder ? ['This thread began before the period'] : []), ...post.context],
      replies: replies.map((reply, i) => builder.post(reply, time, continues(reply, replies[i - 1]))),
    });
    before = entry;
  }
  const fullName = (username: string) =>
    builder.nameOf(username) === username ? username : `${builder.nameOf(username)} (@${username})`;
  const authors = messages.flatMap(({ message }) => (message.event ? [] : authorOf(message, fullName)));
  const callers = messages.flatMap(({ message }) => callersIn(message)).map((one) => fullName(one));
  const pair = conversation.group ? [] : conversation.members.filter(({ deleted }) => !deleted);
  const participants = [
    ...new Set([...pair.map(({ username }) => fullName(username)), ...authors, ...callers]),
  ];
  const other = conversation.title === '' ? 'a deleted account' : builder.nameOf(conversation.title);
  const isSelf = conversation.members.length === 1;
  const count = messages.filter(({ message }) => !message.event && !message.deleted).length;
  return {
    title: isEncryptedDirect(conversation.id)
      ? `Encrypted direct messages: ${conversation.title}`
      : conversation.group
        ? channelName(content)
        : isSelf
          ? 'Notes to self'
          : `Direct messages with ${other}`,
    subtitle: conversation.group?.topic ?? '',
    facts: [
      ['Period', `${builder.moment(since)} – ${builder.moment(until)}`],
      ['Time zone', `${timeZone} (UTC${timeTextIn(timeZone)(since).slice(-6)})`],
      ['Participants', participants.toSorted((a, b) => a.localeCompare(b)).join(', ') || 'None'],
      ['Exported', `${builder.moment(now)} by ${fullName(reader)}`],
    ],
    days,
    ending: `End of the transcript. It has the ${count === 1 ? 'one message' : `${count} messages`} that ${builder.nameOf(reader)} could see in this period.`,
    nameOf: (username) => builder.nameOf(username),
  };
}

/** Each thread stands where it began, or at its first reply if it began before the period. */
function entriesOf({ messages, olderRoots }: PeriodContent): readonly Entry[] {
  const entries = new Map<number, Entry>();
  for (const one of messages) {
    const { seq, threadSeq, createTime: time, deleted } = one.message;
    if (threadSeq === undefined) entries.set(seq, { root: one, time, replies: [] });
    else if (!deleted) {
      const entry = entries.get(threadSeq) ?? { root: olderRoots.get(threadSeq), time, replies: [] };
      entry.replies.push(one);
      entries.set(threadSeq, entry);
    }
  }
  return [...entries.values()];
}

function continues({ message }: DetailedMessage, before: DetailedMessage | undefined): boolean {
  if (!before || [message, before.message].some(standsApart)) return false;
  const { senderId, createTime } = before.message;
  return senderId === message.senderId && message.createTime - createTime <= closeEnough;
}

function standsApart({ event, title, content }: Message): boolean {
  return event !== undefined || title !== undefined || content?.type === 'urgent';
}

function authorOf(message: Message, fullName: (username: string) => string): string {
  return message.senderDeleted ? senderText(message) : fullName(message.sender);
}

function channelName({ conversation }: PeriodContent): string {
  const { title, group } = conversation;
  if (!group?.handle) return title;
  const name = `#${group.handle}`;
  return title === group.handle ? name : `${title} (${name})`;
}
