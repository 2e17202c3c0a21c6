import type { PaceLimits, WorkPace } from '../../../chat/concurrency/work-pace.js';

export const indexingLimits: PaceLimits = { maxDebt: 10_000, longestRest: 5_000 };
/** While few people write, work on a backlog rests this many times as long as it takes. */
const leastRest = 2;
/** The multiple grows by one with this many new messages per second, up to a limit. */
const ratePerRest = 5;
const mostRest = 15;

/** `yields`: new messages count as a backlog too. */
type Step = {
  readonly messages: number;
  readonly began: number;
  readonly ended: number;
  readonly yields?: boolean | undefined;
};

/** Milliseconds to rest. Indexing never rests for as many messages as arrive, because a backlog costs more than the feed. */
export function indexingRest(pace: WorkPace, { messages, began, ended, yields }: Step): number {
  const owed = yields ? 0 : pace.settle(messages);
  const backlogShare = messages === 0 ? 1 : 1 - owed / messages;
  const multiple = Math.min(mostRest, Math.max(leastRest, pace.rateAt(ended) / ratePerRest));
  return pace.restAfter((ended - began) * backlogShare, multiple);
}
