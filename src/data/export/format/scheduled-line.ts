import { z } from 'zod';
import { isoTime } from '../../../chat/context/iso-time.js';
import { scheduledTables, timerOf } from '../../../features/scheduled-messages/tables.js';
import { isScheduledId } from '../../../features/scheduled-messages/scheduled-id.js';
import { decodeKey } from '../../../storage/kv/key-codec.js';
import type { NewEntry } from '../../store-io/idempotent-writer.js';
import type { MomentReader } from '../../store-io/moment-reader.js';
import { conversationId, count, id, seq, text, time } from './line-fields.js';

/** A message that is to be sent later. Since version 5. These lines end an account's, ordered by `id`. */
export const scheduledLine = z.strictObject({
  type: z.literal('scheduled'),
  account_id: id,
  id: z.string().refine(isScheduledId),
  /** 1 for the account's first such line, and so on. */
  number: seq.max(100),
  last: z.boolean(),
  conversation_id: conversationId,
  peer_id: id.optional(),
  text,
  send_time: time,
  reply_to: count,
  thread: count,
  also_to_group: z.boolean(),
  title: z.string(),
  state: z.enum(['waiting', 'sending', 'refused']),
  refusal: z.string().max(100),
  known_seq: count.nullable(),
});

export type ScheduledLine = z.infer<typeof scheduledLine>;

export async function* exportScheduled(
  reader: MomentReader,
  accountId: string,
): AsyncGenerator<ScheduledLine> {
  const [entries = []] = (await reader.read([scheduledTables.message.range(accountId)])).results;
  for (const [i, { key, value }] of entries.entries()) {
    const record = scheduledTables.message.decode(value);
    const { peerId, text, title, state, refusal } = record;
    yield {
      ...{ type: 'scheduled', account_id: accountId, id: String(decodeKey(key)[3]) },
      ...{ number: i + 1, last: i + 1 === entries.length, conversation_id: record.conversationId },
      ...(peerId !== '' && { peer_id: peerId }),
      ...{ text, send_time: isoTime(record.sendTime), reply_to: record.replyTo, thread: record.threadSeq },
      ...{ also_to_group: record.alsoToGroup, title, state, refusal, known_seq: record.knownSeq },
    };
  }
}

export function scheduledRows(line: ScheduledLine): readonly NewEntry[] {
  const { account_id: accountId, id, text, title, state, refusal } = line;
  const record = {
    ...{ conversationId: line.conversation_id, peerId: line.peer_id ?? '', text, title, state, refusal },
    ...{ sendTime: Math.max(0, Date.parse(line.send_time)), replyTo: line.reply_to, threadSeq: line.thread },
    ...{ alsoToGroup: line.also_to_group, knownSeq: line.known_seq, ticket: '' },
  };
  const counted = {
    key: scheduledTables.head.key(accountId),
    value: scheduledTables.head.encode({ count: line.number }),
  };
  return [
    { key: scheduledTables.message.key(accountId, id), value: scheduledTables.message.encode(record) },
    ...(line.last ? [counted] : []),
    {
      key: scheduledTables.timer.key(...timerOf(accountId, id, record)),
      value: scheduledTables.timer.encode({}),
    },
  ];
}

/** Whether `line` may follow `before`, the account's last line of this type. */
export function followsScheduled(before: ScheduledLine | undefined, line: ScheduledLine): boolean {
  if (!before) return line.number === 1;
  return !before.last && line.number === before.number + 1 && line.id > before.id;
}
