import { tables } from '../../../chat/tables/tables.js';
import type { Change } from '../../../storage/kv/store.js';
import { botTables } from '../../integrations/bots/tables.js';
import { contactTables } from '../contact-methods/tables.js';
import { mailTables } from '../../messaging/notifications/email/mail-tables.js';
import { pushTables } from '../../messaging/notifications/push/push-tables.js';

/**
 * Something on which the reach of steps can depend. `topic`: the id of a channel or an account, `@` and the name of a
 * team, a `sharedTopic`, or `staffTopic`. `onlyAdds`: the change can make a step work, but cannot empty one.
 */
export type PolicyChange = { readonly topic: string; readonly onlyAdds?: boolean; readonly isPolicy?: true };

export const staffTopic = '@';

export function sharedTopic(name: string): string {
  return `policy ${name}`;
}

const ofChannelOrAccount = [tables.member, tables.group, tables.profile, contactTables.contacts];
const devicesAndHooks = [pushTables.subscription, botTables.hook];

/** Undefined for other changes. */
export function policyChangeOf(change: Change): PolicyChange | undefined {
  const { key } = change;
  const isPut = change.type === 'put';
  if (tables.escalationPolicy.has(key))
    return { topic: tables.escalationPolicy.partsOf(key)[0], isPolicy: true };
  if (tables.sharedPolicy.has(key)) return { topic: sharedTopic(tables.sharedPolicy.partsOf(key)[0]) };
  for (const table of ofChannelOrAccount) if (table.has(key)) return { topic: table.partsOf(key)[0] };
  // A device counts only as long as its session does.
  if (tables.session.has(key)) return isPut ? undefined : { topic: tables.session.partsOf(key)[0] };
  for (const table of devicesAndHooks)
    if (table.has(key)) return { topic: table.partsOf(key)[0], onlyAdds: isPut };
  if (mailTables.box.has(key)) {
    const onlyAdds = isPut && mailTables.box.decode(change.value).address !== '';
    return { topic: mailTables.box.partsOf(key)[0], onlyAdds };
  }
  // A change of an override also rewrites its schedule.
  for (const table of [tables.team, tables.schedule])
    if (table.has(key)) return { topic: `@${table.partsOf(key)[0]}` };
  return tables.staff.has(key) || tables.suspension.has(key) ? { topic: staffTopic } : undefined;
}
