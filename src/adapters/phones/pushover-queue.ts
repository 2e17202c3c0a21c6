import { Semaphore } from '../../chat/concurrency/semaphore.js';
import type { UrlResponse } from '../outbound-http/request-url.js';

/** Milliseconds without any response after which waiting requests give up. */
const maxSilence = 5_000;
/** Milliseconds that a request waits at most, because the person's next methods wait for its result. */
const maxWait = 60_000;

/** Pushover asks for at most two requests at a time. A burst waits as long as Pushover keeps responding. */
export class PushoverQueue {
  private readonly turns = new Semaphore(2);
  /** The lanes take turns, so that hundreds of polls or pages delay no request of another kind. */
  private readonly lanes = {
    send: new Semaphore(2),
    cancel: new Semaphore(2),
    callback: new Semaphore(2),
    poll: new Semaphore(1),
  };
  private responseTime = -Infinity;

  /** `elapsed`: a monotonic clock. */
  constructor(private readonly elapsed = (): number => performance.now()) {}

  async run(lane: Lane, request: () => Promise<UrlResponse>): Promise<UrlResponse> {
    const start = this.elapsed();
    const inTurn = async (): Promise<UrlResponse> => {
      const now = this.elapsed();
      if (now - Math.max(start, this.responseTime) >= maxSilence || now - start >= maxWait)
        return { status: 0, body: '', problem: 'earlier requests took too long' };
      const response = await request();
      if (response.status !== 0) this.responseTime = this.elapsed();
      return response;
    };
    return this.lanes[lane].run(async () => this.turns.run(inTurn));
  }
}

export type Lane = 'send' | 'cancel' | 'callback' | 'poll';
