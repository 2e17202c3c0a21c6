import { useCallback } from 'react';
import { hasReason } from '../../../../src/client/client-error.js';
import { TeamClient, type TeamSummary } from '../../../../src/client/rpc/team-client.js';
import type { Profile } from '../../../../src/client/types.js';
import { usePeople, useSession } from '../../session/session-context.js';
import { useLoaded } from '../../ui/feedback/use-loaded.js';

export type Person = {
  readonly username: string;
  /** What is known so far, also without a connection. */
  readonly profile: Profile | undefined;
  /** Includes the schedules for which the person is on call now. */
  readonly teams: readonly TeamSummary[];
  /** The account is deactivated or deleted. */
  readonly isGone: boolean;
  readonly isLoaded: boolean;
  /** Why the profile may be incomplete or out of date. */
  readonly problem: string;
};

/** Loads a person's current profile and teams. */
export function usePerson(username: string): Person {
  const { client } = useSession().session;
  const people = usePeople();
  const load = useCallback(
    async (signal: AbortSignal) => {
      const options = { signal, patience: 3_000 };
      try {
        const id = people.called(username)?.accountId ?? (await client.getAccount(username, options)).id;
        const [profiles, teams] = await Promise.all([
          client.people.getProfiles([id], options),
          TeamClient.of(client).listOf(id, options),
        ]);
        people.learn(profiles);
        return { teams, isMissing: false };
      } catch (error) {
        if (hasReason(error, 'ACCOUNT_NOT_FOUND')) return { teams: [], isMissing: true };
        throw error;
      }
    },
    [client, people, username],
  );
  const { value, problem } = useLoaded(load);
  const profile = people.called(username);
  const isGone = [value?.isMissing, profile?.deleted, profile?.disabled].includes(true);
  return {
    username,
    profile,
    teams: value?.teams ?? [],
    isGone,
    isLoaded: !!value || problem !== '',
    problem,
  };
}
