import { isoTime } from '../../../chat/context/iso-time.js';
import { decodeMessage } from '../../../chat/message-log/message-log.js';
import type { MessageRecord } from '../../../chat/tables/tables.js';
import { tables } from '../../../chat/tables/tables.js';
import type { LegalHoldList, IsHeld } from '../../../chat/service/legal-hold-list.js';
import { latestFirst } from '../../../chat/tables/key-ranges.js';
import { ownersStep } from '../../../chat/tables/urgent-tables.js';
import { decodeKey } from '../../../storage/kv/key-codec.js';
import type { Entry } from '../../../storage/kv/store.js';
import type { MomentReader } from '../../store-io/moment-reader.js';
import { describeContent } from '../format/content-field.js';
import type { ChangeLine } from '../format/export-line.js';
import { describeFile } from '../format/file-line.js';

/** Exports the changes to a conversation's messages, message by message. */
export async function* exportChanges(reader: MomentReader, id: string): AsyncGenerator<ChangeLine> {
  const [[stored] = []] = (await reader.read([{ key: tables.pins.key(id) }])).results;
  const pins = stored && tables.pins.decode(stored.value);
  const versions = new BySeq(reader.entries(tables.version.range(id)));
  const reactions = new BySeq(reader.entries(tables.reaction.range(id)));
  const common = { conversation_id: id };
  for await (const { key, value } of reader.entries(tables.annotation.range(id))) {
    const seq = Number(decodeKey(key)[3]);
    const annotation = tables.annotation.decode(value);
    const at = pins?.seqs.indexOf(seq) ?? -1;
    yield {
      type: 'changed_message',
      ...common,
      seq,
      edits: [...annotation.edits],
      versions: annotation.versions,
      reactions: annotation.emojis.map((emoji, i) => ({ emoji, count: annotation.counts[i] ?? 0 })),
      ...(annotation.optionIds && { option_ids: [...annotation.optionIds] }),
      ...(annotation.pinned && {
        pinned: { by: pins?.people[at] ?? 0, time: isoTime(pins?.times[at] ?? 0) },
      }),
    };
    for await (const entry of versions.of(seq)) {
      const { text, time } = tables.version.decode(entry.value);
      yield { type: 'version', ...common, seq, text, time: isoTime(time) };
    }
    for await (const entry of reactions.of(seq)) {
      const [, , , , emoji, order, accountId] = decodeKey(entry.key);
      const { number } = tables.reaction.decode(entry.value);
      const reaction = { emoji: String(emoji), order: Number(order), account_id: String(accountId), number };
      yield { type: 'reaction', ...common, seq, ...reaction };
    }
    if (annotation.optionIds?.length === 0) yield* urgentLines(reader, id, seq);
  }
}

async function* urgentLines(reader: MomentReader, id: string, seq: number): AsyncGenerator<ChangeLine> {
  const common = { conversation_id: id, seq };
  for await (const { key, value } of reader.entries(tables.urgentRecipients.range(id, seq))) {
    const { numbers } = tables.urgentRecipients.decode(value);
    const step = Number(decodeKey(key)[4]);
    // The fallback to the owners belongs to the timeline, which exports leave out.
    if (step !== ownersStep) yield { type: 'recipients', ...common, step, numbers: [...numbers] };
  }
  for await (const { key, value } of reader.entries(tables.acknowledgement.range(id, seq))) {
    const { time } = tables.acknowledgement.decode(value);
    yield { type: 'acknowledgement', ...common, number: Number(decodeKey(key)[4]), time: isoTime(time) };
  }
}

/** Exports the texts of deleted messages that legal holds keep. */
export async function* exportHeld(
  reader: MomentReader,
  id: string,
  holds: LegalHoldList,
): AsyncGenerator<ChangeLine> {
  let isHeld: IsHeld | undefined;
  let isFirst = true;
  for await (const { key, value } of reader.entries(tables.kept.range(id))) {
    if (isFirst) isHeld = await holds.inConversation(reader, id);
    isFirst = false;
    if (!isHeld) return;
    const seq = Number(decodeKey(key)[3]);
    const { results } = await reader.read([
      { key: tables.message.key(id, seq) },
      tables.version.range(id, seq),
      { key: tables.filesOfMessage.key(id, latestFirst(seq)) },
    ]);
    const [[message] = [], earlier = [], [files] = []] = results;
    const record = message && decodeMessage(message).record;
    // Skip texts whose message still exists because its deletion has failed, and texts whose hold has ended
    // but which are not erased yet.
    if (record?.text !== null || !isHeld(record.sender)) continue;
    const common = { conversation_id: id, seq };
    const { text, time } = tables.version.decode(value);
    const fileIds = files && { file_ids: [...tables.filesOfMessage.decode(files.value).fileIds] };
    const held = { text, time: isoTime(time), versions: earlier.length, ...fileIds };
    yield { type: 'held_message', ...common, ...held };
    for (const version of earlier) {
      const former = tables.version.decode(version.value);
      yield { type: 'version', ...common, text: former.text, time: isoTime(former.time) };
    }
    yield* urgentLines(reader, id, seq);
  }
}

/** The fields that only some messages have. */
export function extrasOf({ replyTo, forwardedFrom, editTime, files, content }: MessageRecord) {
  return {
    ...(replyTo > 0 && { reply_to: replyTo }),
    ...(forwardedFrom !== null && { forwarded_from: forwardedFrom }),
    ...(editTime > 0 && { edit_time: isoTime(editTime) }),
    ...(files.length > 0 && { files: files.map(describeFile) }),
    ...(content && { content: describeContent(content) }),
  };
}

/** Reads rows that are sorted by the numbers of their messages. */
class BySeq {
  private next: Entry | undefined;

  constructor(private readonly entries: AsyncGenerator<Entry>) {}

  /** The rows of a message. Call this with increasing numbers. */
  async *of(seq: number): AsyncGenerator<Entry> {
    for (;;) {
      this.next ??= (await this.entries.next()).value as Entry | undefined;
      const found = this.next && Number(decodeKey(this.next.key)[3]);
      if (!this.next || found === undefined || found > seq) return;
      // Rows of deleted messages may remain. Skip them.
      if (found === seq) yield this.next;
      this.next = undefined;
    }
  }
}
