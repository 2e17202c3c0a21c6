import { read, readRows } from '../../../src/chat/store-access/read-rows.js';
import { tables } from '../../../src/chat/tables/tables.js';
import { incidentTables } from '../../../src/features/paging/incidents/tables.js';
import type { Store } from '../../../src/storage/kv/store.js';

const { incident, change, mark, active, past, link } = incidentTables;

/** What is wrong with the rows that find incidents, once the job has done its work. */
export async function auditIncidents(store: Pick<Store, 'read'>): Promise<string[]> {
  const activeIds = (await readRows(store, active.range())).map(({ parts }) => parts[0]);
  const ids = new Set([
    ...activeIds,
    ...(await readRows(store, past.range())).map(({ parts }) => parts[1]),
    ...(await readRows(store, link.range())).map(({ parts }) => parts[2]),
  ]);
  const wrong: string[] = [];
  for (const id of ids) {
    const [own, head] = await read(store, [incident.at(id), tables.groupHead.at(id)]);
    if (!own || head?.record.closed !== false) {
      wrong.push(`a row refers to the missing incident ${id}`);
      continue;
    }
    const { status, entryCount } = own.record;
    if ((status === 'resolved') === activeIds.includes(id))
      wrong.push(`the incident ${id} is ${status}, but listed otherwise`);
    const entries = [
      ...(await readRows(store, change.range(id))),
      ...(await readRows(store, mark.range(id))),
    ];
    if (entries.length !== entryCount) wrong.push(`the incident ${id} miscounts its entries`);
  }
  return wrong;
}
