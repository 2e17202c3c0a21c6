import { isoTime } from '../../../chat/context/iso-time.js';
import type { StoredMessage } from '../../../chat/message-log/message-log.js';
import type { MemberRecord } from '../../../chat/tables/group-tables.js';
import { tables } from '../../../chat/tables/tables.js';
import type { LegalHoldList } from '../../../chat/service/legal-hold-list.js';
import { read } from '../../../chat/store-access/read-rows.js';
import type { RowOf } from '../../../chat/tables/table.js';
import { encryptionTables } from '../../../features/identity/encryption-keys/tables.js';
import { isEncrypted } from '../../../model/content/encryption.js';
import type { MomentReader } from '../../store-io/moment-reader.js';
import type { CoreLine, LineOf } from '../../../export-format/export-line.js';
import { describePolicy } from '../../../export-format/policy-field.js';
import { exportChanges, exportHeld, extrasOf } from './export-changes.js';
import { deletionLines, messagesIn } from './export-log.js';
import { exportThreads, placeOf } from './export-threads.js';

/** Exports a group. `ending`: it is being deleted. A deleted group under a legal hold still has all its data. */
export async function* exportGroup(
  reader: MomentReader,
  id: string,
  ending: boolean,
  holds: LegalHoldList,
): AsyncGenerator<CoreLine> {
  const [stored, storedHead, policy] = await read(reader, [
    tables.group.at(id),
    tables.groupHead.at(id),
    tables.escalationPolicy.at(id),
  ]);
  const head = storedHead?.record;
  const deleted = ending || head?.closed === true;
  if (!stored || !head || (deleted && !(await holds.inConversation(reader, id)))) {
    yield { type: 'deleted_group', id };
    return;
  }
  const line = groupLine(stored, head.lastNumber);
  if (policy) line.escalation = describePolicy(policy.record);
  yield deleted ? { ...line, deleted } : line;
  let memberCount = 0;
  const numbers = new Uint8Array(head.lastNumber + 1);
  for await (const { record: member } of reader.rows(tables.member.range(id))) {
    numbers[member.number] = 1;
    if (member.state === 'in') memberCount += 1;
    yield memberLine(id, member);
  }
  for await (const { parts, record } of reader.rows(tables.person.range(id))) {
    const [, number] = parts;
    if (!numbers[number])
      yield { type: 'deleted_member', conversation_id: id, number, account_id: record.accountId };
  }
  let invitations = 0;
  for await (const row of reader.rows(tables.invitation.range(id))) {
    invitations += 1;
    yield invitationLine(row);
  }
  if (isEncrypted(id))
    for await (const { parts, record } of reader.rows(encryptionTables.rosterEntry.range(id)))
      yield { type: 'roster_entry', conversation_id: id, position: parts[1], ...record };
  for await (const messages of messagesIn(reader, id, head.seq)) {
    for (const message of messages) yield messageLine(id, message);
  }
  yield* exportChanges(reader, id);
  yield* exportHeld(reader, id, holds);
  if (head.threadTurn > 0) yield* exportThreads(reader, id, (number) => numbers[number] === 1);
  if (head.reports > 0) {
    for await (const row of reader.rows(tables.report.range(id))) yield reportLine(row);
  }
  const deletions = yield* deletionLines(reader, id, head.deletions);
  yield {
    type: 'group_head',
    conversation_id: id,
    head_seq: head.seq,
    last_time: isoTime(head.lastTime),
    deletions,
    member_count: memberCount,
    invitations,
  };
}

function groupLine(
  { parts: [id], record: group }: RowOf<typeof tables.group>,
  lastNumber: number,
): LineOf<'group'> {
  const { title, topic, handle, join, posting, adding, owners, moderators, newcomers } = group;
  return {
    type: 'group',
    id,
    create_time: isoTime(group.createTime),
    title,
    topic,
    handle,
    join,
    history: group.history === 'all' ? 'all' : 'since_joining',
    posting,
    adding,
    owners: [...owners],
    moderators: [...moderators],
    newcomers: [...newcomers],
    ...(group.readersFrom > 0 && { readers_from: group.readersFrom }),
    ...(group.allReadersFrom > 0 && { all_readers_from: group.allReadersFrom }),
    last_number: lastNumber,
    ...(group.retentionDays > 0 && { retention_days: group.retentionDays }),
    ...(group.retentionFixed && { retention_fixed: true as const }),
    ...(group.picture !== '' && { picture: group.picture }),
    ...(group.topics && { topics: true as const }),
    ...(group.preview && { preview: true as const }),
    ...(group.readOnly && { read_only: true as const }),
    ...(group.archivePreview && { archive_preview: true as const }),
  };
}

function memberLine(id: string, member: MemberRecord): LineOf<'member'> {
  const { number, accountId, username, role, state, since, readable, readBefore } = member;
  return {
    type: 'member',
    conversation_id: id,
    number,
    account_id: accountId,
    username,
    role,
    state,
    since,
    readable: [...readable],
    ...(readBefore.length > 0 && { read_before: [...readBefore] }),
  };
}

function invitationLine({
  parts: [id, invitationId],
  record,
}: RowOf<typeof tables.invitation>): LineOf<'invitation'> {
  const { creator, createTime, expireTime, maxUses, uses, readable } = record;
  return {
    type: 'invitation',
    conversation_id: id,
    id: invitationId,
    creator,
    create_time: isoTime(createTime),
    expire_time: isoTime(expireTime),
    max_uses: maxUses,
    uses,
    readable: [...readable],
  };
}

function reportLine({ parts: [id, seq], record }: RowOf<typeof tables.report>): LineOf<'report'> {
  const { reporters, reasons, times } = record;
  const reports = reporters.map((reporter, i) => ({
    reporter,
    reason: reasons[i] ?? '',
    time: isoTime(times[i] ?? 0),
  }));
  return { type: 'report', conversation_id: id, seq, reports };
}

function messageLine(id: string, { seq, record }: StoredMessage): LineOf<'group_message' | 'group_event'> {
  const { sender, createTime, clientMessageId, text, mentions, event, subjects } = record;
  const common = { conversation_id: id, seq, sender, create_time: isoTime(createTime), text };
  if (event !== '') return { type: 'group_event', ...common, event, members: [...subjects] };
  return {
    type: 'group_message',
    ...common,
    client_message_id: clientMessageId,
    // Deleting a text also deletes its mentions.
    mentions: text === null ? [] : [...mentions],
    ...(record.teams && {
      teams: record.teams.map(([name, members, skipped]) => ({ name, members: [...members], skipped })),
    }),
    ...extrasOf(record),
    ...(record.answered > 0 && { answered: record.answered }),
    ...placeOf(record),
  };
}
