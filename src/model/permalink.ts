import type { Message } from './types.js';

/** The address that shows a message in the page of a server. */
export function permalink(page: string, { conversationId, seq, threadSeq }: Message): string {
  const thread = threadSeq === undefined ? '' : `thread/${threadSeq}/`;
  return new URL(`/#/conversation/${conversationId}/${thread}${seq}`, page).href;
}
