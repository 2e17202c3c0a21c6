import { systemAccountId } from '../../../chat/context/system-ids.js';
import { urgentIn } from '../../../chat/message-log/message-content.js';
import { read, readRows } from '../../../chat/store-access/read-rows.js';
import { tables } from '../../../chat/tables/tables.js';
import type { TimelineRecord } from '../../../chat/tables/timeline-records.js';
import type { ConditionDelivery } from '../../../model/content/condition-delivery.js';
import type { Store } from '../../../storage/kv/store.js';
import { alertTables } from '../alerts/tables.js';
import type { AlertRecord } from '../alerts/alert-record.js';

/** Reads from the page's timeline whether a condition's alert has reached anybody. `post`: the condition's open row. */
export async function readDelivery(
  store: Store,
  groupId: string,
  post: AlertRecord | undefined,
): Promise<ConditionDelivery> {
  if (!post?.seq || post.urgentAction === 'ring') return 'pending';
  const { urgentSeq, urgentCount } = post;
  if (urgentCount === 0) return 'posted';
  const own = await readPage(store, groupId, urgentSeq);
  if (own) return own;
  // The alert shares the page of a storm.
  const storms = await readRows(store, alertTables.storm.range(groupId, systemAccountId));
  const { pageSeq = 0 } = storms.find(({ record }) => record.lastSeq >= urgentSeq)?.record ?? {};
  return (await readPage(store, groupId, pageSeq)) ?? 'pending';
}

/** Undefined if the message is no page. */
async function readPage(store: Store, groupId: string, seq: number): Promise<ConditionDelivery | undefined> {
  const [message] = await read(store, [tables.message.at(groupId, seq)]);
  const urgent = message && urgentIn(message.record);
  if (!urgent) return undefined;
  if (urgent.state === 'acknowledged' || urgent.state === 'resolved') return 'delivered';
  const entries = (await readRows(store, tables.timelineEntry.range(groupId, seq))).map(
    ({ record }) => record,
  );
  if (entries.some((one) => hasArrived(one, entries))) return 'delivered';
  const hasFailed = ({ event, result }: TimelineRecord): boolean =>
    event === 'reachedNobody' ||
    event === 'noRecipients' ||
    result === 'undelivered' ||
    result === 'noAnswer';
  return entries.some(hasFailed) ? 'undelivered' : 'pending';
}

/** A provider can report later that it has lost what it had accepted. */
function hasArrived(
  { result, recipient, method, lastTime }: TimelineRecord,
  all: readonly TimelineRecord[],
): boolean {
  const isLoss = (other: TimelineRecord): boolean =>
    (other.result === 'undelivered' || other.result === 'noAnswer') &&
    other.recipient === recipient &&
    other.method === method &&
    other.lastTime >= lastTime;
  return result === 'delivered' || (result === 'accepted' && !all.some(isLoss));
}
