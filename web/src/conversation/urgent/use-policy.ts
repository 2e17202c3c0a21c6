import { useCallback } from 'react';
import { UrgentClient } from '../../../../src/client/rpc/urgent-client.js';
import type { EscalationPolicy } from '../../../../src/client/rpc/urgent-client.js';
import { useSession } from '../../session/session-context.js';
import { useLoaded } from '../../ui/feedback/use-loaded.js';
import type { Loaded } from '../../ui/feedback/use-loaded.js';

export function usePolicy(groupId: string): Loaded<EscalationPolicy> {
  const { client } = useSession().session;
  return useLoaded(
    useCallback(
      async (signal: AbortSignal) => UrgentClient.of(client).getPolicy(groupId, { signal }),
      [client, groupId],
    ),
  );
}
