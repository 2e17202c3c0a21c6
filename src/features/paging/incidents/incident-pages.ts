// A page is a person's urgent message in an incident's channel. Nothing marks it, so sending one costs nothing extra.
import type { Core } from '../../../chat/chat-host.js';
import type { Time } from '../../../chat/context/types.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import { read } from '../../../chat/store-access/read-rows.js';
import { tryTransact } from '../../../chat/store-access/transaction.js';
import { untracked } from '../../../chat/tables/alert-tables.js';
import type { RowOf } from '../../../chat/tables/table.js';
import { tables } from '../../../chat/tables/tables.js';
import { isBot } from '../../../model/bots.js';
import type { UrgentTarget } from '../../../model/content/urgent.js';
import type { Store } from '../../../storage/kv/store.js';
import { incidentTables } from './tables.js';

const attempts = 5;
/** Urgent messages among which the first answer is looked for. */
const maxFirstPages = 200;

/** Leaves out the pages, which don't count as alerts. */
export async function withoutPages<T extends UrgentTarget>(
  store: Store,
  all: readonly T[],
): Promise<readonly T[]> {
  const ids = [...new Set(all.map(({ conversationId }) => conversationId))];
  const rows = await read(
    store,
    ids.map((id) => incidentTables.incident.at(id)),
  );
  const incidents = new Set(rows.map((row) => row?.parts[0]));
  const pages = new Set(
    await pagesAmong(
      store,
      all.filter(({ conversationId }) => incidents.has(conversationId)),
    ),
  );
  return all.filter((one) => !pages.has(one));
}

/** `all`: urgent messages in the channels of incidents. */
export async function pagesAmong<T extends UrgentTarget>(
  store: Store,
  all: readonly T[],
): Promise<readonly T[]> {
  const alerts = await read(
    store,
    all.map(({ conversationId, seq }) => tables.alert.at(conversationId, seq)),
  );
  // An imported message has no `alert` row, or one that guesses. Only then the message is read, which can be in a pack.
  const known = alerts.map((row) =>
    row && (row.record.isPersonal || row.record.lastAttempt < untracked.lastAttempt) ? row.record : undefined,
  );
  const messages = await read(
    store,
    all.map(({ conversationId, seq }, i) => (known[i] ? undefined : tables.message.at(conversationId, seq))),
  );
  const senders = await read(
    store,
    messages.map((row) => row && tables.person.at(row.parts[0], row.record.sender)),
  );
  return all.filter((_, i) => known[i]?.isPersonal ?? !isBot(senders[i]?.record.username ?? ''));
}

/** Stores the times from which the review counts, because a deleted page leaves no trace. Returns whether it has tried to. */
export async function keepPageTimes(
  store: Store,
  own: RowOf<typeof incidentTables.incident>,
): Promise<boolean> {
  const { parts, record } = own;
  if (record.answerTime > 0) return false;
  const [rows] = await read(store, [tables.alertHistory.range(parts[0]).first(maxFirstPages)]);
  const pages = await pagesAmong(
    store,
    rows.map(({ parts: [conversationId, time, seq], record: history }) => ({
      conversationId,
      time,
      seq,
      ...history,
    })),
  );
  const pageTime = earliest([record.pageTime, ...pages.map(({ time }) => time)]);
  const answerTime = earliest(pages.map(({ acknowledgeTime }) => acknowledgeTime));
  if (pageTime === record.pageTime && answerTime === 0) return false;
  await tryTransact(store, (tx) => {
    tx.replace(own, { ...record, pageTime, answerTime });
    tx.useReserve();
  });
  return true;
}

/** 0 stands for no time. */
function earliest(times: readonly Time[]): Time {
  return times.filter((time) => time > 0).sort((a, b) => a - b)[0] ?? 0;
}

/** Cancels the pages up to a message number that ring, or that will ring again. */
export async function endPages(
  core: Pick<Core, 'context' | 'writers'>,
  id: string,
  lastSeq: number,
): Promise<void> {
  const { store } = core.context;
  // Somebody can snooze a page between the read and its end.
  for (let i = 0; i < attempts; i += 1) {
    const [open, waiting] = await read(store, [
      tables.escalation.between([id, 0], [id, lastSeq + 1]),
      tables.reopening.between([id, 0], [id, lastSeq + 1]),
    ]);
    const ends = [
      ...open.map(({ parts: [, seq] }) => ({ seq, change: { type: 'stop', state: 'cancelled' } }) as const),
      ...waiting.map(
        ({ parts: [, seq], record: { time } }) =>
          ({ seq, change: { type: 'wake', time, outcome: 'cancelled', isTold: false } }) as const,
      ),
    ];
    const pages = await pagesAmong(
      store,
      ends.map((end) => ({ ...end, conversationId: id })),
    );
    if (pages.length === 0) return;
    await Promise.all(
      pages.map(async ({ seq, change }) => core.writers.get(id).executor.escalate(seq, change)),
    );
  }
  throw new ChatError('CONTENDED');
}
