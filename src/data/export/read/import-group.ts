import { emptyGroupHead } from '../../../chat/commits/groups/group-commit-builder.js';
import { mentionRows } from '../../../chat/message-log/mention-rows.js';
import { plainMessage, putMessage } from '../../../chat/message-log/message-log.js';
import { foldUsername } from '../../../chat/people/username.js';
import type { GroupHeadRecord } from '../../../chat/tables/group-tables.js';
import { isImported } from '../../../chat/tables/imported-id.js';
import type { MessageRecord } from '../../../chat/tables/message-record.js';
import { tables } from '../../../chat/tables/tables.js';
import {
  blockOf,
  isAside,
  noSenders,
  senderBlock,
  withAside,
  withSender,
} from '../../../chat/tables/sender-blocks.js';
import { encryptionTables } from '../../../features/identity/encryption-keys/tables.js';
import { isChangeLine, type ConversationPart, type LineOf } from '../../../export-format/export-line.js';
import { storedPolicy } from '../../../export-format/policy-field.js';
import type { NewEntry } from '../../../storage/kv/store.js';
import { importedTurn } from './import-account.js';
import { ImportedChanges, alertRows, fileRows, importedExtras } from './import-changes.js';
import { deletionRow } from './import-conversation.js';
import { ImportedThreads } from './import-threads.js';

/**
 * Converts the lines of a group into the rows of its partition. Expects them in their order. The file leaves
 * out what the lines imply: who sent which messages, which messages mention whom, and the number of members.
 * This class computes it.
 */
export class ImportedGroup {
  /** `changes` is never 0: clients of an encrypted group send that version to look for a message without storing it. */
  private head: GroupHeadRecord = { ...emptyGroupHead, changes: 1 };
  private readonly reported = { seqs: [] as number[], first: [] as number[] };

  private readonly changes: ImportedChanges;
  private readonly threads: ImportedThreads;

  constructor(private readonly group: LineOf<'group'>) {
    this.changes = new ImportedChanges(group.id);
    this.threads = new ImportedThreads(group.id);
  }

  /** Rows for the first line. They include the handle, which has its own partition. */
  settings(): readonly NewEntry[] {
    const { id, create_time, history, last_number, retention_days: retentionDays = 0, ...line } = this.group;
    this.head = { ...this.head, lastNumber: last_number };
    const { title, topic, handle, join, posting, adding, owners, moderators, newcomers } = line;
    const value = tables.group.encode({
      title,
      topic,
      handle,
      join,
      posting,
      adding,
      owners,
      moderators,
      newcomers,
      createTime: Date.parse(create_time),
      history: history === 'all' ? 'all' : 'sinceJoining',
      readersFrom: line.readers_from ?? 0,
      allReadersFrom: line.all_readers_from ?? 0,
      retentionDays,
      retentionFixed: line.retention_fixed ?? false,
      picture: line.picture ?? '',
      topics: line.topics ?? false,
      preview: line.preview ?? false,
      readOnly: line.read_only ?? false,
      archivePreview: line.archive_preview ?? false,
    });
    const rows = [{ key: tables.group.key(id), value }];
    if (line.escalation) rows.push(tables.escalationPolicy.at(id).with(storedPolicy(line.escalation)));
    if (handle === '' || line.deleted) return rows;
    // A time that is long past, so that the reservation counts as complete.
    return [...rows, tables.handle.at(handle.toLowerCase()).with({ groupId: id, time: 0 })];
  }

  /** Rows for a line after the first one. */
  rows(line: ConversationPart): readonly NewEntry[] {
    if (isChangeLine(line)) return this.changes.rows(line);
    if (line.type === 'member') return this.member(line);
    if (line.type === 'deleted_member') return [this.person(line.number, line.account_id, '')];
    if (line.type === 'invitation') return [this.invitation(line)];
    if (line.type === 'roster_entry') return [this.rosterEntry(line)];
    if (line.type === 'group_message') return this.message(line);
    if (line.type === 'group_event') return this.event(line);
    if (line.type === 'thread' || line.type === 'followers') return this.threads.rows(line);
    if (line.type === 'report') return [this.report(line)];
    if (line.type === 'deletion') return [deletionRow(line)];
    return line.type === 'group_head'
      ? [...this.changes.end(), ...this.threads.end(), ...this.end(line)]
      : [];
  }

  private member(line: LineOf<'member'>): readonly NewEntry[] {
    const { account_id: accountId, username, number, role, state, since, readable } = line;
    if (state === 'in') this.head = { ...this.head, memberCount: this.head.memberCount + 1 };
    const { read_before: readBefore = [] } = line;
    const about = { accountId, username, number, role, state };
    const record = { ...about, turn: importedTurn, since, readable, readBefore };
    const key = tables.member.key(this.group.id, foldUsername(username));
    return [{ key, value: tables.member.encode(record) }, this.person(number, accountId, username)];
  }

