import { maxTeamMembers } from '../../../model/teams.js';
import type { Core } from '../../../chat/chat-host.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import { teamsOf } from '../../../chat/people/team-lookup.js';
import { foldUsername } from '../../../chat/people/username.js';
import type { ServiceTransaction } from '../../../chat/service/service-transaction.js';
import { tables } from '../../../chat/tables/tables.js';
import type { StoredTeamMember, TeamRecord } from '../../../chat/tables/team-tables.js';
import { transact } from '../../../chat/store-access/transaction.js';
import { teamReasons } from './reasons.js';

/** Throws TEAM_FULL. */
export function putTeam(
  tx: ServiceTransaction,
  name: string,
  unsorted: readonly StoredTeamMember[],
): TeamRecord {
  if (unsorted.length > maxTeamMembers) throw new ChatError(teamReasons.TEAM_FULL);
  const members = [...unsorted].sort(([, a], [, b]) => (foldUsername(a) < foldUsername(b) ? -1 : 1));
  tx.put(tables.team.at(name), { name, members });
  return { name, members };
}

export function withoutMembers(
  members: readonly StoredTeamMember[],
  others: readonly StoredTeamMember[],
): readonly StoredTeamMember[] {
  const ids = new Set(others.map(([id]) => id));
  return members.filter(([id]) => !ids.has(id));
}

/** Erases a deleted account from all teams. */
export async function leaveTeams(
  { context: { store }, service }: Pick<Core, 'context' | 'service'>,
  accountId: string,
): Promise<void> {
  // A team change in progress may still treat the account as active.
  await service.restartChanges();
  for (const name of await teamsOf(store, accountId)) {
    await transact(store, async (tx) => {
      const team = await tx.readRow(tables.team.at(name));
      if (!team) return;
      tx.put(
        team,
        { name, members: team.record.members.filter(([id]) => id !== accountId) },
        { erase: true },
      );
      tx.useReserve();
    });
  }
}
