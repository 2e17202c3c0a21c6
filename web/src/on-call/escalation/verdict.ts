import type {
  EscalationPath,
  PagingOverview,
  PathPerson,
  PathSource,
  PathStage,
} from '../../../../src/client/integrations/escalation-path-client.js';

/** Worst first. 'posts': the channel has only webhooks that were never meant to page. */
const verdicts = ['nobody', 'held', 'notification', 'withheld', 'phone', 'posts'] as const;
type Verdict = (typeof verdicts)[number];

/** The first stage that reaches somebody. */
export function firstReached({ stages }: EscalationPath): PathStage | undefined {
  return stages.find(({ reach }) => reach !== 'nobody');
}

/** What happens if one of the channel's sources fires now. A refused request says nothing certain about the next one. */
export function verdictOf(path: EscalationPath): Verdict {
  const { sources, stages } = path;
  const isChatter = sources.length > 0 && sources.every(({ problem }) => problem === 'postsOnly');
  if (isChatter && stages.length === 0) return 'posts';
  const reach = firstReached(path)?.reach ?? 'nobody';
  if (sources.length === 0 || sources.some(({ problem }) => !problem || problem === 'refused')) return reach;
  return reach !== 'nobody' && sources.some(({ until }) => until !== undefined) ? 'held' : 'nobody';
}

export function worstFirst(paths: readonly EscalationPath[]): readonly EscalationPath[] {
  const rank = (path: EscalationPath) => verdicts.indexOf(verdictOf(path)) - Number(hasBrokenLink(path)) / 2;
  return paths.toSorted((one, other) => rank(one) - rank(other));
}

export function isBroken({ problem }: PathSource): boolean {
  return problem !== undefined && problem !== 'postsOnly' && problem !== 'rulesWait';
}

/** Undefined if the user may not know. */
export function reachOf(person: PathPerson): Exclude<PathStage['reach'], 'withheld'> | undefined {
  const { outside, withheld, quiet, methods } = person;
  if (outside) return 'nobody';
  if (withheld) return undefined;
  if (quiet || methods.length === 0) return 'nobody';
  return methods.every((one) => one === 'push' || one === 'email' || one === 'hook')
    ? 'notification'
    : 'phone';
}

/** Every workspace has system alerts, so they count only once they have steps. */
export function lacksPaging({ paths }: PagingOverview): boolean {
  return !paths.some(
    ({ sources, stages }) =>
      stages.some(({ stage }) => stage === 'step') ||
      sources.some(({ kind }) => kind === 'integration' || kind === 'heartbeat'),
  );
}

export function hasBrokenLink({ sources, stages }: EscalationPath): boolean {
  return sources.some(isBroken) || stages.some(({ reach }) => reach === 'nobody');
}
