import { ChatError } from '../../chat/errors/chat-error.js';

/**
 * Time limit of a call on a cluster's node, in milliseconds. A node without a majority has to refuse within 5 s (G9),
 * and one call can make several requests to the store, each with its own limit.
 */
export const clusterRequestTimeout = 4_500;

/**
 * `read`: changes nothing. `change`: may take effect after its time is over. `long`: has no time limit, because it
 * hashes passwords or its work grows with the data. If the store does not answer, the limits of the store's requests
 * end it.
 */
export type RequestKind = 'read' | 'change' | 'long';

/** Enforces the time limit of one call. */
export class RequestDeadline {
  private timer: NodeJS.Timeout | undefined;
  private onExpiry: (() => void) | undefined;
  /** Set once the time was over. Resolves when the work that went on in the background has ended. */
  overdue: Promise<unknown> | undefined;

  /** `milliseconds`: undefined for no limit. */
  constructor(private readonly milliseconds: number | undefined) {}

  /** Suspends the limit for steps that take an unknown time. The store's own limits still apply to each of them. */
  pause(): void {
    clearTimeout(this.timer);
  }

  /** Starts the limit anew. */
  resume(): void {
    const { onExpiry } = this;
    if (onExpiry) this.timer = setTimeout(onExpiry, this.milliseconds);
  }

  /**
   * Returns the result of the work. When the time is over, throws STORE_UNAVAILABLE for a read and OUTCOME_UNKNOWN for
   * a change, while the work goes on in the background.
   */
  async apply<T>(kind: RequestKind, work: () => Promise<T>): Promise<T> {
    if (this.milliseconds === undefined || kind === 'long') return work();
    return new Promise((resolve, reject) => {
      let ended: Promise<void> | undefined = undefined;
      this.onExpiry = () => {
        this.overdue = Promise.all([this.overdue, ended]);
        reject(new ChatError(kind === 'read' ? 'STORE_UNAVAILABLE' : 'OUTCOME_UNKNOWN'));
      };
      this.resume();
      const end = () => {
        this.onExpiry = undefined;
        this.pause();
      };
      ended = work().then(resolve, reject).finally(end);
    });
  }
}
