import { useCallback, useEffect, useEffectEvent, useState } from 'react';
import { ClientError } from '../../../../src/client/client-error.js';
import { UrgentClient } from '../../../../src/client/rpc/urgent-client.js';
import type { Urgent, UrgentDetails, UrgentTimeline } from '../../../../src/client/rpc/urgent-client.js';
import { serverClock } from '../../../../src/client/transport/server-clock.js';
import type { Message } from '../../../../src/client/types.js';
import { t } from '../../i18n/translate.js';
import { useChat, useSession } from '../../session/session-context.js';
import { readingProblem } from '../../ui/feedback/error-text.js';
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
  return useReloaded(load, urgent.version, (urgent.endTime ?? Infinity) + aftermath);
}

/**
 * Loads for each version and connection, and repeatedly until `pollUntil`. A load is never dropped for a later version,
 * or a stream of acknowledgements would keep every load from finishing. The last value stays meanwhile.
 */
function useReloaded<T>(
  load: (signal: AbortSignal) => Promise<T>,
  version: number,
  pollUntil: number,
): Loaded<T> {
  const isConnected = useChat().connection.state === 'connected';
  const [last, setLast] = useState<
    Loaded<T> & { readonly version: number; readonly pause: number; readonly isRetried?: boolean }
  >();
  const isStale = last?.version !== version;
  const isPolled = last?.isRetried ?? serverClock.time() < pollUntil;
  const currentVersion = useEffectEvent(() => version);
  useEffect(() => {
    if (!isConnected || !(isStale || isPolled)) return undefined;
    const stop = new AbortController();
    const run = async () => {
      const [began, wanted] = [performance.now(), currentVersion()];
      const result = await load(stop.signal).then(
        (value) => ({ value, problem: '' }),
        (error: unknown) => {
          if (stop.signal.aborted) return undefined;
          if (!(error instanceof ClientError)) throw error;
          return { value: last?.value, problem: readingProblem(error), isRetried: !error.final };
        },
      );
      const pause = (performance.now() - began) * idleFactor;
      if (result && !stop.signal.aborted) setLast({ ...result, version: wanted, pause });
    };
    const pause = last?.pause ?? 0;
    const timer = setTimeout(
      () => void run(),
      isStale ? Math.min(pause, maxDelay) : Math.max(pause, minPause),
    );
    return () => {
      clearTimeout(timer);
      stop.abort();
    };
  }, [load, isConnected, isStale, isPolled, last]);
  return { value: last?.value, problem: isConnected ? (last?.problem ?? '') : t('app.noServer') };
}
