import { useCallback } from 'react';
import { unless } from '../../../../src/client/async/unless.js';
import type { ChatClient } from '../../../../src/client/chat-client.js';
import { hasReason } from '../../../../src/client/client-error.js';
import {
  UrgentClient,
  type EscalationPolicy,
  type SharedPolicy,
} from '../../../../src/client/rpc/urgent-client.js';
import { useSession } from '../../session/session-context.js';
import { useLoaded, type Loaded } from '../../ui/feedback/use-loaded.js';

type Policies = { readonly policy: EscalationPolicy; readonly choices: readonly SharedPolicy[] };

/** A channel's policy. `withChoices`: also loads the shared policies. */
export function usePolicy(groupId: string, withChoices: boolean): Loaded<Policies> {
  const { client } = useSession().session;
  return useLoaded(
    useCallback(
      async (signal: AbortSignal) => {
        const [policy, choices] = await Promise.all([
          UrgentClient.of(client).getPolicy(groupId, { signal }),
          withChoices ? readChoices(client, signal) : [],
        ]);
        return { policy, choices };
      },
      [client, groupId, withChoices],
    ),
  );
}

/** Guests have none. */
async function readChoices(client: ChatClient, signal: AbortSignal): Promise<readonly SharedPolicy[]> {
  const reading = UrgentClient.of(client).listSharedPolicies({ signal });
  return (await unless((error) => hasReason(error, 'MEMBERS_ONLY'), reading)) ?? [];
}
