import { ClientError } from '../../../../src/client/client-error.js';
import type { OutboxExtras } from '../../../../src/client/outbox/outbox-storage.js';
import type { ScheduleRequest } from '../../../../src/client/rpc/scheduled-client.js';
import type { Drafts } from '../../session/drafts/drafts.js';
import { attemptsIn, persistAttempts, placeOf, type Attempt, type Place } from './attempts.js';

type Scheduling = {
  readonly timeline: Place;
  readonly extras: OutboxExtras;
  /** Is used unless the same request was tried before. */
  readonly newId: string;
  /** See `ScheduledList.schedule`. */
  readonly schedule: (request: Omit<ScheduleRequest, 'sendTime'>) => Promise<'taken' | undefined>;
};

/** What is scheduled, apart from the time and the conversation. */
export function requestOf(text: string, { threadSeq = 0 }: Place, extras: OutboxExtras) {
  const { replyTo = 0, alsoToGroup = false, title = '' } = extras;
  return { text: text.trimEnd(), replyTo, alsoToGroup, title, threadSeq };
}

/** Schedules the text of a draft. It leaves the field meanwhile, and comes back if `schedule` throws. */
export async function scheduleDraft(drafts: Drafts, draft: string, scheduling: Scheduling): Promise<void> {
  const { timeline, extras, newId, schedule } = scheduling;
  await drafts.send(draft, async (written) => {
    const request = requestOf(written, timeline, extras);
    const [place, content] = [placeOf(timeline), JSON.stringify(request)];
    const before = attemptsIn(drafts).find((one) => one.place === place && one.content === content);
    const attemptWith = async (id: string) => {
      const keep = (...kept: readonly Attempt[]) =>
        persistAttempts(drafts, [...attemptsIn(drafts).filter((one) => one.id !== id), ...kept]);
      keep({ id, place, draft, content, text: request.text, isInDoubt: true });
      try {
        const outcome = await schedule({ ...request, id, target: timeline.target() });
        keep();
        return outcome;
      } catch (error) {
        // A refusal says nothing about an earlier attempt.
        if (error instanceof ClientError && error.final) keep(...(before?.id === id ? [before] : []));
        throw error;
      }
    };
    if (!before || (await attemptWith(before.id)) === 'taken') await attemptWith(newId);
  });
}
