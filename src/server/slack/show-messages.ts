import { loadNameOfEmoji } from '../../model/slack/emoji-names.js';
import type { Thread } from '../../model/threads.js';
import type { Message } from '../../model/types.js';
import { tsOf } from './ids.js';
import { messageJson } from './message-json.js';
import type { SlackCall } from './method.js';

/** Reactions in one response whose people are read. As in Slack, `users` can be incomplete, but never lacks the caller. */
const maxListedReactions = 100;

/** `messageJson` for messages of one conversation, with all their details. */
export async function showMessages(
  { call: { chat }, caller, origin }: Omit<SlackCall, 'args'>,
  messages: readonly Message[],
  threads: readonly Thread[] = [],
): Promise<Record<string, unknown>[]> {
  const nameOf = await loadNameOfEmoji();
  const known = new Map<number, Message | undefined>(messages.map((one) => [one.seq, one]));
  const shown: Record<string, unknown>[] = [];
  let listed = 0;
  for (const message of messages) {
    const { conversationId, seq, threadSeq = 0, reactions = [] } = message;
    if (threadSeq > 0 && !known.has(threadSeq))
      known.set(threadSeq, (await chat.changes.get(caller, { conversationId, seqs: [threadSeq] }))[0]);
    const reactors = new Map<string, string[]>();
    for (const { emoji, own } of reactions) {
      listed += 1;
      const wanted = { conversationId, seq, emoji, pageSize: 0, pageToken: '' };
      const people =
        listed > maxListedReactions ? [] : (await chat.changes.listReactions(caller, wanted)).items;
      reactors.set(emoji, [
        ...new Set([...people.map(({ accountId }) => accountId), ...(own ? [caller.accountId] : [])]),
      ]);
    }
    const [root, thread] = [known.get(threadSeq), threads.find((one) => one.seq === seq)];
    shown.push(messageJson(message, root && tsOf(root), { origin, nameOf, thread, reactors }));
  }
  return shown;
}
