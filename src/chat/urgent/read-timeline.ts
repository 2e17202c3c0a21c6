import type { TimelineEntry, UrgentTimelinePage } from '../../model/content/urgent-timeline.js';
import type { UrgentTarget } from '../../model/content/urgent.js';
import type { BlockCache } from '../blocking/block-cache.js';
import type { Caller, PageRequest } from '../context/types.js';
import { ChatError } from '../errors/chat-error.js';
import type { Access, Accesses } from '../membership/access.js';
import type { MemberLookup } from '../message-log/member-lookup.js';
import { urgentIn } from '../message-log/message-content.js';
import { Pagination } from '../pagination/pagination.js';
import { isReadable } from '../tables/readable-ranges.js';
import type { RowOf } from '../tables/table.js';
import type { MessageRecord } from '../tables/message-record.js';
import { tables } from '../tables/tables.js';
import { timelinePosition, type TimelineRecord } from '../tables/timeline-records.js';

type Dependencies = { readonly accesses: Accesses; readonly blockCache: BlockCache };
type Shown = { readonly row: TimelineRecord; readonly entry: TimelineEntry };

/** For the reads that fill a page from which rows were withheld. */
const rowsPerRead = 500;

/** Throws MESSAGE_NOT_FOUND, MESSAGE_DELETED or NOT_URGENT. */
export function readableUrgent(
  access: Access,
  seq: number,
  stored: RowOf<typeof tables.message> | undefined,
): MessageRecord {
  if (!stored || !isReadable(access.readable, seq)) throw new ChatError('MESSAGE_NOT_FOUND');
  const { record } = stored;
  if (record.text === null) throw new ChatError('MESSAGE_DELETED');
  if (!urgentIn(record)) throw new ChatError('NOT_URGENT');
  return record;
}

/** Who has no device or is in quiet hours concerns the sender, and the owners, who must look after the alerts of bots. */
export function seesDeliveries(access: Access, { sender }: MessageRecord): boolean {
  return sender === access.self || (access.kind === 'group' && access.member.role === 'owner');
}

export async function readTimeline(
  dependencies: Dependencies,
  caller: Caller,
  { conversationId: id, seq }: UrgentTarget,
  request: PageRequest,
): Promise<UrgentTimelinePage> {
  const pagination = new Pagination(['urgentTimeline', id, seq], request, [
    'number',
    'number',
    'number',
    'number',
  ]);
  const shown: Shown[] = [];
  let range = tables.timelineEntry
    .range(id, seq)
    .after(pagination.position && tables.timelineEntry.at(id, seq, ...pagination.position));
  // Neither a token nor a short page may reveal a withheld row.
  for (let limit = pagination.size + 1; ; limit = rowsPerRead) {
    const {
      access,
      rows: [stored, found],
    } = await dependencies.accesses.read(caller, id, [tables.message.at(id, seq), range.first(limit)]);
    const seesAll = seesDeliveries(access, readableUrgent(access, seq, stored));
    const rows = found
      .map(({ record }) => record)
      .filter(({ method, recipient }) => seesAll || method === null || recipient === access.self);
    shown.push(...(await show(dependencies, caller, access, rows)));
    const last = shown.length > pagination.size ? shown[pagination.size - 1] : undefined;
    const lastRead = found[limit - 1];
    if (last || !lastRead)
      return {
        entries: shown.slice(0, pagination.size).map(({ entry }) => entry),
        deliveriesWithheld: !seesAll,
        nextPageToken: last ? pagination.tokenAt(positionOf(last.row)) : '',
      };
    range = range.after(lastRead);
  }
}

async function show(
  { accesses, blockCache }: Dependencies,
  caller: Caller,
  access: Access,
  rows: readonly TimelineRecord[],
): Promise<readonly Shown[]> {
  const numbers = rows.flatMap(({ method, recipient, action }) =>
    method && typeof recipient === 'number' ? recipient : [action?.by ?? [], action?.people ?? []].flat(),
  );
  const people = await accesses.membersIn(access, [], numbers);
  const all = rows.flatMap((row) => {
    const entry = toEntry(row, people, caller);
    return entry ? { row, entry } : [];
  });
  // People appear offline to somebody whom they block.
  const appUsers = all.flatMap(({ entry }) => appUserOf(entry));
  const blockers = await blockCache.blocking(caller.accountId, appUsers);
  return all.filter(({ entry }) => !appUserOf(entry).some((one) => blockers.has(one)));
}

function positionOf(row: TimelineRecord): readonly [number, number, number, number] {
  const [time, attempt, rank, recipient] = timelinePosition(row);
  return [time, attempt, rank, Number(recipient)];
}

function appUserOf(entry: TimelineEntry): readonly string[] {
  return entry.type === 'delivery' && entry.method === 'app' && entry.accountId ? [entry.accountId] : [];
}

function toEntry(row: TimelineRecord, people: MemberLookup, { guest }: Caller): TimelineEntry | undefined {
  const { time, attempt, stage, step, event, method, result, recipient, count, lastTime } = row;
  const common = { time, attempt, stage, step };
  if (event) return { type: 'event', ...common, event };
  if (row.action) {
    const { by, people: numbers = [], team, ...rest } = row.action;
    return {
      type: 'action',
      ...common,
      ...rest,
      ...(by !== undefined && { by: people(by).username }),
      people: numbers.flatMap((one) => people(one).username || []),
      ...(team !== undefined && !guest && { team }),
    };
  }
  if (!method || !result) return undefined;
  const delivery = { type: 'delivery', ...common, method, result, count, lastTime } as const;
  if (typeof recipient === 'string') return { ...delivery, accountId: '', username: '', hookId: recipient };
  const { accountId, username, deleted } = people(recipient);
  return { ...delivery, accountId: deleted ? '' : accountId, username };
}
