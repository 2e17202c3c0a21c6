import { useEffect, useMemo, useState } from 'react';
import { calendarsAt, type OnCallCopy } from '../../../../../src/client/offline-copy/on-call-copy.js';
import {
  OnCallClient,
  type Schedule,
  type ScheduleCalendar,
} from '../../../../../src/client/rpc/on-call-client.js';
import { isRetried } from '../../../../../src/client/state/live-list.js';
import { serverClock } from '../../../../../src/client/transport/server-clock.js';
import type { Time } from '../../../../../src/client/types.js';
import { hour, minute } from '../../../../../src/platform/time/durations.js';
import { t } from '../../../i18n/translate.js';
import { useChat, useSession } from '../../../session/session-context.js';
import { useLiveList, type ListSource } from '../../../session/use-live-list.js';
import { usePolling } from '../../../session/use-polling.js';
import { useMinute } from '../../../ui/time/use-minute.js';
import { useSavedShifts } from './use-saved-shifts.js';

/** Milliseconds after which the offline copy stands in for a server that is slow to respond. */
const slowResponse = 3_000;
/** A copy is refreshed every hour, unless the tab that writes it is stuck. */
const abandonedCopy = 2 * hour;

export type Live<T> = {
  /** The last value that was loaded. It stays while another one loads, and after a failure. */
  readonly value: T | undefined;
  /** When the value was loaded. */
  readonly time: Time | undefined;
  /** Why the value is missing or outdated. Empty if nothing has failed. */
  readonly problem: string;
  /** The error's reason, if there is one. */
  readonly reason: string | undefined;
  /** No server responds, or none has yet. A refusal is a response. */
  readonly isUnanswered: boolean;
  /** The offline copy, if the value is from there. */
  readonly copy?: OnCallCopy;
  readonly reload: () => void;
};

type Loaded<T> = { readonly value: T; readonly time: Time };

export function useOnCall(): OnCallClient {
  return OnCallClient.of(useSession().session.client);
}

/**
 * Loads a value, and again after each change of a schedule. No event tells that somebody has become unreachable, so it
 * also polls. Memoize `load`.
 */
export function useLive<T>(load: (client: OnCallClient, signal: AbortSignal) => Promise<T>): Live<T> {
  const source = useMemo(
    (): ListSource<Loaded<T>> => ({
      load: async (client, signal) => [
        { value: await load(OnCallClient.of(client), signal), time: serverClock.time() },
      ],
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
  const [last, setLast] = useState<Loaded<T>>();
  const loaded = items?.[0] ?? last;
  if (loaded !== last) setLast(loaded);
  const { value, time } = loaded ?? {};
  const [isOverdue, setOverdue] = useState(false);
  useEffect(() => {
    const timer = setTimeout(() => setOverdue(true), slowResponse);
    return () => clearTimeout(timer);
  }, []);
  const isUnanswered = error ? isRetried(error) : problem !== '' || (isOverdue && value === undefined);
  return { value, time, problem, reason: error?.reason, isUnanswered, reload: () => void list?.load() };
}

/** Takes the value from the offline copy while no server responds. `pick` returns undefined if the copy lacks it. */
export function useCopyInOutage<T>(
  live: Live<T>,
  pick: (calendars: readonly ScheduleCalendar[], copy: OnCallCopy) => T | undefined,
): Live<T> {
  const { accountId } = useSession().saved;
  const now = useMinute();
  const copy = useSavedShifts(live.isUnanswered);
  if (!copy) return live;
  // The screen may have loaded a change that the copy has missed.
  if (live.time !== undefined && (copy.isOutdated || live.time - copy.time > abandonedCopy)) return live;
  const calendars = calendarsAt(copy, accountId, now);
  const value = calendars && pick(calendars, copy);
  return value === undefined ? live : { ...live, value, copy };
}

/** Reloads when somebody's shift begins or ends, or a planned change takes effect, because servers send no event then. */
export function useHandoffs(schedules: readonly Schedule[], reload: () => void): void {
  const now = useMinute();
  const times = schedules.flatMap(({ currentShifts, next, nextHandoff, planned }) =>
    [...currentShifts.map(({ end }) => end), next?.start, nextHandoff, planned?.effectiveTime].flatMap(
      (time) => time ?? [],
    ),
  );
  const passed = times.filter((time) => time <= now).length;
  useEffect(() => {
    if (passed > 0) reload();
  }, [passed]);
}

const listSchedules = async (client: OnCallClient, signal: AbortSignal) =>
  (await client.list({ signal })).schedules;

/** All schedules. Those in which the user has a shift come first. */
export function useSchedules(): Live<readonly Schedule[]> {
  const live = useCopyInOutage(useLive(listSchedules), (all) => all.map(({ schedule }) => schedule));
  useHandoffs(live.value ?? [], live.reload);
  const value = useMemo(() => live.value?.toSorted((a, b) => Number(!a.own) - Number(!b.own)), [live.value]);
  return { ...live, value };
}
