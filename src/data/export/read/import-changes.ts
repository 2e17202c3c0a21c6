import { plainMessage } from '../../../chat/message-log/message-log.js';
import { historyOf } from '../../../chat/tables/alert-tables.js';
import { fileWrites } from '../../../chat/tables/attached-file.js';
import type { PinsRecord } from '../../../chat/tables/change-tables.js';
import { tables } from '../../../chat/tables/tables.js';
import type { MessageRecord } from '../../../chat/tables/message-record.js';
import { storedContent, type ContentField } from '../../../export-format/content-field.js';
import type { ChangeLine } from '../../../export-format/export-line.js';
import { attachedFile } from '../../../export-format/file-line.js';
import type { NewEntry } from '../../../storage/kv/store.js';

/** Converts the lines about changes to messages into rows. Expects them in their order. */
export class ImportedChanges {
  private pins: PinsRecord = { seqs: [], people: [], times: [] };
  private version = 0;

  constructor(private readonly id: string) {}

  rows(line: ChangeLine): readonly NewEntry[] {
    const { id } = this;
    const { seq } = line;
    if (line.type === 'version') {
      this.version += 1;
      return [
        tables.version.at(id, seq, this.version).with({ text: line.text, time: Date.parse(line.time) }),
      ];
    }
    if (line.type === 'reaction') {
      const { emoji, order, account_id: accountId, number } = line;
      return [
        tables.reaction.at(id, seq, emoji, order, accountId).with({ number }),
        tables.reacted.at(id, accountId, seq, emoji).with({ order }),
      ];
    }
    if (line.type === 'recipients') {
      return [tables.urgentRecipients.at(id, seq, line.step).with({ numbers: line.numbers })];
    }
    if (line.type === 'acknowledgement') {
      return [tables.acknowledgement.at(id, seq, line.number).with({ time: Date.parse(line.time) })];
    }
    this.version = 0;
    if (line.type === 'held_message') {
      return [
        tables.kept.at(id, seq).with({ text: line.text, time: Date.parse(line.time) }),
        ...fileRows(id, seq, line.file_ids),
      ];
    }
    const { edits, versions, reactions, pinned } = line;
    if (pinned) {
      const { seqs, people, times } = this.pins;
      this.pins = {
        seqs: [...seqs, seq],
        people: [...people, pinned.by],
        times: [...times, Date.parse(pinned.time)],
      };
    }
    return [
      tables.annotation.at(id, seq).with({
        // The new store has a new change log, so nobody can continue from entries in the old one.
        entry: 0,
        versions,
        edits,
        pinned: pinned !== undefined,
        emojis: reactions.map(({ emoji }) => emoji),
        counts: reactions.map(({ count }) => count),
        optionIds: line.option_ids,
      }),
    ];
  }

  /** The rows for all lines. Call this at the end. */
  end(): readonly NewEntry[] {
    if (this.pins.seqs.length === 0) return [];
    return [tables.pins.at(this.id).with(this.pins)];
  }
}

/** The rows by which the files of a message are found. */
export function fileRows(id: string, seq: number, fileIds: readonly string[] = []): readonly NewEntry[] {
  return fileIds.length === 0 ? [] : fileWrites(id, seq, fileIds);
}

/** The row by which an urgent message is found in the history of alerts. */
export function alertRows(
  id: string,
  seq: number,
  { content, createTime }: MessageRecord,
): readonly NewEntry[] {
  return content?.type === 'urgent'
    ? [tables.alertHistory.at(id, createTime, seq).with(historyOf(content))]
    : [];
}

/** The fields that only some messages have. */
export function importedExtras(line: {
  readonly reply_to?: number | undefined;
  readonly forwarded_from?: string | undefined;
  readonly edit_time?: string | undefined;
  readonly content?: ContentField | undefined;
  readonly files?: readonly Parameters<typeof attachedFile>[0][] | undefined;
}) {
  return {
    ...plainMessage,
    content: line.content && storedContent(line.content),
    replyTo: line.reply_to ?? 0,
    forwardedFrom: line.forwarded_from ?? null,
    editTime: line.edit_time === undefined ? 0 : Date.parse(line.edit_time),
    files: line.files?.map(attachedFile) ?? [],
  };
}
