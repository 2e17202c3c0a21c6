import { z } from 'zod';
import { isoTime } from '../../../chat/context/iso-time.js';
import { accountLines } from '../../../export-format/export-part.js';
import { scheduledTables, timerOf } from './tables.js';
import { isScheduledId } from './scheduled-id.js';
import { conversationId, count, id, seq, text, time } from '../../../export-format/line-fields.js';

const scheduledLine = z.strictObject({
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

/** Messages that are to be sent later, ordered by `id`. */
export const scheduledLines = accountLines({
  position: 30,
  schemas: [scheduledLine],
  tables: [scheduledTables.message],
  toLines: (rows) =>
    rows.all(scheduledTables.message).map(({ parts: [accountId, id], record }, i, all) => ({
      type: 'scheduled' as const,
      account_id: accountId,
      id,
      number: i + 1,
      last: i + 1 === all.length,
      conversation_id: record.conversationId,
      ...(record.peerId !== '' && { peer_id: record.peerId }),
      text: record.text,
      send_time: isoTime(record.sendTime),
      reply_to: record.replyTo,
      thread: record.threadSeq,
      also_to_group: record.alsoToGroup,
      title: record.title,
      state: record.state,
      refusal: record.refusal,
      known_seq: record.knownSeq,
    })),
  toRows(line) {
    const { account_id: accountId, id, text, title, state, refusal } = line;
    const record = {
      conversationId: line.conversation_id,
      peerId: line.peer_id ?? '',
      text,
      title,
      state,
      refusal,

      sendTime: Math.max(0, Date.parse(line.send_time)),
      replyTo: line.reply_to,
      threadSeq: line.thread,
      alsoToGroup: line.also_to_group,
      knownSeq: line.known_seq,
      ticket: '',
    };
    return [
      scheduledTables.message.at(accountId, id).with(record),
      ...(line.last ? [scheduledTables.head.at(accountId).with({ count: line.number })] : []),
      scheduledTables.timer.at(...timerOf(accountId, id, record)).with({}),
    ];
  },
  problem(line, previous) {
    const follows = previous
      ? !previous.last && line.number === previous.number + 1 && line.id > previous.id
      : line.number === 1;
    return follows ? undefined : 'is a scheduled message out of order';
  },
  endProblem: ({ last }) => (last ? undefined : 'comes before all scheduled messages'),
});
