import { useState } from 'react';
import { ClientError } from '../../../../src/client/client-error.js';
import { useSession } from '../../session/session-context.js';
import { PendingList, type PendingItem } from './pending-list.js';

export type Answer =
  | { readonly state: 'sending' | 'acknowledged' | 'snoozed' }
  | { readonly state: 'failed'; readonly problem: string };

type Answers = {
  /** By the `id` of the page. */
  readonly answers: ReadonlyMap<string, Answer>;
  readonly acknowledge: (page: PendingItem) => Promise<void>;
  readonly snooze: (page: PendingItem, seconds: number) => Promise<void>;
  readonly forget: (page: PendingItem) => void;
};

/** Acknowledges and snoozes pages, any number at once, and tells what became of each request. */
export function useAnswers(): Answers {
  const list = PendingList.of(useSession());
  const [answers, setAnswers] = useState<Answers['answers']>(new Map());
  const send = async ({ id }: PendingItem, state: 'acknowledged' | 'snoozed', request: Promise<void>) => {
    const set = (answer: Answer) => setAnswers((all) => new Map(all).set(id, answer));
    set({ state: 'sending' });
    try {
      await request;
      set({ state });
    } catch (error) {
      set({ state: 'failed', problem: error instanceof Error ? error.message : '' });
      if (!(error instanceof ClientError)) throw error;
    }
  };
  return {
    answers,
    acknowledge: async (page) =>
      send(
        page,
        'acknowledged',
        page.message ? list.acknowledge(page.message) : list.acknowledgeDrill(page.tag),
      ),
    snooze: async (page, seconds) =>
      page.message && send(page, 'snoozed', list.snooze(page.message, seconds)),
    forget: ({ id }) => setAnswers((all) => new Map([...all].filter(([one]) => one !== id))),
  };
}
