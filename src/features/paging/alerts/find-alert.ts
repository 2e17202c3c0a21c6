import type { Store } from '../../../storage/kv/store.js';
import { readRows } from '../../../chat/store-access/read-rows.js';
import type { RefOf } from '../../../chat/tables/table.js';
import type { AlertEvent, Report } from './alert-event.js';
import { hashOf, type AlertRecord } from './alert-record.js';
import type { AlertSender } from './alert-sender.js';
import { alertTables, type AlertRow } from './tables.js';

/** `free`: the place for a new record. Equal reports choose the same place. */
export type FoundAlert = {
  readonly row: AlertRow | undefined;
  readonly free: RefOf<typeof alertTables.post>;
};

/** Finds the record that a report concerns. */
export async function findAlert(
  store: Store,
  { caller: { accountId, homeId }, groupId }: AlertSender,
  { event, messageKey }: Pick<Report, 'event' | 'messageKey'>,
): Promise<FoundAlert> {
  const { post } = alertTables;
  const name = messageKey
    ? `${messageKey.once === undefined ? 'key' : 'once'} ${messageKey.key}`
    : `alert ${event?.key}`;
  const subject = hashOf(groupId === homeId ? name : `${groupId} ${name}`);
  const stored = await readRows(store, post.range(accountId, subject));
  if (messageKey || !event) return { row: stored[0], free: post.at(accountId, subject, '') };
  const { sharedLabels = [] } = event;
  const labels = sharedLabels.map(hashOf);
  const rows = stored.toSorted((one, other) => other.record.time - one.record.time);
  const exact = rows.find(({ record }) => record.labels.join() === labels.join());
  const near = rows.find(({ record }) => isSameGroup(record, labels, event));
  const row = exact && (!exact.record.resolved || !near) ? exact : near;
  for (let i = 0; ; i += 1) {
    const id = hashOf(`${i} ${sharedLabels.join(' ')}`);
    if (!rows.some(({ parts }) => parts[2] === id)) return { row, free: post.at(accountId, subject, id) };
  }
}

/** Whether the labels have changed because an alert has joined or left this firing group. */
function isSameGroup(record: AlertRecord, labels: readonly string[], event: AlertEvent): boolean {
  const count = event.action === 'resolve' ? 0 : (event.count ?? 1);
  const hasFewer = labels.every((label) => record.labels.includes(label));
  const hasMore = record.labels.every((label) => labels.includes(label));
  const hadSeveral = record.count + record.known.length > 1;
  return !record.resolved && ((hasFewer && count > 1) || (hasMore && count <= record.count && hadSeveral));
}
