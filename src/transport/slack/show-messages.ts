import { Semaphore } from '../../chat/concurrency/semaphore.js';
import { loadNameOfEmoji } from '../../model/slack/emoji-names.js';
import type { Thread } from '../../model/threads.js';
import type { Message } from '../../model/types.js';
import { tsOf } from './ids.js';
import { messageJson } from './message-json.js';
import type { SlackCall } from './method.js';

/** Reactions in one response whose people are read. As in Slack, `users` can be incomplete, but never lacks the caller. */
const maxListedReactions = 100;
/** At a time, for one response. */
const maxReads = 8;

/** `messageJson` for messages of one conversation, with all their details. */
export async function showMessages(
  { call: { chat }, caller, origin }: Pick<SlackCall, 'call' | 'caller' | 'origin'>,
  messages: readonly Message[],
  threads: readonly Thread[] = [],
): Promise<Record<string, unknown>[]> {
  const nameOf = await loadNameOfEmoji();
  const reads = new Semaphore(maxReads);
  const known = new Map<number, Promise<Message | undefined>>(
    messages.map((one) => [one.seq, Promise.resolve(one)]),
  );
  const listed = new Set(messages.flatMap(({ reactions = [] }) => reactions).slice(0, maxListedReactions));

  async function rootOf({ conversationId, threadSeq = 0 }: Message): Promise<Message | undefined> {
    const read = async () => (await chat.changes.get(caller, { conversationId, seqs: [threadSeq] }))[0];
    if (threadSeq > 0 && !known.has(threadSeq)) known.set(threadSeq, reads.run(read));
    return known.get(threadSeq);
  }

  async function reactorsOf({
    conversationId,
    seq,
    reactions = [],
  }: Message): Promise<Map<string, string[]>> {
    const entries = reactions.map(async (reaction): Promise<[string, string[]]> => {
      const { emoji, own } = reaction;
      const wanted = { conversationId, seq, emoji, pageSize: 0, pageToken: '' };
      const read = async () => (await chat.changes.listReactions(caller, wanted)).items;
      const people = listed.has(reaction) ? await reads.run(read) : [];
      return [emoji, [...new Set([...people, ...(own ? [caller] : [])].map(({ accountId }) => accountId))]];
    });
    return new Map(await Promise.all(entries));
  }

  return Promise.all(
    messages.map(async (message) => {
      const [root, reactors] = await Promise.all([rootOf(message), reactorsOf(message)]);
      const thread = threads.find(({ seq }) => seq === message.seq);
      return messageJson(message, root && tsOf(root), { origin, nameOf, thread, reactors });
    }),
  );
}
