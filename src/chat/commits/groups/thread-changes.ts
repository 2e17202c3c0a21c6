import { ChatError } from '../../errors/chat-error.js';
import type { Writer } from '../../people/usernames.js';
import { isReadable } from '../../tables/readable-ranges.js';
import { titleFrom } from '../threads/thread-title.js';
import type { Change } from './group-change.js';
import type { GroupCommitBuilder } from './group-commit-builder.js';

// The changes that members make to threads, beside sending. Each is one operation of the group's writer.

/** Gives a change a commit of its own: it rewrites a message, by which other operations find their threads. */
const alone = 500;

/** Follows a thread or leaves it. The outcome is the number of its root. */
export function following(by: Writer, seq: number, leave: boolean): Change<number> {
  return {
    names: [by.folded],
    threads: [{ seq, by: by.folded }],
    apply(draft) {
      const member = draft.actor(by);
      const root = draft.threads.rootFor(member, seq);
      draft.threads.seed(root);
      if (leave) draft.threads.leave(root, member.number);
      else draft.threads.follow(root, member.number);
      return root;
    },
  };
}

/** `target`: a message of the thread; 0: the conversation. */
export function moving(by: Writer, seq: number, target: number): Change<void> {
  return {
    names: [by.folded],
    weight: alone,
    threads: [
      { seq, leaves: true, rewrites: true },
      ...(target > 0 ? [{ seq: target, peopleOf: seq, by: by.folded }] : []),
    ],
    apply(draft) {
      const { threads } = draft;
      const { member, message } = changeable(draft, by, seq);
      const { record } = message;
      const thread = target === 0 ? 0 : threads.rootFor(member, target);
      if (thread === record.thread) return;
      if (thread >= seq) throw new ChatError('MOVED_BEFORE_THREAD');
      if (record.thread === 0 && threads.row(seq).answers > 0) throw new ChatError('MOVED_HAS_ANSWERS');
      const title = thread === 0 && draft.group.topics ? titleFrom(record) : '';
      threads.remove(seq, record);
      const moved = draft.replace(message, { thread, alsoToGroup: false, title });
      threads.add(seq, moved);
    },
  };
}

/** `title`: '' removes it. */
export function titling(by: Writer, seq: number, title: string): Change<void> {
  return {
    names: [by.folded],
    weight: alone,
    threads: [{ seq, rewrites: true }],
    apply(draft) {
      const { message } = changeable(draft, by, seq);
      if (message.record.thread > 0) throw new ChatError('THREAD_TITLE_OF_ANSWER');
      if (title === message.record.title) return;
      if (title === '' && draft.group.topics) throw new ChatError('THREAD_TITLE_MISSING');
      draft.threads.seed(seq);
      draft.replace(message, { thread: 0, alsoToGroup: false, title });
      draft.threads.setTitled(seq, title !== '');
    },
  };
}

/** The member, and the message whose place it may change. */
function changeable(draft: GroupCommitBuilder, by: Writer, seq: number) {
  const member = draft.actor(by, 'post');
  const message = draft.threads.message(seq);
  if (!message || !isReadable(member.readable, seq)) throw new ChatError('MESSAGE_NOT_FOUND');
  const { event, text, sender } = message.record;
  if (event !== '') throw new ChatError('THREAD_OF_EVENT');
  if (text === null) throw new ChatError('MESSAGE_DELETED');
  if (sender !== member.number && member.role === 'member') throw new ChatError('AUTHOR_OR_MODERATORS_ONLY');
  return { member, message };
}
