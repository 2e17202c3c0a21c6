import { isGroupId } from '../../../chat/context/ids.js';
import { isoTime } from '../../../chat/context/iso-time.js';
import type { Sectioned } from '../../../chat/membership/sections.js';
import { readTeams } from '../../../chat/people/team-lookup.js';
import { preferencesOf } from '../../../chat/tables/preference-tables.js';
import type { AccountRecord, EntryRecord } from '../../../chat/tables/tables.js';
import { tables } from '../../../chat/tables/tables.js';
import { readSuspensions } from '../../../chat/service/suspension.js';
import { read } from '../../../chat/store-access/read-rows.js';
import { mailTables } from '../../../features/notifications/email/mail-tables.js';
import { quietTables } from '../../../features/notifications/quiet-hours/quiet-tables.js';
import { signInTables } from '../../../features/single-sign-on/tables.js';
import { decodeKey } from '../../../storage/kv/key-codec.js';
import type { Entry } from '../../../storage/kv/store.js';
import { corrupt } from '../../store-io/moment-reader.js';
import type { MomentReader } from '../../store-io/moment-reader.js';
import { readBots } from '../format/bot-field.js';
import { exportBreakGlass } from '../format/break-glass-field.js';
import type { CoreLine, FormatVersion, Line, LineOf } from '../format/export-line.js';
import { factorsOf } from '../format/factors-field.js';
import { exportFolders } from '../format/folders-field.js';
import { exportKeywords } from '../format/keywords-field.js';
import { exportPersonal } from '../format/personal-line.js';
import { exportQuiet } from '../format/quiet-field.js';
import { exportScheduled } from '../format/scheduled-line.js';
import { exportStickers } from '../format/sticker-line.js';
import { exportSuspension } from '../format/suspension-field.js';
import { exportTeam } from '../format/team-field.js';
import { AccountParts } from './account-parts.js';
import { exportPositions } from './export-threads.js';

/** Number of accounts per read. Each needs ten requests. */
const together = 45;
/** Maximum number of messages per `hidden` line. */
const hiddenTogether = 1_000;

