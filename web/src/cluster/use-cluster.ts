import { useEffect, useState } from 'react';
import { ClientError } from '../../../src/client/client-error.js';
import type { ClusterStatus, Time } from '../../../src/client/types.js';
import { useSession } from '../session/session-context.js';
import { announce } from '../ui/feedback/announcer.js';
import { readingProblem } from '../ui/feedback/error-text.js';
import { t } from '../i18n/translate.js';
import { changesBetween } from './cluster-summary.js';
import { addLook, lookAt, type Look } from './time-series.js';

export type ClusterEvent = { readonly key: number; readonly time: Time; readonly text: string };

export type ClusterWatch = {
  /** The last known state. */
  readonly status: ClusterStatus | undefined;
  /** Why the current state is unknown. Empty if it is known. */
  readonly problem: string;
  /** Latest first. */
  readonly happenings: readonly ClusterEvent[];
  /** The figures of the last minutes, latest last. */
  readonly looks: readonly Look[];
};

/** Milliseconds between requests. */
const pause = 1_000;
/** Milliseconds after which a request without an answer is cancelled. */
const patience = 4_000;
const kept = 30;

/** The state of the cluster, requested repeatedly while the page shows it. */
export function useCluster(): ClusterWatch {
  const { client } = useSession().session;
  const [view, setView] = useState<ClusterWatch>({
    status: undefined,
    problem: '',
    happenings: [],
    looks: [],
  });
  useEffect(() => {
    const stop = new AbortController();
    const { signal } = stop;
    const look = async () => {
      try {
        const status = await client.status({ signal, patience });
        setView((before) => seen(before, status, client.clock.time()));
      } catch (error) {
        if (signal.aborted) return;
        if (!(error instanceof ClientError)) throw error;
        setView((before) => unanswered(before, readingProblem(error), client.clock.time()));
      }
    };
    const follow = async () => {
      while (!signal.aborted) {
        if (document.visibilityState === 'visible') await look();
        await client.clock.wait(pause, signal);
      }
    };
    void follow();
    return () => stop.abort();
  }, [client]);

  const [latest] = view.happenings;
  const news = latest?.text;
  const key = latest?.key;
  useEffect(() => {
    if (news !== undefined) announce(news);
  }, [news, key]);
  return view;
}

function seen(before: ClusterWatch, status: ClusterStatus, time: Time): ClusterWatch {
  const changes = before.status ? changesBetween(before.status, status) : [];
  const back = before.status && before.problem !== '' ? [t('cluster.news.answers')] : [];
  return {
    status,
    problem: '',
    happenings: withNews(before.happenings, [...back, ...changes], time),
    looks: addLook(before.looks, lookAt(status, time)),
  };
}

function unanswered(before: ClusterWatch, problem: string, time: Time): ClusterWatch {
  const news = before.status && before.problem === '' ? [t('cluster.news.silent')] : [];
  return { ...before, problem, happenings: withNews(before.happenings, news, time) };
}

function withNews(
  before: readonly ClusterEvent[],
  news: readonly string[],
  time: Time,
): readonly ClusterEvent[] {
  const first = (before[0]?.key ?? 0) + 1;
  const fresh = news.map((text, i) => ({ key: first + i, time, text })).reverse();
  return [...fresh, ...before].slice(0, kept);
}
