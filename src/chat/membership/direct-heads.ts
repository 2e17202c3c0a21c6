import { ChatError } from '../errors/chat-error.js';
import { everything, intersection, isReadable, type Readable } from '../tables/readable-ranges.js';
import { tables, type HeadRecord } from '../tables/tables.js';

// A block closes the direct conversation for the person who blocks, from the next message on. This is stored
// in the head of the conversation, which every commit checks. So each message is either sent before the block
// or hidden by it. The blocked person is not told and can go on sending.

type Blocks = Pick<HeadRecord, 'blockers' | 'readable'>;

/**
 * Maximum length of a `Readable` list here. Beyond it, src/chat/tables/readable-ranges.ts would drop the oldest messages for the
 * person who blocks.
 */
const mostParts = 190;

const none: Blocks = { blockers: [], readable: [] };

export function encodeHead(
  record: Omit<HeadRecord, keyof Blocks | 'epoch' | 'threadTurn'> & Partial<HeadRecord>,
): Uint8Array {
  return tables.head.encode({ ...none, epoch: 0, threadTurn: 0, ...record });
}

export function emptyHead(members: number): HeadRecord {
  const counts = Array.from({ length: members }, () => 0);
  return { seq: 0, lastTime: 0, closed: false, counts, deletions: 0, ...none, epoch: 0, threadTurn: 0 };
}

/** Which messages of the conversation a member may read. */
export function readableBy({ blockers, readable }: Blocks, accountId: string): Readable {
  return readable[blockers.indexOf(accountId)] ?? everything;
}

/** Whether a member blocks the other one, judging by the messages that it may read. */
export function isBlocking(readable: Readable): boolean {
  return readable.length % 2 === 0;
}

export function withReadable(head: HeadRecord, accountId: string, readable: Readable): HeadRecord {
  const others = head.blockers.flatMap((id, i) =>
    id === accountId ? [] : [{ id, may: head.readable[i] ?? [] }],
  );
  return {
    ...head,
    blockers: [...others.map(({ id }) => id), accountId],
    readable: [...others.map(({ may }) => may), readable],
  };
}

/**
 * Hides an edited message from the person who blocks its sender, because the new text would bypass the block.
 * Throws EDITS_TOO_MANY.
 */
export function withEdited(head: HeadRecord, sender: string, seq: number): HeadRecord {
  let after = head;
  for (const accountId of head.blockers) {
    const before = readableBy(head, accountId);
    if (accountId === sender || !isBlocking(before) || !isReadable(before, seq)) continue;
    if (before.length > mostParts) throw new ChatError('EDITS_TOO_MANY');
    after = withReadable(after, accountId, intersection(before, [1, seq, seq + 1]));
  }
  return after;
}

/** Removes what the head says about a member whose account is deleted. */
export function withoutBlocker(head: HeadRecord, accountId: string): HeadRecord {
  const kept = head.blockers.flatMap((id, i) => (id === accountId ? [] : [i]));
  return {
    ...head,
    blockers: kept.map((i) => head.blockers[i] ?? ''),
    readable: kept.map((i) => head.readable[i] ?? []),
  };
}
