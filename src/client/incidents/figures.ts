import { isBot } from '../../model/bots.js';
import type { Incident, IncidentEntry } from '../../model/incidents/incident.js';
import type { Time } from '../types.js';

export type IncidentFigures = {
  /** From the declaration until the resolution, or until now. Missing if it was archived without a resolution. */
  readonly durationSeconds?: number;
  /**
   * From the first alert until any alert or page was acknowledged. Without an earlier alert, from the first page. Missing if
   * a deleted alert may have been acknowledged first.
   */
  readonly secondsToAcknowledge?: number;
  /** From the first alert, or from the declaration if that was earlier. Missing until the incident is resolved. */
  readonly secondsToResolve?: number;
  /** The usernames of those who have led, acted or answered, in order of appearance. */
  readonly people: readonly string[];
};

export function incidentFigures(
  {
    declareTime,
    resolveTime,
    lead,
    archived,
    firstPageTime = Infinity,
    firstAnswerTime = Infinity,
  }: Incident,
  entries: readonly IncidentEntry[],
  now: Time,
): IncidentFigures {
  const calls = entries.filter((entry) => entry.type === 'alert' || entry.type === 'page');
  const answers = calls
    .flatMap((entry): readonly { readonly acknowledgeTime?: Time }[] =>
      entry.type === 'alert' ? [entry] : entry.responders,
    )
    .flatMap(({ acknowledgeTime }) => acknowledgeTime ?? []);
  const firstCall = Math.min(firstPageTime, ...calls.map(({ time }) => time));
  const firstAnswer = Math.min(firstAnswerTime, ...answers);
  const isKnown =
    firstAnswer < Infinity &&
    !calls.some((one) => one.type === 'alert' && one.deleted && one.time < firstAnswer);
  const end = resolveTime ?? (archived ? undefined : now);
  return {
    ...(end !== undefined && { durationSeconds: secondsBetween(declareTime, end) }),
    ...(isKnown && { secondsToAcknowledge: secondsBetween(firstCall, firstAnswer) }),
    ...(resolveTime !== undefined && {
      secondsToResolve: secondsBetween(Math.min(firstCall, declareTime), resolveTime),
    }),
    people: [...new Set([...entries.flatMap(peopleIn), lead])].filter((name) => name !== ''),
  };
}

function secondsBetween(start: Time, end: Time): number {
  return Math.max(0, Math.round((end - start) / 1_000));
}

function peopleIn(entry: IncidentEntry): readonly string[] {
  switch (entry.type) {
    case 'change':
      return [entry.by, entry.lead ?? ''];
    case 'alert':
      return [entry.acknowledgedBy, entry.by];
    case 'page':
      return [entry.by, ...entry.responders.flatMap((one) => (one.acknowledgeTime ? one.username : []))];
    case 'message':
      return [isBot(entry.message.sender) ? '' : entry.message.sender, entry.by];
  }
}
