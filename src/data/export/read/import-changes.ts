import { plainMessage } from '../../../chat/message-log/message-log.js';
import { fileWrites } from '../../../chat/tables/attached-file.js';
import type { PinsRecord } from '../../../chat/tables/change-tables.js';
import { tables } from '../../../chat/tables/tables.js';
import type { NewEntry } from '../../store-io/idempotent-writer.js';
import { storedContent } from '../format/content-field.js';
import type { ContentField } from '../format/content-field.js';
import type { ChangeLine } from '../format/export-line.js';
import { attachedFile } from '../format/file-line.js';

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
      const value = tables.version.encode({ text: line.text, time: Date.parse(line.time) });
      return [{ key: tables.version.key(id, seq, this.version), value }];
    }
    if (line.type === 'reaction') {
      const { emoji, order, account_id: accountId, number } = line;
      return [
        {
          key: tables.reaction.key(id, seq, emoji, order, accountId),
          value: tables.reaction.encode({ number }),
        },
        { key: tables.reacted.key(id, accountId, seq, emoji), value: tables.reacted.encode({ order }) },
      ];
    }
    if (line.type === 'recipients') {
      const value = tables.urgentRecipients.encode({ numbers: line.numbers });
      return [{ key: tables.urgentRecipients.key(id, seq, line.step), value }];
    }
    if (line.type === 'acknowledgement') {
      const value = tables.acknowledgement.encode({ time: Date.parse(line.time) });
      return [{ key: tables.acknowledgement.key(id, seq, line.number), value }];
    }
    this.version = 0;
    if (line.type === 'held_message') {
      const value = tables.version.encode({ text: line.text, time: Date.parse(line.time) });
      return [{ key: tables.kept.key(id, seq), value }, ...fileRows(id, seq, line.file_ids)];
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
    const value = tables.annotation.encode({
      // The new store has a new change log, so nobody can continue from entries in the old one.
      entry: 0,
      versions,
      edits,
      pinned: pinned !== undefined,
      emojis: reactions.map(({ emoji }) => emoji),
      counts: reactions.map(({ count }) => count),
      optionIds: line.option_ids,
    });
    return [{ key: tables.annotation.key(id, seq), value }];
  }

  /** The rows for all lines. Call this at the end. */
  end(): readonly NewEntry[] {
    if (this.pins.seqs.length === 0) return [];
    return [{ key: tables.pins.key(this.id), value: tables.pins.encode(this.pins) }];
  }
}

/** The rows by which the files of a message are found. */
export function fileRows(id: string, seq: number, fileIds: readonly string[] = []): readonly NewEntry[] {
  return fileIds.length === 0 ? [] : fileWrites(id, seq, fileIds);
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
