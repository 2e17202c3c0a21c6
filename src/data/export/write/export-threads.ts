import { isoTime } from '../../../chat/context/iso-time.js';
import { readAllPositions } from '../../../chat/message-log/thread-positions.js';
import type { MessageRecord } from '../../../chat/tables/message-record.js';
import { tables } from '../../../chat/tables/tables.js';
import type { MomentReader } from '../../store-io/moment-reader.js';
import type { LineOf } from '../../../export-format/export-line.js';
import { threadsTogether } from '../../../export-format/thread-line.js';

/** The fields that only answers and messages with titles have. */
export function placeOf({ thread, alsoToGroup, title }: MessageRecord) {
  return {
    ...(thread > 0 && { thread }),
    ...(alsoToGroup && { also_to_group: true as const }),
    ...(title !== '' && { title }),
  };
}

/** Exports the threads of a conversation, then their followers. `isKnown`: whether a member's account still exists. */
export async function* exportThreads(
  reader: MomentReader,
  id: string,
  isKnown: (number: number) => boolean,
): AsyncGenerator<LineOf<'thread' | 'followers'>> {
  for await (const { parts, record } of reader.rows(tables.thread.range(id))) {
    const [, seq] = parts;
    const { turn, time, seeded } = record;
    yield { type: 'thread', conversation_id: id, seq, turn, time: isoTime(time), seeded };
  }
  let line: LineOf<'followers'> | undefined;
  for await (const { parts, record } of reader.rows(tables.follower.range(id))) {
    const [, seq, number] = parts;
    if (!isKnown(number)) continue;
    if (line?.seq !== seq || line.followers.length === threadsTogether) {
      if (line) yield line;
      line = { type: 'followers', conversation_id: id, seq, followers: [] };
    }
    line.followers.push([number, record.since]);
  }
  if (line) yield line;
}

/** Exports how far an account has read the threads of a conversation. */
export async function* exportPositions(
  reader: MomentReader,
  accountId: string,
  id: string,
): AsyncGenerator<LineOf<'thread_positions'>> {
  const all = await readAllPositions(reader, accountId, id);
  for (let at = 0; at < all.length; at += threadsTogether) {
    const positions = all.slice(at, at + threadsTogether);
    yield { type: 'thread_positions', account_id: accountId, conversation_id: id, positions };
  }
}
