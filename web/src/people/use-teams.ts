import { useCallback, useMemo } from 'react';
import { TeamClient, type TeamSummary } from '../../../src/client/rpc/team-client.js';
import { useStanding } from '../session/service-role.js';
import { useSession } from '../session/session-context.js';
import { useLoaded } from '../ui/feedback/use-loaded.js';

export function useTeamClient(): TeamClient {
  const { client } = useSession().session;
  return useMemo(() => TeamClient.of(client), [client]);
}

/** The teams to suggest. Empty for guests, while they load, and if no server can tell. */
export function useTeams(): readonly TeamSummary[] {
  const client = useTeamClient();
  const role = useStanding()?.role;
  const mayList = role !== undefined && role !== 'guest';
  return (
    useLoaded(
      useCallback(async (signal: AbortSignal) => (mayList ? client.list({ signal }) : []), [client, mayList]),
    ).value ?? []
  );
}
