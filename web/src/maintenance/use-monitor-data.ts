import { useMemo } from 'react';
import { MonitorClient } from '../../../src/client/rpc/monitor-client.js';
import { isUnsupported } from '../../../src/client/rpc/older-servers.js';
import { serverClock } from '../../../src/client/transport/server-clock.js';
import type { Time } from '../../../src/client/types.js';
import { useSession } from '../session/session-context.js';
import { useLiveList } from '../session/use-live-list.js';
import type { ListSource } from '../session/use-live-list.js';
import { usePolling } from '../session/use-polling.js';

export type MonitorData<T> = {
  /** The last response. It stays when a later request fails. */
  readonly value: T | undefined;
  /** When `value` arrived. */
  readonly time: Time;
  /** Why the value is missing or outdated. Empty if nothing has failed. */
  readonly problem: string;
  readonly isUnsupported: boolean;
  readonly reload: () => Promise<void>;
};

export function useMonitorClient(): MonitorClient {
  const { client } = useSession().session;
  return useMemo(() => MonitorClient.of(client), [client]);
}

/** Reads every `interval` milliseconds, because no event reports changes. Pass the same `read` each time. */
export function useMonitorData<T>(
  read: (client: MonitorClient) => Promise<T>,
  interval = 10_000,
): MonitorData<T> {
  const source = useMemo(
    (): ListSource<{ readonly value: T; readonly time: Time }> => ({
      load: async (client) => [{ value: await read(MonitorClient.of(client)), time: serverClock.time() }],
      changed: () => false,
    }),
    [read],
  );
  const { items: [last] = [], error, problem, list } = useLiveList(source);
  usePolling(list, interval);
  return {
    value: last?.value,
    time: last?.time ?? 0,
    problem,
    isUnsupported: error !== undefined && isUnsupported(error),
    reload: async () => list?.load(),
  };
}
