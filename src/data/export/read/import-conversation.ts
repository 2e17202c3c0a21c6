import { emptyHead, encodeHead } from '../../../chat/membership/direct-heads.js';
import { putMessage } from '../../../chat/message-log/message-log.js';
import type { MessageRecord } from '../../../chat/tables/message-record.js';
import { tables } from '../../../chat/tables/tables.js';
import { blocksOf } from '../../../export-format/block-line.js';
import { isChangeLine, type ConversationPart, type LineOf } from '../../../export-format/export-line.js';
import type { NewEntry } from '../../../storage/kv/store.js';
import { ImportedChanges, alertRows, fileRows, importedExtras } from './import-changes.js';
import { ImportedThreads } from './import-threads.js';

/** Converts the lines of a direct conversation into rows. Expects them in their order. */
export class ImportedConversation {
  private readonly id: string;
  private readonly memberIds: readonly string[];
  private readonly counts: number[];
  private readonly changes: ImportedChanges;
  private readonly threads: ImportedThreads;

  constructor({ id, member_ids }: LineOf<'conversation'>) {
    this.id = id;
    this.changes = new ImportedChanges(id);
    this.threads = new ImportedThreads(id);
    this.memberIds = member_ids;
    this.counts = member_ids.map(() => 0);
  }

  rows(line: ConversationPart): readonly NewEntry[] {
    if (isChangeLine(line)) return this.changes.rows(line);
    if (line.type === 'message')
      return [
        ...this.message(line),
        ...fileRows(
          this.id,
          line.seq,
          line.files?.map(({ id }) => id),
        ),
      ];
    if (line.type === 'thread') return this.threads.rows(line);
    if (line.type === 'deletion') return [deletionRow(line)];
    return line.type === 'head' ? this.end(line) : [];
  }

  private message(line: LineOf<'message'>): readonly NewEntry[] {
    const { seq, sender_id, create_time, client_message_id: clientMessageId, text } = line;
    const sender = this.memberIds.indexOf(sender_id);
    const ordinal = (this.counts[sender] ?? 0) + 1;
    this.counts[sender] = ordinal;
    const record: MessageRecord = {
      sender,
      ordinal,
      createTime: Date.parse(create_time),
      clientMessageId,
      text,
      // Revisions of the old store mean nothing in this one. 0 is older than every commit here.
      appended: text === null || line.edit_time !== undefined ? 0 : null,
      mentions: [],
      event: '',
      subjects: [],
      ...importedExtras(line),
      thread: line.thread ?? 0,
      alsoToGroup: line.also_to_group ?? false,
    };
    return [
      putMessage(this.id, seq, record),
      ...this.threads.message(seq, record),
      ...alertRows(this.id, seq, record),
    ];
  }

  private end(line: LineOf<'head'>): readonly NewEntry[] {
    const { head_seq: seq, last_time, closed, counts, deletions, members } = line;
    const info = {
      memberIds: this.memberIds,
      memberNames: members.map(({ username }) => username),
      memberDeleted: members.map(({ deleted }) => deleted),
    };
    const head = {
      seq,
      lastTime: Date.parse(last_time),
      closed,
      counts,
      deletions,
      threadTurn: this.threads.turn,
      ...blocksOf(line.blocks),
    };
    return [
      ...this.changes.end(),
      ...this.threads.end(),
      tables.info.at(this.id).with(info),
      { key: tables.head.key(this.id), value: encodeHead(head) },
    ];
  }
}

export function unopenedRow({ id, blocks }: LineOf<'unopened'>): NewEntry {
  return { key: tables.head.key(id), value: encodeHead({ ...emptyHead(2), ...blocksOf(blocks) }) };
}

export function deletionRow({ conversation_id: id, number, seqs }: LineOf<'deletion'>): NewEntry {
  return tables.deletion.at(id, number).with({ seqs, changed: false });
}