/** Exports all accounts with their user partitions, in the order of their folded names. */
export async function* exportAccounts(reader: MomentReader, version: FormatVersion): AsyncGenerator<Line> {
  const parts = await AccountParts.open(reader, version);
  const limit = reader.pageSize;
  const breakGlass = version >= 6 ? await exportBreakGlass(reader) : undefined;
  const botOf = await readBots(reader, version >= 6);
  for await (const { entries } of reader.pages(tables.account.range(), Math.min(together, limit))) {
    const accounts = entries.map(({ value }) => tables.account.decode(value));
    const { results } = await reader.read(
      accounts.flatMap(({ id }) => {
        const own = [tables.entry.range(id), tables.hidden.range(id), tables.groupEntry.range(id)];
        return [
          { key: tables.task.key(id) },
          { key: tables.profile.key(id) },
          { key: tables.blocking.key(id) },
          { key: mailTables.box.key(id) },
          { key: quietTables.quiet.key(id) },
          { key: tables.factors.key(id) },
          signInTables.link.range(id),
          ...own.map((range) => ({ ...range, limit })),
        ];
      }),
    );
    const preferences =
      version >= 6 && accounts.length > 0
        ? (await reader.read(accounts.map(({ id }) => ({ key: tables.preferences.key(id) })))).results
        : [];
    const suspensions = await readSuspensions(reader, version >= 6 ? accounts.map(({ id }) => id) : []);
    const keywords = version >= 6 ? await exportKeywords(reader, accounts) : [];
    const found = await read(
      reader,
      accounts.map((account) => parts.ranges(account)),
    );
    for (const [i, account] of accounts.entries()) {
      const { id } = account;
      const [task, profile, blocking, mail, quiet, factors, links, ...lists] = results.slice(10 * i);
      const [own, hidden, groups] = lists;
      const line = accountLine(account, task?.[0], profile?.[0], [mail?.[0], quiet?.[0]], links);
      const secondFactor = line.deleting ? undefined : factorsOf(factors?.[0]);
      const bot = line.deleting || line.state === 'reserved' ? undefined : await botOf(id);
      const [team] = await readTeams(
        reader,
        version >= 6 && line.state === 'reserved' ? [account.username] : [],
      );
      const suspension = line.deleting ? undefined : suspensions.get(id);
      yield {
        ...line,
        ...(secondFactor && { second_factor: secondFactor }),
        ...(bot && { bot }),
        ...(!line.deleting && preferencesOf(preferences[i]?.[0])),
        ...(!line.deleting && keywords[i] && { keywords: keywords[i] }),
        ...(team && { team: exportTeam(team) }),
        ...(!line.deleting && breakGlass?.has(id) && { break_glass: breakGlass.get(id) }),
        ...(suspension && { suspension: exportSuspension(suspension) }),
        ...(version >= 6 && !line.deleting && (await exportFolders(reader, id))),
      };
      for await (const entry of reader.entries(tables.entry.range(id), own)) yield entryLine(id, entry);
      yield* hiddenLines(id, reader.entries(tables.hidden.range(id), hidden));
      // Version 1 has no groups. If there are none, these are entries of deleted groups.
      if (version === 1) continue;
      for await (const entry of reader.entries(tables.groupEntry.range(id), groups)) {
        const line = groupEntryLine(id, entry);
        yield line;
        if (line.last_hidden > 0) yield* exportHiddenIn(reader, id, line.conversation_id);
        if (version >= 4) yield* exportPositions(reader, id, line.conversation_id);
      }
      if (blocking?.[0]) yield await blockedLine(reader, id);
      if (version >= 3) yield* exportPersonal(reader, id);
      if (version >= 5) yield* exportScheduled(reader, id);
      if (version >= 6) yield* exportStickers(reader, id);
      yield* (await parts.convert(account, found[i] ?? [])).lines;
    }
  }
}

function accountLine(
  { id, username, createTime, passwordHash, state, displayName, status, ...rest }: AccountRecord,
  task: Entry | undefined,
  profile: Entry | undefined,
  [mail, quiet]: readonly (Entry | undefined)[],
  links: readonly Entry[] = [],
): LineOf<'account'> {
  const planned = task !== undefined && tables.task.decode(task.value).kind === 'delete';
  const deleting = planned || state === 'deleting';
  if (!profile && !deleting && state !== 'reserved') throw corrupt(`the account ${username} has no profile`);
  const { silenced, role, picture } = rest;
  const hides = [
    ...(rest.hidesPresence ? (['presence'] as const) : []),
    ...(rest.hidesTyping ? (['typing'] as const) : []),
    ...(rest.hidesReading ? (['reading'] as const) : []),
  ];
  return {
    type: 'account',
    id,
    username,
    create_time: isoTime(createTime),
    password_hash: deleting ? '' : passwordHash,
    deleting,
    ...(!deleting && displayName !== '' && { display_name: displayName }),
    ...(!deleting && picture !== '' && { picture }),
    ...(!deleting && status !== '' && { status }),
    ...(!deleting && hides.length > 0 && { hides }),
    ...(!deleting && (state === 'disabled' || state === 'reserved') && { state }),
    ...(!deleting && silenced && { silenced }),
    ...(!deleting && role === 'guest' && { guest: true as const }),
    ...(!deleting && mail && mailOf(mail)),
    ...(!deleting && quiet && { quiet: exportQuiet(quiet) }),
    ...(!deleting && links.length > 0 && { sign_ins: links.map(linkOf) }),
  };
}

function linkOf({ value }: Entry): NonNullable<LineOf<'account'>['sign_ins']>[number] {
  const { provider, issuer, subject, label, createTime } = signInTables.link.decode(value);
  return { provider, issuer, subject, label, create_time: isoTime(createTime) };
}

