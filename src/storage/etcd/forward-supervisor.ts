import { budgets } from './budgets.js';
import type { LeaderWatch } from './leader-watch.js';

export type ForwardOptions = {
  /** Deadline of the commit, from `performance.now`. */
  readonly expires: number;
  /** Ends the wait for the result. */
  readonly signal: AbortSignal;
};

/** Requests that begin within this many milliseconds share a signal and a timer, which cost more than a request. */
const sharedFor = 5;

type Shared = ForwardOptions & { running: number; readonly wait: number; readonly end: () => void };

/** Gives a request to the leader's node the time of a commit, and aborts it if the leader changes or is lost. */
export class ForwardSupervisor {
  private latest: Shared | undefined;

  constructor(private readonly leader: Pick<LeaderWatch, 'begin'>) {}

  /** `wait`: as in `LeaderWatch.begin`. */
  async run<T>(request: (options: ForwardOptions) => Promise<T>, wait = 0): Promise<T> {
    const shared = this.share(wait);
    shared.running += 1;
    try {
      return await request(shared);
    } finally {
      shared.running -= 1;
      if (shared.running === 0) shared.end();
    }
  }

  private share(wait: number): Shared {
    const { latest } = this;
    const expires = performance.now() + budgets.commit;
    const isOpen = latest?.running && !latest.signal.aborted && expires - latest.expires < sharedFor;
    if (isOpen && latest.wait === wait) return latest;
    // `answered` is never called, because an answer from the leader's node says nothing about this node's own
    // member.
    const call = this.leader.begin(undefined, wait);
    const timer = setTimeout(call.abort, budgets.commit);
    const end = () => {
      clearTimeout(timer);
      call.end();
    };
    return (this.latest = { expires, signal: call.signal, running: 0, wait, end });
  }
}
