import { useCallback, useEffect, useMemo, useRef } from 'react';
import {
  UrgentClient,
  type Urgent,
  type UrgentDetails,
  type UrgentTimeline,
} from '../../../../src/client/rpc/urgent-client.js';
import { serverClock } from '../../../../src/client/transport/server-clock.js';
import type { Message } from '../../../../src/client/types.js';
import { t } from '../../i18n/translate.js';
import { useChat, useSession } from '../../session/session-context.js';
import { useLiveList, type ListSource } from '../../session/use-live-list.js';
import type { Loaded } from '../../ui/feedback/use-loaded.js';

/** Recipients whose display names are loaded. The others appear with their usernames. */
const maxProfiles = 100;
/** Minimum milliseconds between two polls. */
const minPause = 3_000;
/** Maximum milliseconds that the load of a new version waits. */
const maxDelay = 500;
/** The pause is at least this multiple of the last load's duration, so that long timelines and busy servers get fewer. */
const idleFactor = 10;
/** Milliseconds after the end in which results still arrive. */
const aftermath = 60_000;

/** `pause`: the milliseconds to wait after its load. */
type Timed<T> = { readonly value: T; readonly pause: number };

/** The recipients of an urgent message, loaded again for each version. */
export function useDetails({ conversationId, seq }: Message, version: number): Loaded<UrgentDetails> {
  const { session, model } = useSession();
  const load = useCallback(
    async (signal: AbortSignal) => {
      const details = await UrgentClient.of(session.client).get({ conversationId, seq }, { signal });
      const named = Promise.resolve({ items: details.recipients.slice(0, maxProfiles), nextPageToken: '' });
      await model.people.with(named, ({ accountId }) => [accountId]);
      return details;
    },
    [session, model, conversationId, seq],
  );
  return useReloaded(load, version, 0);
}

/** The attempts of an urgent message. Their results cause no event, so they are polled. */
export function useAttempts({ conversationId, seq }: Message, urgent: Urgent): Loaded<UrgentTimeline> {
  const { client } = useSession().session;
  const load = useCallback(
    async (signal: AbortSignal) => UrgentClient.of(client).timeline({ conversationId, seq }, { signal }),
    [client, conversationId, seq],
  );
  const { value, problem } = useReloaded(load, urgent.version, (urgent.endTime ?? Infinity) + aftermath);
  const isConnected = useChat().connection.state === 'connected';
  return { value, problem: isConnected ? problem : t('app.noServer') };
}

/** Keeps a value current: loads it for each version, and repeatedly until `pollUntil`. */
function useReloaded<T>(
  load: (signal: AbortSignal) => Promise<T>,
  version: number,
  pollUntil: number,
): Loaded<T> {
  const source = useMemo(
    (): ListSource<Timed<T>> => ({
      load: async (_, signal) => {
        const began = performance.now();
        const value = await load(signal);
        return [{ value, pause: (performance.now() - began) * idleFactor }];
      },
      changed: () => false,
      pause: ([last]) => Math.min(last?.pause ?? 0, maxDelay),
    }),
    [load],
  );
  const { items: [last] = [], problem, list } = useLiveList(source);
  const requested = useRef(version);
  useEffect(() => {
    if (!list || requested.current === version) return;
    requested.current = version;
    list.refresh();
  }, [list, version]);
  useEffect(() => {
    if (!last || serverClock.time() >= pollUntil) return undefined;
    const poll = setTimeout(() => list?.refresh(), Math.max(last.pause, minPause));
    return () => clearTimeout(poll);
  }, [list, last, pollUntil]);
  return { value: last?.value, problem };
}
