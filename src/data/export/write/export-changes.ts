import { isoTime } from '../../../chat/context/iso-time.js';
import type { MessageRecord } from '../../../chat/tables/message-record.js';
import { tables } from '../../../chat/tables/tables.js';
import type { LegalHoldList, IsHeld } from '../../../chat/service/legal-hold-list.js';
import { read, readRow } from '../../../chat/store-access/read-rows.js';
import { latestFirst } from '../../../chat/tables/latest-first.js';
import type { RowOf } from '../../../chat/tables/table.js';
import { ownersStep } from '../../../chat/tables/urgent-tables.js';
import type { KeyPart } from '../../../storage/kv/key-codec.js';
import type { MomentReader } from '../../store-io/moment-reader.js';
import { describeContent } from '../../../export-format/content-field.js';
import type { ChangeLine } from '../../../export-format/export-line.js';
import { describeFile } from '../../../export-format/file-line.js';

/** Exports the changes to a conversation's messages, message by message. */
export async function* exportChanges(reader: MomentReader, id: string): AsyncGenerator<ChangeLine> {
  const pins = (await readRow(reader, tables.pins.at(id)))?.record;
  const versions = new BySeq(reader.rows(tables.version.range(id)));
  const reactions = new BySeq(reader.rows(tables.reaction.range(id)));
  const common = { conversation_id: id };
  for await (const { parts, record: annotation } of reader.rows(tables.annotation.range(id))) {
    const [, seq] = parts;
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
    for await (const row of versions.of(seq)) yield versionLine(row);
    for await (const { parts, record } of reactions.of(seq)) {
      const [, , emoji, order, accountId] = parts;
      yield { type: 'reaction', ...common, seq, emoji, order, account_id: accountId, number: record.number };
    }
    if (annotation.optionIds?.length === 0) yield* urgentLines(reader, id, seq);
  }
}

function versionLine({ parts: [id, seq], record }: RowOf<typeof tables.version>): ChangeLine {
  return { type: 'version', conversation_id: id, seq, text: record.text, time: isoTime(record.time) };
}

async function* urgentLines(reader: MomentReader, id: string, seq: number): AsyncGenerator<ChangeLine> {
  const common = { conversation_id: id, seq };
  for await (const { parts, record } of reader.rows(tables.urgentRecipients.range(id, seq))) {
    const [, , step] = parts;
    // The owners and other people whom no step has added belong to the timeline, which exports leave out.
    if (step < ownersStep) yield { type: 'recipients', ...common, step, numbers: [...record.numbers] };
  }
  for await (const { parts, record } of reader.rows(tables.acknowledgement.range(id, seq))) {
    const [, , number] = parts;
    yield { type: 'acknowledgement', ...common, number, time: isoTime(record.time) };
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
  for await (const kept of reader.rows(tables.kept.range(id))) {
    if (isFirst) isHeld = await holds.inConversation(reader, id);
    isFirst = false;
    if (!isHeld) return;
    const [, seq] = kept.parts;
    const [message, [last], files] = await read(reader, [
      tables.message.at(id, seq),
      tables.version.range(id, seq).last(1),
      tables.filesOfMessage.at(id, latestFirst(seq)),
    ]);
    const record = message?.record;
    // Skip texts whose message still exists because its deletion has failed, and texts whose hold has ended
    // but which are not erased yet.
    if (record?.text !== null || !isHeld(record.sender)) continue;
    const common = { conversation_id: id, seq };
    const { text, time } = kept.record;
    const fileIds = files && { file_ids: [...files.record.fileIds] };
    const held = { text, time: isoTime(time), versions: last?.parts[2] ?? 0, ...fileIds };
    yield { type: 'held_message', ...common, ...held };
    if (last) for await (const row of reader.rows(tables.version.range(id, seq))) yield versionLine(row);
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
class BySeq<R extends { readonly parts: readonly [id: string, seq: number, ...KeyPart[]] }> {
  private next: R | undefined;

  constructor(private readonly rows: AsyncGenerator<R>) {}

  /** The rows of a message. Call this with increasing numbers. */
  async *of(seq: number): AsyncGenerator<R> {
    for (;;) {
      this.next ??= (await this.rows.next()).value as R | undefined;
      if (!this.next) return;
      const [, found] = this.next.parts;
      if (found > seq) return;
      // Rows of deleted messages may remain. Skip them.
      if (found === seq) yield this.next;
      this.next = undefined;
    }
  }
}
