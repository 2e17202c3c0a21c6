import { useMemo } from 'react';
import type { ChatEvent } from '../../../../src/client/types.js';
import type { ChatClient } from '../../../../src/client/chat-client.js';
import { t } from '../../i18n/translate.js';
import { useChat } from '../../session/session-context.js';
import { useLiveList, type ListSource } from '../../session/use-live-list.js';
import { usePolling } from '../../session/use-polling.js';

/** Milliseconds between loads without an event: alerts also age, and channels are joined and archived. */
const interval = 30_000;

type LoadedAlerts<T> = {
  readonly value: T | undefined;
  /** Why the value is missing or may be out of date. Empty if it is current. */
  readonly problem: string;
  readonly reload: () => Promise<void>;
};

/** Keeps a list of alerts current. `pause`: the minimum milliseconds between two loads. */
export function useAlerts<T>(
  load: (client: ChatClient, signal: AbortSignal) => Promise<T>,
  pause: number,
): LoadedAlerts<T> {
  const source = useMemo(
    (): ListSource<T> => ({
      load: async (client, signal) => [await load(client, signal)],
      changed: mayChangeAlerts,
      pause: () => pause,
    }),
    [load, pause],
  );
  const { items: [value] = [], problem: failure, list } = useLiveList(source);
  usePolling(list, interval);
  const isLost = useChat().connection.state === 'reconnecting';
  const reason = isLost ? t('app.noServer') : failure;
  return {
    value,
    problem: reason !== '' && value !== undefined ? `${reason} ${t('alerts.stale')}` : reason,
    reload: async () => list?.load(),
  };
}

function mayChangeAlerts(event: ChatEvent): boolean {
  if (event.type === 'message' || event.type === 'messageChanged')
    return event.message.content?.type === 'urgent';
  return event.type === 'messageDeleted' || event.type === 'conversationLeft' || event.type === 'resync';
}