function mailOf({ value }: Entry): Pick<LineOf<'account'>, 'mail'> {
  const { address, withText, language, secret } = mailTables.box.decode(value);
  return address === '' ? {} : { mail: { address, with_text: withText, language, secret } };
}

async function blockedLine(reader: MomentReader, accountId: string): Promise<LineOf<'blocked'>> {
  const people: LineOf<'blocked'>['people'] = [];
  for await (const { key, value } of reader.entries(tables.block.range(accountId))) {
    people.push({ id: String(decodeKey(key)[3]), time: isoTime(tables.block.decode(value).createTime) });
  }
  return { type: 'blocked', account_id: accountId, people };
}

function entryLine(accountId: string, { key, value }: Entry): LineOf<'entry'> {
  const record = tables.entry.decode(value);
  return {
    type: 'entry',
    account_id: accountId,
    conversation_id: String(decodeKey(key)[3]),
    read_seq: record.readSeq,
    read_others: record.readOthers,
    hidden_unread: record.hiddenUnread,
    ...notificationsOf(record),
    ...markOf(record),
    ...sectionOf(record),
  };
}

function groupEntryLine(accountId: string, { key, value }: Entry): LineOf<'group_entry'> {
  const record = tables.groupEntry.decode(value);
  return {
    type: 'group_entry',
    account_id: accountId,
    conversation_id: String(decodeKey(key)[3]),
    read_seq: record.readSeq,
    last_hidden: record.lastHidden,
    joined: record.joined,
    ...(record.answersRead > 0 && { answers_read: record.answersRead }),
    ...notificationsOf(record),
    ...markOf(record),
    ...sectionOf(record),
  };
}

function markOf({ marked, markedAt, unreadFrom }: Pick<EntryRecord, 'marked' | 'markedAt' | 'unreadFrom'>) {
  return {
    ...(marked === 'unread' && { marked_unread: markedAt }),
    ...(unreadFrom ? { unread_from: unreadFrom } : {}),
  };
}

function sectionOf({ section: name, sectionTime }: Sectioned): Pick<LineOf<'entry'>, 'section'> {
  return name === 'main' ? {} : { section: { name, time: isoTime(sectionTime) } };
}

function notificationsOf({
  notifications: level,
  notificationsUntil: until,
}: Pick<EntryRecord, 'notifications' | 'notificationsUntil'>): Pick<LineOf<'entry'>, 'notifications'> {
  return level === '' ? {} : { notifications: { level, until: until > 0 ? isoTime(until) : null } };
}

async function* exportHiddenIn(
  reader: MomentReader,
  accountId: string,
  id: string,
): AsyncGenerator<CoreLine> {
  const start = tables.hidden.key(accountId, id, 0);
  const marks = reader.entries({ start, end: tables.hidden.key(accountId, id, Number.MAX_SAFE_INTEGER) });
  yield* hiddenLines(accountId, marks, true);
}

/** `inGroups`: whether to return the lines for groups or those for direct conversations. */
async function* hiddenLines(
  accountId: string,
  marks: AsyncIterable<Entry>,
  inGroups = false,
): AsyncGenerator<LineOf<'hidden'>> {
  let line: LineOf<'hidden'> | undefined;
  for await (const { key, value } of marks) {
    const [, , , conversationId, seq] = decodeKey(key) as [string, string, string, string, number];
    if (isGroupId(conversationId) !== inGroups) continue;
    if (line?.conversation_id !== conversationId || line.seqs.length === hiddenTogether) {
      if (line) yield line;
      line = { type: 'hidden', account_id: accountId, conversation_id: conversationId, seqs: [], own: [] };
    }
    line.seqs.push(seq);
    if (tables.hidden.decode(value).own) line.own.push(seq);
  }
  if (line) yield line;
}
