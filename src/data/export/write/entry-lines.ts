import { isGroupId } from '../../../chat/context/ids.js';
import { isoTime } from '../../../chat/context/iso-time.js';
import type { RowOf } from '../../../chat/tables/table.js';
import { tables } from '../../../chat/tables/tables.js';
import type { MomentReader } from '../../store-io/moment-reader.js';
import type { EntryLine, LineOf } from '../../../export-format/export-line.js';
import { exportPositions } from './export-threads.js';

/** Maximum number of messages per `hidden` line. */
const hiddenTogether = 1_000;

type EntryRow = RowOf<typeof tables.entry>;
type GroupEntryRow = RowOf<typeof tables.groupEntry>;
type HiddenRow = RowOf<typeof tables.hidden>;

/** An account's lines about its direct conversations. `entries` and `hidden`: the first pages. */
export async function* directLines(
  reader: MomentReader,
  accountId: string,
  entries: readonly EntryRow[] | undefined,
  hidden: readonly HiddenRow[] | undefined,
): AsyncGenerator<EntryLine> {
  for await (const row of reader.rows(tables.entry.range(accountId), entries)) {
    yield entryLine(row);
    yield* exportPositions(reader, ...row.parts);
  }
  for await (const line of hiddenLines(reader.rows(tables.hidden.range(accountId), hidden)))
    if (!isGroupId(line.conversation_id)) yield line;
}

/** An account's lines about its groups. `entries`: the first page. */
export async function* groupEntryLines(
  reader: MomentReader,
  accountId: string,
  entries: readonly GroupEntryRow[] | undefined,
): AsyncGenerator<EntryLine> {
  for await (const row of reader.rows(tables.groupEntry.range(accountId), entries)) {
    const line = groupEntryLine(row);
    yield line;
    if (line.last_hidden > 0)
      yield* hiddenLines(reader.rows(tables.hidden.range(accountId, line.conversation_id)));
    yield* exportPositions(reader, accountId, line.conversation_id);
  }
}

function entryLine({ parts: [accountId, id], record }: EntryRow): LineOf<'entry'> {
  return {
    type: 'entry',
    account_id: accountId,
    conversation_id: id,
    read_seq: record.readSeq,
    read_others: record.readOthers,
    hidden_unread: record.hiddenUnread,
    ...choicesOf(record),
  };
}

function groupEntryLine({ parts: [accountId, id], record }: GroupEntryRow): LineOf<'group_entry'> {
  return {
    type: 'group_entry',
    account_id: accountId,
    conversation_id: id,
    read_seq: record.readSeq,
    last_hidden: record.lastHidden,
    joined: record.joined,
    ...choicesOf(record),
  };
}

/** The fields that both kinds of entries have. */
function choicesOf(
  record: EntryRow['record'] | GroupEntryRow['record'],
): Pick<LineOf<'entry'>, 'answers_read' | 'notifications' | 'marked_unread' | 'unread_from' | 'section'> {
  const { notifications: level, notificationsUntil: until, marked, markedAt, unreadFrom, section } = record;
  return {
    ...(record.answersRead > 0 && { answers_read: record.answersRead }),
    ...(level !== '' && { notifications: { level, until: until > 0 ? isoTime(until) : null } }),
    ...(marked === 'unread' && { marked_unread: markedAt }),
    ...(unreadFrom ? { unread_from: unreadFrom } : {}),
    ...(section !== 'main' && { section: { name: section, time: isoTime(record.sectionTime) } }),
  };
}

async function* hiddenLines(rows: AsyncIterable<HiddenRow>): AsyncGenerator<LineOf<'hidden'>> {
  let line: LineOf<'hidden'> | undefined;
  for await (const { parts, record } of rows) {
    const [accountId, id, seq] = parts;
    if (line?.conversation_id !== id || line.seqs.length === hiddenTogether) {
      if (line) yield line;
      line = { type: 'hidden', account_id: accountId, conversation_id: id, seqs: [], own: [] };
    }
    line.seqs.push(seq);
    if (record.own) line.own.push(seq);
  }
  if (line) yield line;
}
