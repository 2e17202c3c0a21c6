import { useEffect, useMemo, useState, useSyncExternalStore } from 'react';
import { OnCallClient } from '../../../../../src/client/rpc/on-call-client.js';
import type { Schedule } from '../../../../../src/client/rpc/on-call-client.js';
import { serverClock } from '../../../../../src/client/transport/server-clock.js';
import type { Time } from '../../../../../src/client/types.js';
import { minute } from '../../../../../src/platform/time/durations.js';
import { t } from '../../../i18n/translate.js';
import { useChat, useSession } from '../../../session/session-context.js';
import { useLiveList } from '../../../session/use-live-list.js';
import type { ListSource } from '../../../session/use-live-list.js';
import { usePolling } from '../../../session/use-polling.js';
import { watchClock } from '../../../ui/time/watch-clock.js';

export type Live<T> = {
  /** The last value that was loaded. It stays while another one loads, and after a failure. */
  readonly value: T | undefined;
  /** Why the value is missing or outdated. Empty if nothing has failed. */
  readonly problem: string;
  /** The error's reason, if there is one. */
  readonly reason: string | undefined;
  readonly reload: () => void;
};

export function useOnCall(): OnCallClient {
  return OnCallClient.of(useSession().session.client);
}

/**
 * Loads a value, and again after each change of a schedule. No event tells that somebody has become unreachable, so it
 * also polls. Memoize `load`.
 */
export function useLive<T>(load: (client: OnCallClient, signal: AbortSignal) => Promise<T>): Live<T> {
  const source = useMemo(
    (): ListSource<T> => ({
      load: async (client, signal) => [await load(OnCallClient.of(client), signal)],
      changed: 'schedulesChanged',
      pause: () => 300,
    }),
    [load],
  );
  const { items, error, problem: failure, list } = useLiveList(source);
  // A request takes a while to fail, but events are missed from the moment the connection is lost.
  const isLost = useChat().connection.state === 'reconnecting';
  const problem = failure || (isLost ? t('app.noServer') : '');
  usePolling(list, minute);
  const [last, setLast] = useState<T>();
  const value = items?.[0] ?? last;
  if (value !== last) setLast(value);
  return { value, problem, reason: error?.reason, reload: () => void list?.load() };
}

/** The servers' time. Renders the component again every minute. */
export function useMinute(): Time {
  useSyncExternalStore(watchMinutes, () => Math.floor(serverClock.time() / minute));
  return serverClock.time();
}

function watchMinutes(listener: () => void): () => void {
  return watchClock(() => Date.now() + minute - (serverClock.time() % minute), listener);
}

/** Reloads when somebody's shift begins or ends, because servers send no event then. */
export function useHandoffs(schedules: readonly Schedule[], reload: () => void): void {
  const now = useMinute();
  const times = schedules.flatMap(({ current, next }) => current?.end ?? next?.start ?? []);
  const passed = times.filter((time) => time <= now).length;
  useEffect(() => {
    if (passed > 0) reload();
  }, [passed]);
}

const listSchedules = async (client: OnCallClient, signal: AbortSignal) =>
  (await client.list({ signal })).schedules;

/** All schedules. Those in which the user has a shift come first. */
export function useSchedules(): Live<readonly Schedule[]> {
  const live = useLive(listSchedules);
  useHandoffs(live.value ?? [], live.reload);
  const value = useMemo(() => live.value?.toSorted((a, b) => Number(!a.own) - Number(!b.own)), [live.value]);
  return { ...live, value };
}
