import { isBot } from '../../model/bots.js';
import { maxNameLength, namePattern } from '../../model/limits.js';
import type { ChatContext } from '../context/chat-context.js';
import type { Caller } from '../context/types.js';
import type { GroupAccess } from '../membership/access.js';
import { readTeams } from '../people/team-lookup.js';
import { foldUsername } from '../people/username.js';
import { isReadable } from '../tables/readable-ranges.js';
import { membersNamed } from './recipients.js';
import { findStandIns, type StandIns } from './stand-ins.js';

type Target = { readonly people: readonly number[]; readonly team?: string; readonly hasOutsider?: true };

/**
 * The members whom a name stands for now and who can acknowledge the message, without the caller. A person who is on call
 * joins the channel first, if they can.
 */
export async function handOverTarget(
  { context, standIns }: { readonly context: ChatContext; readonly standIns: StandIns },
  { guest }: Caller,
  { id, self, member }: GroupAccess,
  { seq, sender }: { readonly seq: number; readonly sender: number },
  name: string,
): Promise<Target> {
  if (name.length > maxNameLength || !namePattern.test(name)) return { people: [] };
  // A guest could find out who is in any team by addressing it.
  const teams = await readTeams(
    context.store,
    guest && !isBot(member.username) ? [] : [foldUsername(name)],
    context.now(),
  );
  const outside = await standIns.admit(id, await findStandIns(context.store, id, teams, seq));
  const people = (await membersNamed(context.store, id, [name], teams))
    .filter(({ number, readable }) => number !== self && number !== sender && isReadable(readable, seq))
    .map(({ number }) => number);
  return {
    people,
    ...(teams[0] && { team: teams[0].name }),
    ...(outside.length > 0 && { hasOutsider: true }),
  };
}
