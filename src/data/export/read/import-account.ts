import { noEntry } from '../../../chat/membership/conversation-entries.js';
import { noGroupEntry } from '../../../chat/membership/group-entries.js';
import { foldUsername } from '../../../chat/people/username.js';
import type { AccountRecord } from '../../../chat/tables/account-tables.js';
import { tables } from '../../../chat/tables/tables.js';
import { taskRecord } from '../../../chat/tasks/unfinished-tasks.js';
import type { EntryLine, LineOf } from '../../../export-format/export-line.js';
import { fieldsIn } from '../../../export-format/export-part.js';
import type { NewEntry } from '../../../storage/kv/store.js';
import { accountFields } from '../parts/all-parts.js';

const importedFields = accountFields.toSorted(
  (one, other) => (one.importPosition ?? one.position) - (other.importPosition ?? other.position),
);

/** The rows of an account, without those about its conversations. */
export function accountRows(line: LineOf<'account'>): readonly NewEntry[] {
  const { id, username, create_time, password_hash: passwordHash, deleting } = line;
  const { display_name: displayName = '', status = '', hides = [] } = line;
  const createTime = Date.parse(create_time);
  const state = deleting ? ('deleting' as const) : (line.state ?? ('active' as const));
  const account: AccountRecord = {
    id,
    username,
    createTime,
    passwordHash,
    state,
    displayName,
    status,
    role: line.guest ? 'guest' : 'member',
    silenced: line.silenced ?? false,
    picture: line.picture ?? '',
    title: line.title ?? '',
    timeZone: line.time_zone ?? '',
    hidesTimeZone: line.time_zone === '',
    statusExpireTime: line.status_expire_time === undefined ? 0 : Date.parse(line.status_expire_time),
    hidesPresence: hides.includes('presence'),
    hidesTyping: hides.includes('typing'),
    hidesReading: hides.includes('reading'),
  };
  const fields = importedFields.filter(
    ({ ofReservedName = false }) => ofReservedName === (state === 'reserved'),
  );
  return [
    ...(deleting ? [deletionTask(id, username)] : []),
    tables.account.at(foldUsername(username)).with(account),
    ...(state === 'reserved' ? [] : [tables.profile.at(id).with({ username, createTime, state })]),
    ...fieldsIn(line, fields).flatMap(([field, value]) => field.toRows(value, account)),
  ];
}

/** The rows of an account about one conversation or group. */
export function entryRows(line: EntryLine): readonly NewEntry[] {
  const { account_id: id, conversation_id: conversationId } = line;
  if (line.type === 'thread_positions')
    return line.positions.map(([root, readSeq]) =>
      tables.position.at(id, conversationId, root).with({ readSeq }),
    );
  if (line.type === 'hidden') {
    const own = new Set(line.own);
    return line.seqs.map((seq) => tables.hidden.at(id, conversationId, seq).with({ own: own.has(seq) }));
  }
  const { read_seq: readSeq, answers_read: answersRead = 0, notifications } = line;
  const common = {
    readSeq,
    answersRead,
    notifications: notifications?.level ?? ('' as const),
    notificationsUntil: notifications?.until ? Date.parse(notifications.until) : 0,
    marked: line.marked_unread === undefined ? ('' as const) : ('unread' as const),
    markedAt: line.marked_unread ?? 0,
    ...(line.unread_from ? { unreadFrom: line.unread_from, markVersion: 1 } : {}),
    ...(line.section && {
      section: line.section.name,
      sectionTime: Math.max(1, Date.parse(line.section.time)),
    }),
  };
  if (line.type === 'entry') {
    const counts = { readOthers: line.read_others, hiddenUnread: line.hidden_unread };
    return [tables.entry.at(id, conversationId).with({ ...noEntry, ...common, ...counts })];
  }
  const { last_hidden: lastHidden, joined } = line;
  const entry = { ...noGroupEntry, ...common, lastHidden, joined, turn: importedTurn };
  return [tables.groupEntry.at(id, conversationId).with(entry)];
}

/** The `turn` of all members and former members. During an import, nobody joins or leaves. */
export const importedTurn = 1;

/** An unfinished deletion. The server completes it at its next start. */
export function deletionTask(accountId: string, username: string): NewEntry {
  const folded = foldUsername(username);
  const task = { kind: 'delete' as const, folded, keepSession: '', passwordHash: '' };
  return tables.task.at(accountId).with(taskRecord(task));
}
