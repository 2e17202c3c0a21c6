import { useEffect, useSyncExternalStore } from 'react';
import type { ClientError } from '../../../src/client/client-error.js';
import type { ClusterStatus } from '../../../src/client/types.js';
import { Standing, runsService } from '../session/service-role.js';
import { useChat, useSession } from '../session/session-context.js';
import { useLiveList, type ListSource } from '../session/use-live-list.js';
import { usePolling } from '../session/use-polling.js';

export type Health = {
  /** The last known status. */
  readonly status: ClusterStatus | undefined;
  /** Why the current status is unknown. */
  readonly error: ClientError | undefined;
};

/** Milliseconds for which a request is retried. An election takes less. */
const timeout = 5_000;

const statusSource: ListSource<ClusterStatus> = {
  load: async (client) => [await client.status({ patience: timeout })],
  // Monitoring writes nothing to the store, so there is no event.
  changed: () => false,
  isShared: true,
};

/**
 * The cluster's status, shared by the banner, the connection line and the overview. Each request makes a node ask all
 * the others, so use this only for owners and admins. `interval`: milliseconds between requests; undefined: rely on others.
 */
export function useHealth(interval?: number): Health {
  const { items, error, list } = useLiveList(statusSource);
  usePolling(list, interval);
  return { status: items?.[0], error };
}

/** Whether the user is an owner or admin. If the role could not be loaded, it is requested with the next connection. */
export function useIsStaff(): boolean {
  const standing = Standing.of(useSession());
  const { role, isAssumed } = useSyncExternalStore(standing.subscribe, standing.getSnapshot) ?? {};
  const isConnected = useChat().connection.state === 'connected';
  useEffect(() => {
    if (isAssumed && isConnected) void standing.refresh();
  }, [isAssumed, isConnected, standing]);
  return runsService(role);
}