  private person(number: number, accountId: string, username: string): NewEntry {
    return tables.person.at(this.group.id, number).with({ accountId, username });
  }

  private invitation(line: LineOf<'invitation'>): NewEntry {
    const { creator, create_time, expire_time, max_uses: maxUses, uses, readable } = line;
    const createTime = Date.parse(create_time);
    const expireTime = Date.parse(expire_time);
    return tables.invitation
      .at(this.group.id, line.id)
      .with({ creator, createTime, expireTime, maxUses, uses, readable });
  }

  private rosterEntry({ position, statement, signature }: LineOf<'roster_entry'>): NewEntry {
    return encryptionTables.rosterEntry.at(this.group.id, position).with({ statement, signature });
  }

  private message(line: LineOf<'group_message'>): readonly NewEntry[] {
    const { sender, client_message_id: clientMessageId, mentions } = line;
    const { thread = 0, also_to_group: alsoToGroup = false, title = '', answered = 0 } = line;
    const teams = line.teams?.map(({ name, members, skipped }) => [name, members, skipped] as const);
    const extras = { ...importedExtras(line), teams, answered, thread, alsoToGroup, title };
    const rows = this.log(line, { clientMessageId, mentions, event: '', subjects: [], ...extras });
    if (teams) this.head = { ...this.head, hasTeams: true };
    const { id } = this.group;
    return [
      ...rows,
      ...Array.from(mentionRows({ sender, mentions, teams }), ([number, row]) =>
        tables.mention.at(id, number, line.seq).with(row),
      ),
      ...fileRows(
        id,
        line.seq,
        line.files?.map((file) => file.id),
      ),
    ];
  }

  private event(line: LineOf<'group_event'>): readonly NewEntry[] {
    const { event, members: subjects } = line;
    return this.log(line, { clientMessageId: '', mentions: [], event, subjects, ...plainMessage });
  }

  private log(
    { seq, sender, create_time, text }: LineOf<'group_message' | 'group_event'>,
    about: Omit<MessageRecord, 'sender' | 'ordinal' | 'createTime' | 'text' | 'appended'>,
  ): NewEntry[] {
    const { id } = this.group;
    const createTime = Date.parse(create_time);
    // Revisions of the old store mean nothing in this one. 0 is older than every commit here.
    const appended = text === null || about.editTime > 0 ? 0 : null;
    const record = { sender, ordinal: 0, createTime, text, appended, ...about };
    const { key, value } = putMessage(id, seq, record);
    const rows = [{ key, value }, ...this.threads.message(seq, record), ...alertRows(id, seq, record)];
    const counts = text !== null && about.event === '' && !isImported(record);
    let senders = withSender(this.head.senders, counts ? sender : 0);
    senders = withAside(senders, isAside(record));
    if (seq % senderBlock === 0) {
      rows.push(tables.senders.at(id, blockOf(seq)).with({ senders }));
      senders = noSenders;
    }
    const lastMention = about.mentions.length > 0 ? seq : this.head.lastMention;
    this.head = { ...this.head, seq, lastTime: createTime, lastMention, senders };
    return rows;
  }

  private report({ seq, reports }: LineOf<'report'>): NewEntry {
    this.reported.seqs.push(seq);
    this.reported.first.push(reports[0]?.reporter ?? 0);
    return tables.report.at(this.group.id, seq).with({
      reporters: reports.map(({ reporter }) => reporter),
      reasons: reports.map(({ reason }) => reason),
      times: reports.map(({ time }) => Date.parse(time)),
    });
  }

  private end({ deletions }: LineOf<'group_head'>): readonly NewEntry[] {
    const { id } = this.group;
    const { reported } = this;
    const reports = reported.seqs.length;
    const closed = this.group.deleted ?? false;
    const head = {
      key: tables.groupHead.key(id),
      value: tables.groupHead.encode({
        ...this.head,
        deletions,
        reports,
        closed,
        threadTurn: this.threads.turn,
      }),
    };
    if (reports === 0) return [head];
    return [tables.reported.at(id).with(reported), head];
  }
}

/** The permanent row that keeps a deleted group's id from being used again. */
export function deletedGroupRow({ id }: LineOf<'deleted_group'>): NewEntry {
  return {
    key: tables.groupHead.key(id),
    value: tables.groupHead.encode({ ...emptyGroupHead, closed: true }),
  };
}
