// Writes the rows of the service's partition by which incidents are found.
import type { ChatContext } from '../../../chat/context/chat-context.js';
import { readRow, readRows } from '../../../chat/store-access/read-rows.js';
import { deleteRows, transact, type Transaction } from '../../../chat/store-access/transaction.js';
import type { Time } from '../../../chat/context/types.js';
import type { AlertReference } from '../../../model/incidents/incident.js';
import type { Store } from '../../../storage/kv/store.js';
import { incidentTables } from './tables.js';

const { incident, active, past, link, linkHead } = incidentTables;

export async function putActive(tx: Transaction, id: string, time: Time): Promise<void> {
  const before = await tx.readRow(active.at(id));
  tx.put(active.at(id), { reminded: [], remindTime: 0, ...before?.record, time });
}

export function putLink(tx: Transaction, alert: AlertReference, id: string, time: Time): void {
  tx.put(link.at(alert.conversationId, alert.seq, id), { time });
  tx.put(linkHead.at(), {});
}

/** Removes the rows that find a deleted conversation, both as an incident and as the place of alerts. The job removes `active`. */
export async function forgetConversation({ store }: Pick<ChatContext, 'store'>, id: string): Promise<void> {
  // Its alerts stay attached, because the reviews count from them.
  for (const row of await readRows(store, link.range(id))) await deleteRows(store, [row]);
  const own = await readRow(store, incident.at(id));
  if (!own) return;
  await transact(store, async (tx) => {
    const row = await tx.readRow(active.at(id));
    // A job that has not seen the deletion yet must not write `past` afterward.
    if (row) tx.put(row, row.record);
    tx.delete(past.at(own.record.declareTime, id));
    tx.useReserve();
  });
  await deleteRows(store, await linksTo(store, id));
}

/** Reads all links, so it is only for rare work. */
export async function linksTo(store: Store, id: string): Promise<readonly { readonly key: Uint8Array }[]> {
  return (await readRows(store, link.range())).filter(({ parts }) => parts[2] === id);
}
