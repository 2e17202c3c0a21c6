import type { Time } from '../../../chat/context/types.js';
import type { Rota } from '../../../chat/people/rota.js';
import type { Actor, Staff } from '../../../chat/service/staff.js';
import type { Schedule } from '../../../model/content/on-call.js';

export type Rights = Pick<Schedule, 'mayEdit' | 'mayOverride'>;

/** Empty for an operator. */
export function accountIdOf(actor: Actor): string {
  return actor.kind === 'account' ? actor.accountId : '';
}

export function isAdmin(actor: Actor, staff: Staff): boolean {
  return actor.kind === 'operator' || staff.roleOf(actor.accountId) !== undefined;
}

/** The routes have refused guests and bots already. */
export function rightsOf(actor: Actor, staff: Staff, rota: Rota, now: Time): Rights {
  const id = accountIdOf(actor);
  const mayEdit = isAdmin(actor, staff) || rota.schedule.ownerIds.includes(id);
  return { mayEdit, mayOverride: mayEdit || rota.participants(now).includes(id) };
}
