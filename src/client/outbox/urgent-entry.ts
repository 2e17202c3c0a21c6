import type { Message } from '../types.js';
import type { OutboxExtras, OutboxRecord } from './outbox-storage.js';

/** Milliseconds for which an urgent message waits behind entries that are being sent, and for its own files. */
export const urgentWaits = { turn: 500, upload: 1_000 };

const filesSuffix = '-files';
const maxIdLength = 64;

export function isUrgent({ content }: OutboxExtras): boolean {
  return content?.type === 'urgent';
}

/** An urgent message may have to go without its files, so it needs a text. */
export function urgentText(text: string, extras: OutboxExtras): string {
  return text === '' && isUrgent(extras) ? (extras.files ?? []).map(({ name }) => name).join(', ') : text;
}

/**
 * The reply that brings the files which a stored urgent message lacks; undefined if it lacks none. Every process makes
 * the same record, so the files are sent once too.
 */
export function filesAfter(record: OutboxRecord, message: Message): OutboxRecord | undefined {
  const { key, order, clientMessageId, target, addTime, generation, files } = record;
  if (!isUrgent(record) || !files || message.files?.length || message.deleted) return undefined;
  const { conversationId, seq, createTime, threadSeq } = message;
  const id = clientMessageId + filesSuffix;
  return {
    order,
    target,
    addTime,
    generation,
    files,
    threadSeq,
    key: key + filesSuffix,
    clientMessageId: id.length <= maxIdLength ? id : key + filesSuffix,
    text: '',
    knownSeq: seq,
    replyTo: seq,
    quietly: true,
    alsoToGroup: message.alsoToGroup,
    referents: [...(record.referents ?? []), { conversationId, seq, createTime }],
    tried: false,
    followsUrgent: true,
  };
}
