import type { Interceptor } from '@connectrpc/connect';
import { dateHeaders } from '../../wire/date-headers.js';
import { Observable } from '../async/observable.js';
import type { Time } from '../types.js';

/** Differences up to this number of milliseconds disturb nobody, and can be delays of answers. */
const slack = 300_000;

/**
 * Shows the servers' time, because the clock of a device can be wrong by hours. Servers decide how long a
 * message can be edited, and when a conversation is no longer muted.
 */
export class ServerClock {
  private error = 0;
  private readonly view = new Observable(() => this.error);
  readonly subscribe = this.view.subscribe;
  /** Milliseconds by which the device's clock is ahead; negative if it is behind. */
  readonly getError = this.view.getSnapshot;

  time(): Time {
    return Date.now() - this.error;
  }

  /** For transports: compares the clocks with each answer. Browsers hide the time in those of other origins. */
  readonly learn: Interceptor = (next) => async (request) => {
    const response = await next(request);
    const date = dateHeaders.map((name) => response.header.get(name)).find((one) => one !== null);
    this.compare(Date.parse(date ?? ''));
    return response;
  };

  /** Takes the time that a server has just reported. Ignores NaN. */
  compare(serverTime: Time): void {
    const difference = Date.now() - serverTime;
    const error = Math.abs(difference) > slack ? difference : 0;
    // The difference varies a little from answer to answer.
    if (!Number.isNaN(difference) && Math.abs(error - this.error) > slack) {
      this.error = error;
      this.view.changed();
    }
  }
}

export const serverClock = new ServerClock();
