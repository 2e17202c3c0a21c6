import type { MessageRecord } from './message-record.js';

/**
 * The senders of a group's messages: three bytes each, with the member's number. This is enough to count
 * unread messages without reading them. 0 stands for messages that never count: deleted ones and events.
 *
 * The group's head has the senders of the latest messages. When it has `senderBlock` of them, they move to a
 * row of their own.
 *
 * The highest bit of the three bytes marks answers that clients with threads don't show in the conversation.
 */
export type Senders = Uint8Array;

/** Number of messages per row. */
export const senderBlock = 32;
const width = 3;
const asideBit = 0x80;

export const noSenders: Senders = new Uint8Array(0);

/** Index of the row that contains a message, from 0. */
export function blockOf(seq: number): number {
  return Math.floor((seq - 1) / senderBlock);
}

/** Number of the first message in a row. */
export function firstOf(block: number): number {
  return block * senderBlock + 1;
}

export function withSender(senders: Senders, sender: number): Senders {
  const longer = Buffer.alloc(senders.length + width);
  longer.set(senders);
  longer.writeUIntBE(sender, senders.length, width);
  return longer;
}

/** `index`: position of the message in its row, from 0. */
export function senderAt(senders: Senders, index: number): number {
  const at = index * width;
  return (((senders[at] ?? 0) & ~asideBit) << 16) | ((senders[at + 1] ?? 0) << 8) | (senders[at + 2] ?? 0);
}

/** Whether a message is only in its thread, or is a deleted answer. */
export function isAside({ thread, alsoToGroup }: Pick<MessageRecord, 'thread' | 'alsoToGroup'>): boolean {
  return thread > 0 && !alsoToGroup;
}

export function isAsideAt(senders: Senders, index: number): boolean {
  return ((senders[index * width] ?? 0) & asideBit) !== 0;
}

/** `index`: default: the last message. */
export function withAside(senders: Senders, aside: boolean, index = senders.length / width - 1): Senders {
  if (isAsideAt(senders, index) === aside) return senders;
  const copy = Buffer.from(senders);
  copy[index * width] = (copy[index * width] ?? 0) ^ asideBit;
  return copy;
}

/** Replaces these senders with 0, so that their messages don't count. */
export function withoutSenders(senders: Senders, indexes: readonly number[]): Senders {
  const copy = Buffer.from(senders);
  for (const index of indexes) copy.fill(0, index * width, (index + 1) * width);
  return copy;
}
