import { encodeEntry, encodeGroupEntry } from '../../../chat/membership/conversation-entries.js';
import { encodeAccount } from '../../../chat/people/account-lookup.js';
import { foldUsername } from '../../../chat/people/username.js';
import { tables } from '../../../chat/tables/tables.js';
import { externalIdHash } from '../../../features/single-sign-on/identities/external-id-hash.js';
import { mailTables } from '../../../features/notifications/email/mail-tables.js';
import { encodeTask } from '../../../chat/tasks/unfinished-tasks.js';
import { signInTables } from '../../../features/single-sign-on/tables.js';
import type { NewEntry } from '../../store-io/idempotent-writer.js';
import { botRows } from '../format/bot-field.js';
import { breakGlassRows } from '../format/break-glass-field.js';
import type { AccountPart, LineOf } from '../format/export-line.js';
import { factorsRow } from '../format/factors-field.js';
import { folderRows } from '../format/folders-field.js';
import { keywordsRow } from '../format/keywords-field.js';
import { personalRows } from '../format/personal-line.js';
import { quietRow } from '../format/quiet-field.js';
import { scheduledRows } from '../format/scheduled-line.js';
import { stickerRow } from '../format/sticker-line.js';
import { suspensionRow } from '../format/suspension-field.js';
import { teamRow } from '../format/team-field.js';
import { positionRows } from './import-threads.js';

/** The rows of an account, without those about its conversations. */
export function accountRows(line: LineOf<'account'>): readonly NewEntry[] {
  const { id, username, create_time, password_hash: passwordHash, deleting } = line;
  const { display_name: displayName = '', status = '', hides = [] } = line;
  const createTime = Date.parse(create_time);
  const state = deleting ? ('deleting' as const) : (line.state ?? ('active' as const));
  const account = encodeAccount({
    ...{ id, username, createTime, passwordHash, state, displayName, status },
    role: line.guest ? 'guest' : 'member',
    silenced: line.silenced ?? false,
    picture: line.picture ?? '',
    hidesPresence: hides.includes('presence'),
    hidesTyping: hides.includes('typing'),
    hidesReading: hides.includes('reading'),
  });
  const row = { key: tables.account.key(foldUsername(username)), value: account };
  if (state === 'reserved') return line.team ? [row, teamRow(username, line.team)] : [row];
  const rows = [
    row,
    { key: tables.profile.key(id), value: tables.profile.encode({ username, createTime, state }) },
    ...(line.mail ? [mailRow(id, line.mail)] : []),
    ...(line.layout
      ? [{ key: tables.preferences.key(id), value: tables.preferences.encode({ layout: line.layout }) }]
      : []),
    ...(line.quiet ? [quietRow(id, line.quiet)] : []),
    ...(line.keywords ? [keywordsRow(id, line.keywords)] : []),
    ...(line.second_factor ? [factorsRow(id, line.second_factor)] : []),
    ...(line.bot ? botRows({ id, username, createTime, silenced: line.silenced ?? false }, line.bot) : []),
    ...(line.sign_ins ?? []).flatMap((link) => linkRows(id, link)),
    ...(line.break_glass ? breakGlassRows(id, line.break_glass) : []),
    ...(line.suspension ? [suspensionRow(id, line.suspension)] : []),
    ...folderRows(id, line.folders),
  ];
  return deleting ? [deletionTask(id, username), ...rows] : rows;
}

/** The person counts as there, so that nothing is told of the time before the import. */
function mailRow(accountId: string, mail: NonNullable<LineOf<'account'>['mail']>): NewEntry {
  const { address, with_text: withText, language, secret } = mail;
  const value = mailTables.box.encode({
    ...{ address, withText, language, secret },
    ...{ isThere: true, awayTime: 0, toldTime: 0, failures: 0, retryTime: 0 },
  });
  return { key: mailTables.box.key(accountId), value };
}

function linkRows(
  accountId: string,
  { provider, issuer, subject, label, create_time: time }: NonNullable<LineOf<'account'>['sign_ins']>[number],
): readonly NewEntry[] {
  const hash = externalIdHash('person', issuer, subject);
  const about = { provider, issuer, subject, label, createTime: Date.parse(time) };
  const value = signInTables.link.encode({ ...about, username: '', admitted: true });
  return [
    { key: signInTables.person.key(hash), value: signInTables.person.encode({ accountId }) },
    { key: signInTables.link.key(accountId, hash), value },
  ];
}

/** The rows of an account about one conversation or group. */
export function accountPartRows(line: AccountPart): readonly NewEntry[] {
  const { account_id: id } = line;
  if (line.type === 'blocked') return blockedRows(line);
  if (line.type === 'thread_positions') return positionRows(line);
  if (line.type === 'stickers' || line.type === 'sticker') return [stickerRow(line)];
  if (line.type === 'scheduled') return scheduledRows(line);
  if (line.type === 'personal' || line.type === 'draft') return personalRows(line);
  const { conversation_id: conversationId } = line;
  if (line.type === 'hidden') {
    const own = new Set(line.own);
    return line.seqs.map((seq) => ({
      key: tables.hidden.key(id, conversationId, seq),
      value: tables.hidden.encode({ own: own.has(seq) }),
    }));
  }
  const { read_seq: readSeq, notifications } = line;
  const common = {
    readSeq,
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
    const value = encodeEntry({ ...common, readOthers: line.read_others, hiddenUnread: line.hidden_unread });
    return [{ key: tables.entry.key(id, conversationId), value }];
  }
  const { last_hidden: lastHidden, joined, answers_read: answersRead = 0 } = line;
  const value = encodeGroupEntry({ ...common, lastHidden, joined, answersRead, turn: importedTurn });
  return [{ key: tables.groupEntry.key(id, conversationId), value }];
}

function blockedRows({ account_id: accountId, people }: LineOf<'blocked'>): readonly NewEntry[] {
  const rows = people.map(({ id, time }) => ({
    key: tables.block.key(accountId, id),
    value: tables.block.encode({ createTime: Date.parse(time) }),
  }));
  return [
    { key: tables.blocking.key(accountId), value: tables.blocking.encode({ count: people.length }) },
    ...rows,
  ];
}

/** The `turn` of all members and former members. During an import, nobody joins or leaves. */
export const importedTurn = 1;

/** An unfinished deletion. The server completes it at its next start. */
export function deletionTask(accountId: string, username: string): NewEntry {
  const folded = foldUsername(username);
  const task = { kind: 'delete' as const, folded, keepSession: '', passwordHash: '' };
  return { key: tables.task.key(accountId), value: encodeTask(task) };
}
