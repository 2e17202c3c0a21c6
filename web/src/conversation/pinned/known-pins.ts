import type { Message } from '../../../../src/client/types.js';

/** Adds the pinned messages that the server cannot read now, as far as they are `known` from before. Newest message first. */
export function withKnownPins<M extends Pick<Message, 'seq'>>(
  messages: readonly M[],
  unreadableSeqs: readonly number[],
  known: readonly M[] = [],
): readonly M[] {
  const missing = unreadableSeqs.filter((seq) => !messages.some((one) => one.seq === seq));
  return [...messages, ...known.filter(({ seq }) => missing.includes(seq))].sort((a, b) => b.seq - a.seq);
}
