import { systemAccountId } from '../../src/chat/context/system-ids.js';
import { packTables } from '../../src/chat/packs/pack-tables.js';
import { readRows } from '../../src/chat/store-access/read-rows.js';
import { partitions } from '../../src/chat/tables/partitions.js';
import { tables } from '../../src/chat/tables/tables.js';
import { isBot } from '../../src/model/bots.js';
import { auditGroups } from '../../test/testkit/store/group-audit.js';
import { auditIncidents } from '../../test/testkit/store/incident-audit.js';
import { auditUrgent } from '../../test/testkit/store/urgent-audit.js';
import type { Revisions } from '../store/revisions.js';
import { rowName } from '../store/row-name.js';
import type { Problem } from './stage.js';

/** What is wrong with the rows of a store at rest. */
export async function audit(data: Revisions): Promise<Problem[]> {
  const store = data.frozen();
  const isPacked = data
    .keys(partitions.conversation.all())
    .some((key) => Object.values(packTables).some((table) => table.has(key)));
  const wrong = isPacked ? [] : [...(await auditGroups(store)), ...(await auditUrgent(store))];
  wrong.push(...(await auditIncidents(store)));
  for (const { record } of await readRows(store, tables.task.range()))
    wrong.push(`a task of the kind ${record.kind} is left`);
  const owners = new Set([
    systemAccountId,
    ...(await readRows(store, tables.account.range())).map(({ record }) => record.id),
    // Within an hour, a sweep deletes a bot whose creation was given up.
    ...(await readRows(store, tables.bot.range())).map(({ record }) => record.accountId),
  ]);
  for (const entry of data.entries({ ...partitions.user.all(), limit: Infinity })) {
    const { key } = entry;
    if (owners.has(partitions.user.idOf(key) ?? '')) continue;
    // An interrupted sign-up leaves a profile that nothing refers to (insert-account.ts).
    const profile = tables.profile.has(key) ? tables.profile.row(entry).record : undefined;
    if (profile?.state !== 'active' || isBot(profile.username))
      wrong.push(`a row of ${rowName(key)} has no account`);
  }
  return wrong.map((text) => [`audit: ${text.replaceAll(/[\w.-]{22,}|\d+/g, '…')}`, text]);
}
