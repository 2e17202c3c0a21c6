import { useCallback, useMemo } from 'react';
import type { ChatClient } from '../../../src/client/chat-client.js';
import { MonitorClient } from '../../../src/client/rpc/monitor-client.js';
import { useSession } from '../session/session-context.js';
import { usePolledData, type PolledData } from '../session/use-polled-data.js';

export function useMonitorClient(): MonitorClient {
  const { client } = useSession().session;
  return useMemo(() => MonitorClient.of(client), [client]);
}

/** `usePolledData` for monitors and maintenance windows. */
export function useMonitorData<T>(
  read: (client: MonitorClient) => Promise<T>,
  interval?: number,
): PolledData<T> {
  const load = useCallback(async (client: ChatClient) => read(MonitorClient.of(client)), [read]);
  return usePolledData(load, interval);
}
