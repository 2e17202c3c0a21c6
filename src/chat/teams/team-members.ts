import { maxTeamMembers } from '../../model/teams.js';
import type { Store } from '../../storage/kv/store.js';
import { ChatError } from '../errors/chat-error.js';
import { teamsOf } from '../people/team-lookup.js';
import { foldUsername } from '../people/username.js';
import { records } from '../records/records.js';
import type { StoredTeamMember, TeamRecord } from '../records/team-records.js';
import type { ServiceCommitBuilder } from '../service/service-store.js';
import { applied, optimistically, readRecord } from '../store-access/optimistic.js';
import { serviceKeys } from '../store-keys/service-keys.js';

/** Throws TEAM_FULL. */
export function putTeam(
  draft: ServiceCommitBuilder,
  name: string,
  unsorted: readonly StoredTeamMember[],
): TeamRecord {
  if (unsorted.length > maxTeamMembers) throw new ChatError('TEAM_FULL');
  const members = [...unsorted].sort(([, a], [, b]) => (foldUsername(a) < foldUsername(b) ? -1 : 1));
  draft.put(serviceKeys.team(name), records.team.encode({ name, members }));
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
export async function leaveTeams(store: Store, accountId: string): Promise<void> {
  for (const name of await teamsOf(store, accountId)) {
    const key = serviceKeys.team(name);
    await optimistically(async () => {
      const team = await readRecord(store, key, records.team);
      if (!team) return true;
      const members = team.record.members.filter(([id]) => id !== accountId);
      return applied(
        await store.commit({
          reserve: true,
          checks: [{ key, revision: team.revision }],
          writes: [{ type: 'put', key, value: records.team.encode({ name, members }), erase: true }],
        }),
      );
    });
  }
}
