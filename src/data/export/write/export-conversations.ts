import { isGroupId } from '../../../chat/context/ids.js';
import { isoTime } from '../../../chat/context/iso-time.js';
import { partitions } from '../../../chat/tables/partitions.js';
import { tables } from '../../../chat/tables/tables.js';
import type { LegalHoldList } from '../../../chat/service/legal-hold-list.js';
import { read } from '../../../chat/store-access/read-rows.js';
import { decodeKey } from '../../../storage/kv/key-codec.js';
import type { Entry } from '../../../storage/kv/store.js';
import { corrupt, type MomentReader } from '../../store-io/moment-reader.js';
import { blocksIn } from '../../../export-format/block-line.js';
import type { CoreLine } from '../../../export-format/export-line.js';
import { exportChanges, exportHeld, extrasOf } from './export-changes.js';
import { exportGroup } from './export-group.js';
import { deletionLines, messagesIn } from './export-log.js';
import { exportThreads, placeOf } from './export-threads.js';

/**
 * Exports all direct conversations in which an account remains, and all groups, in the order of their ids.
 * `ending`: groups that are being deleted.
 */
export async function* exportConversations(
  reader: MomentReader,
  ending: ReadonlySet<string>,
  holds: LegalHoldList,
): AsyncGenerator<CoreLine> {
  const { end, start: first } = partitions.conversation.all();
  for (let start = first; ;) {
    const { entries, revision } = await reader.page({ start, end });
    const found = byConversation(entries);
    const last = [...found.keys()].at(-1);
    if (last === undefined) return;
    const full = entries.length === reader.pageSize;
    for (const [id, own] of found) {
      // The last conversation may have more entries than this page contains.
      const source = full && id === last ? reader : reader.of({ entries: own, revision });
      if (isGroupId(id)) yield* exportGroup(source, id, ending.has(id), holds);
      else yield* exportConversation(source, id, holds);
    }
    start = partitions.conversation.of(last).end;
  }
}

function byConversation(entries: readonly Entry[]): Map<string, Entry[]> {
  const found = new Map<string, Entry[]>();
  for (const entry of entries) {
    const id = decodeKey(entry.key)[1] as string;
    const own = found.get(id);
    if (own) own.push(entry);
    else found.set(id, [entry]);
  }
  return found;
}

/** Exports nothing if both accounts were deleted. What remains then only waits to be erased. */
async function* exportConversation(
  reader: MomentReader,
  id: string,
  holds: LegalHoldList,
): AsyncGenerator<CoreLine> {
  const [info, stored] = await read(reader, [tables.info.at(id), tables.head.at(id)]);
  if (!stored) return;
  const head = stored.record;
  const { seq: last, closed, deletions } = head;
  if (!info && !closed && head.blockers.length > 0) yield { type: 'unopened', id, blocks: blocksIn(head) };
  if (!info || info.record.memberDeleted.every(Boolean)) return;
  const { memberIds, memberNames, memberDeleted } = info.record;
  const counts = memberIds.map(() => 0);
  let lastTime = 0;
  yield { type: 'conversation', id, member_ids: [...memberIds] };
  for await (const messages of messagesIn(reader, id, last)) {
    for (const { seq, record } of messages) {
      const { sender, ordinal, createTime, clientMessageId, text } = record;
      const senderId = memberIds[sender];
      const count = (counts[sender] ?? 0) + 1;
      counts[sender] = count;
      lastTime = createTime;
      if (senderId === undefined || ordinal !== count) {
        throw corrupt(`message ${seq} in conversation ${id} has the wrong number`);
      }
      yield {
        type: 'message',
        conversation_id: id,
        seq,
        sender_id: senderId,
        create_time: isoTime(createTime),
        client_message_id: clientMessageId,
        text,
        ...extrasOf(record),
        ...placeOf(record),
      };
    }
  }
  yield* exportChanges(reader, id);
  yield* exportHeld(reader, id, holds);
  if (head.threadTurn > 0) yield* exportThreads(reader, id, () => false);
  const logged = yield* deletionLines(reader, id, deletions);
  yield {
    type: 'head',
    conversation_id: id,
    head_seq: last,
    counts,
    last_time: isoTime(lastTime),
    deletions: logged,
    closed,
    members: memberIds.map((_, i) => ({
      username: memberNames[i] ?? '',
      deleted: memberDeleted[i] ?? false,
    })),
    ...(head.blockers.length > 0 && { blocks: blocksIn(head) }),
  };
}
