import type { PollInput } from '../../../model/content/content.js';
import { editDistance } from '../../../platform/text/edit-distance.js';
import { ChatError } from '../../errors/chat-error.js';
import {
  contentIn,
  keepingParticipants,
  newContent,
  newPoll,
  pollIn,
} from '../../message-log/message-content.js';
import { isVoteKey, optionIdsOf, voteKey } from '../../message-log/votes.js';
import type { AnnotationRecord } from '../../tables/change-tables.js';
import type { MessageRecord } from '../../tables/message-record.js';
import type { StoredContent, StoredPoll } from '../../tables/stored-content.js';
import type { Edit } from './message-operations.js';

/** The content to store with an edit; undefined: only the text. Throws ChatError if votes would change their meaning. */
export function editedContent(
  edit: Edit,
  record: MessageRecord,
  annotation: AnnotationRecord,
): StoredContent | undefined {
  const { content } = edit;
  const hadButtons = record.content?.type === 'buttons';
  if (content?.type !== 'buttons')
    return hadButtons && !content ? record.content : withoutButtons(edit, record, annotation);
  if (content.buttons.length === 0)
    return withoutButtons({ ...edit, content: undefined }, record, annotation);
  if (!hadButtons && contentIn(record)) throw new ChatError('CONTENT_INVALID');
  return content;
}

function withoutButtons(
  edit: Edit,
  record: MessageRecord,
  { emojis: used }: AnnotationRecord,
): StoredContent | undefined {
  if (record.content?.type === 'urgent') {
    if (edit.content) throw new ChatError('CONTENT_INVALID');
    return record.content;
  }
  const input = edit.content ?? contentIn({ ...record, text: edit.text, content: undefined });
  if (input?.type === 'urgent' || input?.type === 'buttons') throw new ChatError('CONTENT_INVALID');
  const kept = keepingParticipants(record.content, input);
  if (kept) return kept;
  const before = pollIn(record);
  if (before?.closed) throw new ChatError('POLL_CLOSED');
  // A poll has files only if it was sent as their caption.
  if (edit.content && record.files.length > 0 && edit.content.type !== before?.type)
    throw new ChatError('CONTENT_INVALID');
  if (!before || input?.type !== 'poll') {
    // Reactions with numbers become votes, and one person may have given several.
    const becomesSingle = input?.type === 'poll' && input.single;
    if ((before || becomesSingle) && used.some(isVoteKey)) throw new ChatError('POLL_HAS_VOTES');
    return input && newContent(input);
  }
  const after = editedPoll(before, edit.content ? input : matchedByText(before, input), used);
  const ids = optionIdsOf(after);
  const hasVotes = (id: number): boolean => used.includes(voteKey(id));
  if (after.single && !before.single && ids.some(hasVotes)) throw new ChatError('POLL_HAS_VOTES');
  return after;
}

/** `used`: the keys that have rows. */
function editedPoll(before: StoredPoll, input: PollInput, used: readonly string[]): StoredPoll {
  let { lastId } = before;
  const options = input.options.map(({ id = 0, text }) => {
    if (id === 0) {
      // Data of 0.3 can have reactions with numbers that no option has. They must not become votes.
      do lastId += 1;
      while (used.includes(voteKey(lastId)));
    } else if (!optionIdsOf(before).includes(id)) throw new ChatError('POLL_OPTION_NOT_FOUND');
    return { id: id || lastId, text: text.trim() };
  });
  return { ...newPoll(input), options, lastId };
}

/** Gives each option the id of the earlier one with the same words, or of the one in its place whose spelling it corrects. */
function matchedByText(before: StoredPoll, input: PollInput): PollInput {
  const left = [...before.options];
  const unchanged = input.options.map(({ text }) => {
    const at = left.findIndex((option) => option.text === text);
    return at < 0 ? undefined : left.splice(at, 1)[0];
  });
  const options = input.options.map(({ text }, at) => {
    const replaced = left.find((option) => option === before.options[at]);
    return unchanged[at] ?? { id: replaced && isRespelled(replaced.text, text) ? replaced.id : 0, text };
  });
  return { ...input, options };
}

/** They differ only in case, and by one letter in longer words. "Plan A" and "Plan B" are different options. */
function isRespelled(before: string, after: string): boolean {
  const [was = [], now = []] = [before, after].map((text) => text.toLowerCase().split(/\s+/));
  const isWord = (word: string): boolean => /^[\p{LC}\p{P}]{4,40}$/u.test(word);
  const isNear = (a: string, b = ''): boolean =>
    a === b || (isWord(a) && isWord(b) && editDistance(a, b) === 1);
  return was.length === now.length && was.every((word, at) => isNear(word, now[at]));
}
