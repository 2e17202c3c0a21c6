import { isEncrypted } from '../../model/content/encryption.js';
import { urgentLimits } from '../../model/content/urgent.js';
import type { Store } from '../../storage/kv/store.js';
import type { ChatContext } from '../context/chat-context.js';
import type { Caller } from '../context/types.js';
import { isJoinable } from '../membership/group-permissions.js';
import { foldUsername } from '../people/username.js';
import { read } from '../store-access/read-rows.js';
import { isReadable } from '../tables/readable-ranges.js';
import { tables } from '../tables/tables.js';
import type { StepTeam } from './step-teams.js';

/** A person in a schedule or a shared policy who can't read an urgent message that is meant for them. */
export type StandIn = {
  readonly accountId: string;
  readonly username: string;
  /** The schedule, team or shared policy that names the person. */
  readonly schedule: string;
  readonly isGuest: boolean;
  /** The person could join the channel without help, and could then read the message. */
  readonly mayJoin: boolean;
};

/**
 * The stand-ins among `teams`, each once. `seq`: the message. Without it, the message is sent after they have joined. People
 * join one by one, so the teams of a shared policy supply only `maxNames` of them.
 */
export async function findStandIns(
  store: Store,
  groupId: string,
  teams: readonly StepTeam[],
  seq?: number,
): Promise<readonly StandIn[]> {
  const found = new Map<string, Pick<StandIn, 'accountId' | 'username' | 'schedule'>>();
  const ofTeams = new Set<string>();
  for (const { name: schedule, members, isSchedule, kind } of teams)
    for (const [accountId, username] of (isSchedule ?? kind) ? members : []) {
      if (found.has(accountId)) continue;
      found.set(accountId, { accountId, username, schedule });
      if (kind === 'shared') ofTeams.add(accountId);
    }
  const people = [...found.values()];
  if (people.length === 0) return [];
  const [group, ...rows] = await read(store, [
    tables.group.at(groupId),
    ...people.map(({ username }) => {
      const folded = foldUsername(username);
      return [tables.member.at(groupId, folded), tables.account.at(folded)] as const;
    }),
  ]);
  if (!group) return [];
  const isOpen = isJoinable(group.record) && !isEncrypted(groupId);
  let room = urgentLimits.maxNames;
  return people.flatMap((person, i): StandIn | [] => {
    const [row, account] = rows[i] ?? [];
    const member = row?.record.accountId === person.accountId ? row.record : undefined;
    const couldRead = seq === undefined || isReadable(member?.readable ?? [], seq);
    if (member?.state === 'in' && couldRead) return [];
    if (ofTeams.has(person.accountId) && (room -= 1) < 0) return [];
    const isGuest = (account?.record.role ?? 'guest') === 'guest';
    const isWelcome = isOpen && !isGuest && member?.state !== 'in' && member?.state !== 'banned';
    return {
      ...person,
      isGuest,
      mayJoin: isWelcome && (couldRead || isReadable(group.record.newcomers, seq)),
    };
  });
}

interface Membership {
  join(caller: Caller, groupId: string, options: { readonly usesReserve: boolean }): Promise<void>;
}

/** Puts people who are on call into a public channel, exactly as if they had joined it themselves (G11). */
export class StandIns {
  constructor(
    private readonly context: Pick<ChatContext, 'logger'>,
    private readonly members: Membership,
  ) {}

  /** Returns the people who are still outside. Never throws, because the page must go on without them. */
  async admit(groupId: string, standIns: readonly StandIn[]): Promise<readonly StandIn[]> {
    const outside: StandIn[] = [];
    for (const one of standIns) if (!one.mayJoin || !(await this.join(groupId, one))) outside.push(one);
    return outside;
  }

  private async join(groupId: string, { accountId }: StandIn): Promise<boolean> {
    try {
      await this.members.join({ accountId, sessionId: '' }, groupId, { usesReserve: true });
      return true;
    } catch (err) {
      this.context.logger.warn({ err, accountId, groupId }, 'a stand-in could not join a channel');
      return false;
    }
  }
}
